// The file around the data: what CMake has put together of assets/ comes before and after it.
//
// Tested by tests/analysis/report/page_test.cpp, and in a browser by tests/browser.

#include "src/analysis/report/html/page.hpp"

#include "src/analysis/report/commit.hpp"
#include "src/analysis/report/html/assets.hpp"
#include "src/analysis/report/json.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace clio {

HtmlReport::HtmlReport(std::ostream& out) : out_(out) {
  for (const std::string_view piece : html_assets::before_data()) waiting_ += piece;
}

void HtmlReport::add(const Judgement& judgement, const PageExtras& extras) {
  ++added_;
  if (opens_ == 0 && judgement.judged() && (!extras.failed.empty() || extras.outcome)) opens_ = added_;
  index_ += (index_.empty() ? "" : ",") + index_entry(judgement, extras);
  begun_ = begun_ || judgement.judged();
  write("<script type=\"application/json\" class=\"history\">");
  write(judgement.judged() ? embeddable(page_document(judgement, extras)) : "null");
  write("</script>\n");
}

void HtmlReport::write(std::string_view text) {
  if (!begun_) {
    waiting_ += text;
    return;
  }
  out_ << std::exchange(waiting_, {}) << text;
}

void HtmlReport::finish() {
  begun_ = true;
  const std::string program = json_line(nlohmann::ordered_json(version_and_commit()));
  write("<script type=\"application/json\" id=\"index\">");
  write(embeddable("{\"schema\":" + std::to_string(kPageSchema) + ",\"opens\":" + std::to_string(opens_) + ",\"program\":" + program + ",\"histories\":[" + index_ + "]}"));
  write("</script>\n");
  for (const std::string_view piece : html_assets::after_data()) write(piece);
}

}  // namespace clio
