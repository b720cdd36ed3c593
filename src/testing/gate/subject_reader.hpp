#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/config.hpp"

namespace clio::gate {

/// The members of an object whose names are the user's, in the file's order.
using NamedValues = std::vector<std::pair<std::string, nlohmann::ordered_json>>;
/// Empty if `json` is null. Throws WrongMember.
[[nodiscard]] NamedValues named_values(const nlohmann::ordered_json* json, const std::string& where);

/// What a configuration says for all of its subjects.
struct SharedBySubjects {
  NamedValues workloads = {}, faults = {};
  std::vector<std::string> path = {};
  TestLimits limits = {};
  std::chrono::milliseconds shrink_of_processes{300'000};  ///< replaces limits.shrink where one try takes a second
};

/// The gate's reader of tests: a case for each workload and fault set of the subject. Throws WrongMember.
[[nodiscard]] std::vector<Case> cases_of_subject(Members& subject, const std::string& where, const SharedBySubjects& shared);

}  // namespace clio::gate
