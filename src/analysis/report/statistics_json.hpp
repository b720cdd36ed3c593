#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "src/analysis/judgement/measured_history.hpp"

namespace clio {

/// One line without the newline: the object that docs/schema/stats.schema.json describes.
[[nodiscard]] std::string statistics_json(const std::string& path, const History& history, const MeasuredHistory& measured);

/// The member `staleness` of that object, and of `clio check --json`.
[[nodiscard]] nlohmann::ordered_json staleness_json(const Staleness& staleness, const Atomicity& atomicity);

}  // namespace clio
