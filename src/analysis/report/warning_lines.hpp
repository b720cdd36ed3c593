#pragma once

#include <string>
#include <string_view>

#include "src/analysis/judgement/judgement.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// "  warning: ..." with its newline: one line of at most 100 columns if whole clauses fit, otherwise wrapped. What the warning tells the
/// user to type is never cut, so a long option can make a line longer.
[[nodiscard]] std::string warning_line(const Warning& warning, const Palette& palette = Palette());

/// The warnings of a judgement, without those that its verdicts and explanations make needless.
struct WarningLines {
  std::string likely_causes;  ///< those that may explain one of its violations, to be read before them
  std::string others;
  bool shortened = false;  ///< some line says less than its warning
};
[[nodiscard]] WarningLines warning_lines(const Judgement& judgement, const Palette& palette);

inline constexpr std::string_view kWarningsInFull = "For the warnings in full, add --json or run 'clio lint'.";

}  // namespace clio
