#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"

namespace clio {

/// The values that a swarm's calibration has measured, by name (docs/swarm.md). Times are in microseconds. Unmeasured values are absent.
using Calibration = std::map<std::string, std::string, std::less<>>;

/// Parses a list such as "scale=300ms,design=leader,lists=yes". The error says what was found and what was expected.
[[nodiscard]] Result<Calibration, std::string> calibration_named(std::string_view list);
/// The inverse of calibration_named().
[[nodiscard]] std::string calibration_text(const Calibration& calibration);

}  // namespace clio
