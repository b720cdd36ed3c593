#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "src/simulator/run/finding.hpp"

namespace clio::gate {

/// A finding or violation that fails a run unless a `known` entry matches it. Symptoms are used to group runs by bug, to match `known`
/// entries, and to write reports.
struct Symptom {
  run::Finding finding;
  /// The kind of failure, as a `known` entry names it in `as`: "exit", for example. Empty for a violation with no identified anomaly.
  std::string kind;
  std::string identity;  ///< the title of the bug in reports; equal for all symptoms of one bug
};

/// symptoms_json() formats symptoms as JSON for a shard file. symptoms_in() parses that JSON, and throws if it is damaged.
[[nodiscard]] nlohmann::ordered_json symptoms_json(const std::vector<Symptom>& symptoms);
[[nodiscard]] std::vector<Symptom> symptoms_in(const nlohmann::ordered_json& json);

}  // namespace clio::gate
