#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// Returns the test's faults, sorted by time. They come from the scenario if the test has one. Otherwise they are generated from the seed,
/// and each kind of fault is scheduled independently.
[[nodiscard]] std::vector<Fault> faults_of(const Test& test);
/// Returns the settings with which run::AimedCrashes moves some of the kills of faults_of().
[[nodiscard]] Scenario kill_settings_of(const Test& test);

/// The pair of history events that the nemesis writes when a fault begins or ends, like an invocation and its completion.
struct NemesisEvent {
  std::string_view f;       ///< the :f of both events
  std::string asked, done;  ///< the :value of the first event and of the second, as EDN
};
[[nodiscard]] NemesisEvent event_of(const Fault& fault, bool begins, const Test& test);

}  // namespace clio::maelstrom
