#pragma once

#include <span>
#include <string>
#include <vector>

#include "src/analysis/jepsen/elle_models.hpp"

namespace clio {

/// The models of a comma-separated list, as `--consistency-models` takes it. Read uncommitted is left out beside any other model, because
/// all imply it. Throws UsageError for a name that is unknown or not judged.
[[nodiscard]] std::vector<ElleModel> elle_models_named(const std::string& list);

/// Throws UsageError unless every anomaly of the comma-separated list is ruled out by one of the models: only then does looking for it
/// change nothing.
void require_ruled_out(const std::string& anomalies, std::span<const ElleModel> models);

}  // namespace clio
