#pragma once

#include <span>
#include <string>
#include <vector>

#include "src/analysis/jepsen/elle_models.hpp"

namespace clio {

/// Parses the comma-separated list of `--consistency-models`. The model read-uncommitted is omitted from the result if any other model is
/// listed, because every model implies it. Throws UsageError for a name that is unknown or not supported.
[[nodiscard]] std::vector<ElleModel> elle_models_named(const std::string& list);

/// Throws UsageError unless each anomaly in the comma-separated list is forbidden by one of the models. Clio has no separate search for
/// anomalies, so it detects an anomaly only if the anomaly violates one of the models.
void require_ruled_out(const std::string& anomalies, std::span<const ElleModel> models);

}  // namespace clio
