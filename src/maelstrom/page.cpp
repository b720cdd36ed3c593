#include "src/maelstrom/page.hpp"

#include "src/report/html/page.hpp"

namespace clio::maelstrom {

void write_page(std::ostream& out, const Test& /*test*/, const std::vector<ShownRun>& runs) {
  HtmlReport report(out);
  for (const ShownRun& shown : runs) {
    if (!shown.analysis.judgement) continue;
    report.add(*shown.analysis.judgement,
               {.title = shown.title, .failed = shown.analysis.findings.empty() ? "" : shown.analysis.findings.front().text});
  }
  report.finish();
}

}  // namespace clio::maelstrom
