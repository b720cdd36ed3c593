#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "src/simulator/run/finding.hpp"

namespace clio::gate {

/// A finding or a violation that fails a run unless it is known. Grouping, known failures and reports all work on these.
struct Symptom {
  run::Finding finding;
  std::string kind;      ///< as KnownFailure::as has it; empty for a violation whose anomaly was not found
  std::string identity;  ///< the same for all symptoms of one bug, and fit for reports
};

/// As a shard passes them on, and back. Throws if the JSON is damaged.
[[nodiscard]] nlohmann::ordered_json symptoms_json(const std::vector<Symptom>& symptoms);
[[nodiscard]] std::vector<Symptom> symptoms_in(const nlohmann::ordered_json& json);

}  // namespace clio::gate
