#pragma once

#include <set>
#include <string>
#include <vector>

#include "tests/checker/kafka/events.hpp"

namespace clio::kafka_test {

/// Returns the anomalies, found by applying the definitions in docs/semantics.md literally. Adds "doubt" if a message was never polled but
/// is not known to be lost. Preconditions: steps are sorted by call time, a process has no further steps after an :info outcome, and polls
/// return only keys that are assigned to their client.
[[nodiscard]] std::set<std::string> faults_by_definition(const std::vector<Step>& steps);

}  // namespace clio::kafka_test
