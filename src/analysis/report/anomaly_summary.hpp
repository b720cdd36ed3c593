#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "src/analysis/judgement/anomaly_counts.hpp"

namespace clio {

/// Returns a line such as "412 of 50,064 reads (0.8 %), 391 of them at n2, from 12.1 s to 14.6 s; 380 lag, 32 lost in a failover".
/// The line begins with "at least" unless the list is exact.
[[nodiscard]] std::string anomalies_text(const History& history, const ModelAnomalies& anomalies);

/// The same numbers, as the field `anomalies` of docs/schema/check.schema.json.
[[nodiscard]] nlohmann::ordered_json anomalies_json(const History& history, const ModelAnomalies& anomalies);

/// Returns a time or a duration in the unit of the history's file.
[[nodiscard]] nlohmann::ordered_json time_as_in_file(const History& history, Time time);

}  // namespace clio
