#include "src/support/text/words.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <format>
#include <utility>

#include "checker/models/catalogue.hpp"
#include "checker/support/unprintable.hpp"

namespace clio {

std::string counted(std::uint64_t count, std::string_view noun) {
  std::string text = std::to_string(count) + " ";
  if (count == 1) return text.append(noun);
  if (noun.ends_with("y") && !noun.ends_with("ey")) return text.append(noun.substr(0, noun.size() - 1)).append("ies");
  return text.append(noun).append(noun.ends_with("s") ? "es" : "s");
}

std::string duration_text(std::chrono::nanoseconds time) {
  const double us = std::chrono::duration<double, std::micro>(time).count();
  const auto [shown, unit] = us < 1e3 ? std::pair(us, "us") : us < 1e6 ? std::pair(us / 1e3, "ms") : std::pair(us / 1e6, "s");
  return decimals(shown, us < 1e3 || shown >= 100 ? 0 : shown < 10 ? 2 : 1) + " " + unit;
}

std::string decimals(double value, int digits) { return std::format("{:.{}f}", value, digits); }

std::string short_decimals(double value, int digits_max) {
  std::string text = decimals(value, digits_max);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text == "-0" ? "0" : text;
}

std::string in_line(std::uint64_t line) { return line == 0 ? "" : " (line " + std::to_string(line) + ")"; }

std::string listed_ids(std::span<const Model* const> models) { return listed(models, "and", &Model::id); }

namespace {

/// `passing`: how many bytes at a place of the text pass as they are, whatever they are.
template <class Passing>
std::string escaped(std::string_view text, const Passing& passing) {
  std::string result;
  std::size_t copied = 0;
  for (std::size_t i = 0; i < text.size();) {
    if (text[i] >= ' ' && text[i] <= '~') {  // nearly all there is
      ++i;
      continue;
    }
    const Unprintable found = unprintable_at(text, i);
    const std::size_t passes = found.bytes == 0 ? 1 : passing(i);
    if (passes == 0) {
      result.append(text, copied, i - copied);
      append_escape(result, found.character);
      copied = i + found.bytes;
    }
    i += std::max(passes, found.bytes);
  }
  return copied == 0 ? std::string(text) : result.append(text, copied);
}

/// The length of one of Palette's colours, such as "\033[1m" at the beginning of the text; 0: there is none.
std::size_t colour_length(std::string_view text) {
  if (!text.starts_with("\033[")) return 0;
  const std::size_t end = std::min(text.find('m'), text.size());
  static constexpr std::array<std::string_view, 9> kCodes{"0", "1", "2", "31", "32", "33", "34", "35", "36"};
  return std::ranges::contains(kCodes, text.substr(2, end - 2)) ? end + 1 : 0;
}

}  // namespace

std::string printable(std::string_view text) {
  return escaped(text, [](std::size_t) { return std::size_t{0}; });
}

std::string printable_text(std::string_view text, bool coloured) {
  return escaped(text, [&](std::size_t i) {
    return text[i] == '\n' || text[i] == '\t' ? std::size_t{1} : coloured ? colour_length(text.substr(i)) : std::size_t{0};
  });
}

std::string dot_quoted(std::string_view text) {
  std::string result = "\"";
  for (const char c : escaped(text, [&](std::size_t i) { return std::size_t{text[i] == '\n'}; })) {
    if (c == '"' || c == '\\') result += '\\';
    if (c == '\n') {
      result += "\\n";
    } else {
      result += c;
    }
  }
  return result + "\"";
}

std::string padded(std::string_view text, std::size_t width) {
  const std::size_t used = columns(text);
  return std::string(text) + std::string(width > used ? width - used : 0, ' ');
}

std::string indented(std::string_view text, std::string_view indent) {
  while (text.ends_with('\n')) text.remove_suffix(1);
  std::string result;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    if (!result.empty()) result += '\n';
    if (end > 0) result.append(indent).append(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return result;
}

std::string wrapped(std::string_view text, std::size_t width, std::string_view indent) {
  std::string result, line;
  const auto finish = [&] {
    if (!result.empty()) result += '\n';
    result.append(indent).append(line);
    line.clear();
  };
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    const std::string_view word = text.substr(0, end);
    if (!line.empty() && columns(line) + 1 + columns(word) + columns(indent) > width) finish();
    if (!line.empty() && !word.empty()) line += ' ';
    line.append(word);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  if (!line.empty()) finish();
  return result;
}

}  // namespace clio
