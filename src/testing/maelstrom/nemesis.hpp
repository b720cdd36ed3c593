#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// The faults of the test's scenario, or else those that its seed draws, by time. Each kind comes and goes by itself.
[[nodiscard]] std::vector<Fault> faults_of(const Test& test);

/// How the history tells the beginning or the end of a fault: Jepsen's :f, and the :value of its two events as EDN.
struct NemesisEvent {
  std::string_view f;
  std::string asked, done;
};
[[nodiscard]] NemesisEvent event_of(const Fault& fault, bool begins, const Test& test);

}  // namespace clio::maelstrom
