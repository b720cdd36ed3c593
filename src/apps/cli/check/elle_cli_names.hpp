#pragma once

#include <span>
#include <string>
#include <vector>

#include "src/analysis/jepsen/elle_models.hpp"

namespace clio {

/// Parses the comma-separated list of `--consistency-models`. The model read-uncommitted is omitted from the result if any other model is
/// listed, because every model implies it. Throws UsageError for a name that is unknown or not supported.
[[nodiscard]] std::vector<ElleModel> elle_models_named(const std::string& list);

/// Throws UsageError if Clio could miss one of the comma-separated `anomalies`. Clio detects an anomaly only as a violation of a model, so
/// each anomaly must be forbidden by one of `models`.
void require_ruled_out(const std::string& anomalies, std::span<const ElleModel> models);

}  // namespace clio
