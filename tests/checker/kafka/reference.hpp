#pragma once

#include <set>
#include <string>
#include <vector>

#include "tests/checker/kafka/events.hpp"

namespace clio::kafka_test {

/// The faults by the definitions of docs/models.md, read literally, and "doubt" if a message is neither polled nor known to be missing.
/// Preconditions: steps are sorted by call, a process ends with its first :info, and polls return only keys that their client has.
[[nodiscard]] std::set<std::string> faults_by_definition(const std::vector<Step>& steps);

}  // namespace clio::kafka_test
