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
  /// The value that the field `as` of a matching `known` entry must contain; empty for a violation with no identified anomaly.
  std::string kind;
  std::string identity;  ///< identifies the bug: all symptoms of one bug have the same text, which reports also print
};

/// Convert symptoms to and from the JSON form used in shards. symptoms_in() throws if the JSON is damaged.
[[nodiscard]] nlohmann::ordered_json symptoms_json(const std::vector<Symptom>& symptoms);
[[nodiscard]] std::vector<Symptom> symptoms_in(const nlohmann::ordered_json& json);

}  // namespace clio::gate
