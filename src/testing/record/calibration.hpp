#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"

namespace clio {

/// What a swarm's calibration has measured, by name (docs/swarm.md). Times are in microseconds. A missing value is not measured yet.
using Calibration = std::map<std::string, std::string, std::less<>>;

/// Reads a list such as "scale=300ms,design=leader,lists=yes". The error says what was found and what was expected.
[[nodiscard]] Result<Calibration, std::string> calibration_named(std::string_view list);
/// The inverse.
[[nodiscard]] std::string calibration_text(const Calibration& calibration);

}  // namespace clio
