#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/config/config.hpp"

namespace clio::gate {

/// The fields, in file order, of a JSON object whose keys the user chooses. The object under "workloads" is an example.
using NamedValues = std::vector<std::pair<std::string, nlohmann::ordered_json>>;
/// Returns the fields of `json`, or an empty list if `json` is null. Throws WrongMember.
[[nodiscard]] NamedValues named_values(const nlohmann::ordered_json* json, const std::string& where);

/// The settings of a configuration that apply to all of its subjects.
struct SharedBySubjects {
  NamedValues workloads = {}, faults = {};
  std::vector<std::string> path = {};
  TestLimits limits = {};
};

/// Reads a subject and returns one case for each combination of its workloads and fault sets. Throws WrongMember.
[[nodiscard]] std::vector<Case> cases_of_subject(Members& subject, const std::string& where, const SharedBySubjects& shared);

}  // namespace clio::gate
