// Tested by tests/testing/maelstrom/analysis_results_test.cpp.
#include "src/testing/maelstrom/analysis/results_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <stdexcept>

#include "base/edn/lexer.hpp"
#include "src/support/text/joined.hpp"

namespace clio::maelstrom::judging {
namespace {

constexpr std::size_t kResultsWidth = 70;

struct EdnForm {
  std::string open;       ///< a plain value, or a bracket with the tag before it
  char close = 0;         ///< 0: a plain value
  std::string json;       ///< of a plain value
  std::size_t width = 0;  ///< on one line
  std::vector<EdnForm> items;

  [[nodiscard]] bool is_map() const { return close == '}' && !open.ends_with("#{"); }
};

std::string plain_json(const edn::Lexer& lexer) {
  if (lexer.token() == edn::Token::nil) return "null";
  if (lexer.token() == edn::Token::boolean) return lexer.truth() ? "true" : "false";
  if (lexer.token() == edn::Token::number) {
    if (const std::optional<Value> integer = lexer.integer()) return integer->to_json();
    if (const std::optional<Value> decimal = lexer.decimal()) return decimal->to_json();
  }
  return string_literal(lexer.text());
}

/// The form whose first token the lexer has just handed out.
EdnForm parsed_form(edn::Lexer& lexer, std::string_view text) {
  if (lexer.token() == edn::Token::fault || lexer.token() == edn::Token::end) throw std::logic_error("the results are not EDN");
  EdnForm form;
  form.open = text.substr(lexer.begin(), lexer.end() - lexer.begin());
  form.open.erase(0, form.open.find_first_not_of(", "));
  form.width = form.open.size();
  if (lexer.token() == edn::Token::tag) {
    lexer.next();
    EdnForm tagged = parsed_form(lexer, text);
    if (!tagged.is_map()) form.open += ' ';
    tagged.open.insert(0, form.open);
    tagged.width += form.open.size();
    return tagged;
  }
  if (lexer.token() != edn::Token::open) {
    form.json = plain_json(lexer);
    return form;
  }
  form.close = lexer.bracket() == '(' ? ')' : lexer.bracket() == '[' ? ']' : '}';
  while (lexer.next() != edn::Token::close) {
    if (!form.items.empty()) form.width += form.is_map() && form.items.size() % 2 == 0 ? 2 : 1;
    form.width += form.items.emplace_back(parsed_form(lexer, text)).width;
  }
  ++form.width;
  return form;
}

EdnForm parsed_text(std::string_view text) {
  edn::Lexer lexer(text, edn::Syntax::edn);
  lexer.next();
  return parsed_form(lexer, text);
}

void lay_out(const EdnForm& form, bool flat, std::string& out) {
  const auto column = [&] { return out.size() - (out.rfind('\n') + 1); };
  flat = flat || column() + form.width <= kResultsWidth;
  out += form.open;
  if (form.close == 0) return;
  const std::size_t indent = column();
  const bool filled = !form.is_map() && std::ranges::all_of(form.items, [](const EdnForm& item) { return item.close == 0; });
  for (std::size_t i = 0; i < form.items.size(); ++i) {
    const bool is_value = form.is_map() && i % 2 == 1;
    if (i > 0 && form.is_map() && !is_value) out += ',';
    if (i > 0 && (flat || is_value || (filled && column() + form.items[i].width < kResultsWidth)))
      out += ' ';
    else if (i > 0)
      out.append("\n").append(indent, ' ');
    lay_out(form.items[i], flat, out);
  }
  out += form.close;
}

void append_as_json(const EdnForm& form, std::string& out) {
  if (form.close == 0) {
    out += form.json;
    return;
  }
  out += form.is_map() ? '{' : '[';
  for (std::size_t i = 0; i < form.items.size(); ++i) {
    const bool is_key = form.is_map() && i % 2 == 0;
    if (i > 0) out += form.is_map() && !is_key ? ':' : ',';
    std::string item;
    append_as_json(form.items[i], item);
    out += is_key && !item.starts_with('"') ? string_literal(item) : item;
  }
  out += form.is_map() ? '}' : ']';
}

}  // namespace

std::string member(std::string_view name, std::string_view edn) {
  return std::string(":").append(name).append(" ").append(edn).append(" ");
}
std::string member(std::string_view name, std::uint64_t count) { return member(name, std::to_string(count)); }
std::string map_member(std::string_view name, std::string_view members) {
  return member(name, std::string("{").append(members).append("}"));
}
std::string valid_member(Validity validity) {
  return member("valid?", validity == Validity::valid ? "true" : validity == Validity::invalid ? "false" : ":unknown");
}

std::string list_edn(const std::vector<std::string>& items) { return "(" + joined(items, " ") + ")"; }

std::string float_edn(std::uint64_t dividend, std::uint64_t divisor) {
  const auto quotient = static_cast<float>(static_cast<double>(dividend) / static_cast<double>(divisor));
  const bool plain = dividend == 0 || (quotient >= 1e-3F && quotient < 1e7F);
  std::array<char, 64> buffer{};
  const std::chars_format format = plain ? std::chars_format::fixed : std::chars_format::scientific;
  const std::string text(buffer.data(), std::to_chars(buffer.data(), buffer.data() + buffer.size(), quotient, format).ptr);
  std::string digits = text.substr(0, text.find('e'));
  if (!digits.contains('.')) digits += ".0";
  return plain ? digits : digits + "E" + std::to_string(std::stoi(text.substr(text.find('e') + 1)));
}

std::string laid_out(std::string_view edn) {
  std::string out;
  lay_out(parsed_text(edn), false, out);
  return out + "\n";
}

std::string json_of_edn(std::string_view edn) {
  std::string out;
  append_as_json(parsed_text(edn), out);
  return out;
}

}  // namespace clio::maelstrom::judging
