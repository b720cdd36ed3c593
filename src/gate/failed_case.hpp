#pragma once

#include <cstddef>
#include <string>

#include "src/gate/result.hpp"

namespace clio::gate {

/// A line for each entry that would make the failure a known one.
[[nodiscard]] std::string entry_lines(const Failure& failure, std::size_t width);

/// For a terminal: what has failed in a case, why, and what to open. The first line follows a sign and a blank.
[[nodiscard]] std::string failed_case_text(const GateResult& result, const CaseResult& one, std::size_t width, const Palette& palette);

/// "pauses and a change of versions". Empty if no kind is known to be needed.
[[nodiscard]] std::string needed_kinds_text(const Failure& failure);

}  // namespace clio::gate
