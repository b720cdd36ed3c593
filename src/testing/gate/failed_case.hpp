#pragma once

#include <cstddef>
#include <string>

#include "src/testing/gate/result.hpp"

namespace clio::gate {

/// A line for each entry that would make the failure a known one.
[[nodiscard]] std::string entry_lines(const Failure& failure, std::size_t width, const std::string& indent);
[[nodiscard]] std::string timeline_text(const Failure& failure, const std::string& indent);

/// For a terminal: what happened in each bug of a case that has not passed, and what to open. Each bug follows an empty line.
[[nodiscard]] std::string bugs_text(const GateResult& result, const CaseResult& one, const Rerun& rerun, std::size_t width,
                                    const Palette& palette);
/// How many bugs such a case has, and what else is wrong with it. Empty if its bugs and the gate's last line say it all.
[[nodiscard]] std::string case_summary_text(const GateResult& result, const CaseResult& one, std::size_t width, const Palette& palette);

/// "pauses and a change of versions". Empty if no kind is known to be needed.
[[nodiscard]] std::string needed_kinds_text(const Failure& failure);

}  // namespace clio::gate
