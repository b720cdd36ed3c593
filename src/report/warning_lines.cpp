#include "src/report/warning_lines.hpp"

#include "src/text/words.hpp"

namespace clio {

WarningLines warning_lines(const Judgement& judgement, const Palette& palette) {
  WarningLines lines;
  for (const std::string& warning : judgement.warnings) {
    lines.others += palette.doubtful("  warning:") + wrapped(printable(warning), 100, "           ").substr(10) + "\n";
  }
  return lines;
}

}  // namespace clio
