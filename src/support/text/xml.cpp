// Text in XML documents. XML 1.0 has no way at all to write most control characters, not even escaped: they are replaced, as is what is no
// UTF-8.
//
// Tested by tests/analysis/report/graph_and_junit_test.cpp.

#include "src/support/text/xml.hpp"

#include "checker/support/characters.hpp"
#include "checker/support/unprintable.hpp"

namespace clio {
namespace {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD";  // U+FFFD

/// How many bytes from the beginning are one character that XML 1.0 allows; 0: none.
std::size_t character_length(std::string_view text) {
  const CodePoint next = code_point_at(text, 0);
  const bool is_control = next.value < ' ' && next.value != '\t' && next.value != '\n';
  return !next.is_valid || is_control || next.value == 0xFFFE || next.value == 0xFFFF ? 0 : next.bytes;
}

}  // namespace

std::string xml_escaped(std::string_view text, XmlPlace place) {
  std::string result;
  while (!text.empty()) {
    const std::size_t length = character_length(text);
    if (length == 0) {
      result += kReplacement;
    } else if (const Unprintable hidden = unprintable_at(text, 0); hidden.bytes != 0 && hidden.character >= 0x7F) {
      append_escape(result, hidden.character);
    } else if (length > 1) {
      result += text.substr(0, length);
    } else {
      switch (text.front()) {
        case '&': result += "&amp;"; break;
        case '<': result += "&lt;"; break;
        case '>': result += "&gt;"; break;
        case '"': result += "&quot;"; break;
        case '\n': result += place == XmlPlace::attribute ? "&#10;" : "\n"; break;
        case '\t': result += "&#9;"; break;
        default: result += text.front();
      }
    }
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return result;
}

}  // namespace clio
