#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "src/analysis/judgement/measured_history.hpp"

namespace clio {

/// Returns the object that docs/schema/stats.schema.json describes, as one line without a newline.
[[nodiscard]] std::string statistics_json(const std::string& path, const History& history, const MeasuredHistory& measured);

/// Returns the field `staleness`, which appears in the output of both statistics_json() and `clio check --json`.
[[nodiscard]] nlohmann::ordered_json staleness_json(const Staleness& staleness, const Atomicity& atomicity);

}  // namespace clio
