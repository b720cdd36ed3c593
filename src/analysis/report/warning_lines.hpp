#pragma once

#include <string>
#include <string_view>

#include "src/analysis/judgement/judgement.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// Formats "  warning: ..." with its newline. A long warning is shortened to one line of 100 columns by dropping whole clauses, and is
/// wrapped if that is not enough. Text that the user is told to type is never truncated, so a long option can make a line longer.
[[nodiscard]] std::string warning_line(const Warning& warning, const Palette& palette = Palette());

/// The warnings of a judgement, except those that its verdicts and explanations make redundant.
struct WarningLines {
  std::string likely_causes;  ///< warnings that may explain a violation; printed before the violations
  std::string others;
  bool shortened = false;  ///< true if some line omits part of its warning
};
[[nodiscard]] WarningLines warning_lines(const Judgement& judgement, const Palette& palette);

inline constexpr std::string_view kWarningsInFull = "For the warnings in full, add --json or run 'clio lint'.";

}  // namespace clio
