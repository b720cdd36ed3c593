#pragma once

#include <string>

#include "src/judgement/judgement.hpp"
#include "src/text/palette.hpp"

namespace clio {

/// The warnings of a judgement for a terminal. Both members are whole lines, or empty.
struct WarningLines {
  std::string likely_causes;  ///< those that may explain one of its violations, to be read before them
  std::string others;
};
[[nodiscard]] WarningLines warning_lines(const Judgement& judgement, const Palette& palette);

}  // namespace clio
