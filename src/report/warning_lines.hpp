#pragma once

#include <string>
#include <string_view>

#include "src/judgement/judgement.hpp"
#include "src/text/palette.hpp"

namespace clio {

/// "  warning: ..." in at most 100 columns, with its newline. What the warning tells the user to type is never cut, so a long option can
/// make the line longer.
[[nodiscard]] std::string warning_line(const std::string& warning, const Palette& palette = Palette());

/// The warnings of a judgement, a line each.
struct WarningLines {
  std::string likely_causes;  ///< those that may explain one of its violations, to be read before them
  std::string others;
  bool shortened = false;  ///< some line says less than its warning
};
[[nodiscard]] WarningLines warning_lines(const Judgement& judgement, const Palette& palette);

inline constexpr std::string_view kWarningsInFull =
    "Some warnings are shortened. Add --json to see them in full, or run 'clio lint' on the file.";

}  // namespace clio
