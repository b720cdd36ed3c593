#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// Returns the test's faults, sorted by time. They come from the scenario if the test has one. Otherwise they are generated from the seed,
/// and each kind of fault is scheduled independently.
[[nodiscard]] std::vector<Fault> faults_of(const Test& test);

/// The two history events that the nemesis writes when a fault begins or ends. `f` is their :f. `asked` is the :value of the first event
/// and `done` is the :value of the second, both as EDN.
struct NemesisEvent {
  std::string_view f;
  std::string asked, done;
};
[[nodiscard]] NemesisEvent event_of(const Fault& fault, bool begins, const Test& test);

}  // namespace clio::maelstrom
