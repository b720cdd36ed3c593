// Tested by tests/analysis/report/fitting_test.cpp.
#include "src/support/text/fitting.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "src/support/text/words.hpp"

namespace clio {
namespace {

bool is_letter_or_digit(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

std::size_t character_end(std::string_view text, std::size_t begin) {
  std::size_t end = begin + 1;
  while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) ++end;
  return end;
}

/// A text of which some tokens are kept. A token is a short word or number, or one other character, so that no cut makes 145 look like 45.
class Abridgement {
 public:
  Abridgement(std::string_view text, std::size_t width) : text_(text), width_(width) {
    constexpr std::size_t kWordMax = 6;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end) {
      begins_.push_back(begin);
      end = character_end(text, begin);
      while (is_letter_or_digit(text[begin]) && end < text.size() && end - begin < kWordMax && is_letter_or_digit(text[end])) ++end;
    }
    begins_.push_back(text.size());
  }

  /// Keeps the tokens that overlap these bytes. Returns false and changes nothing if they do not fit.
  bool keep(std::size_t begin, std::size_t end) {
    if (end - begin > 4 * width_) return false;
    std::set<std::size_t> before = kept_;
    auto token = std::ranges::upper_bound(begins_, begin) - 1;
    for (; *token < std::min(end, text_.size()); ++token) kept_.insert(static_cast<std::size_t>(token - begins_.begin()));
    if (columns(text()) <= width_) return true;
    kept_ = std::move(before);
    return false;
  }

  /// Fills the remaining room from both ends, the end first: that is where a list grows.
  void fill() {
    for (std::size_t front = 0, back = text_.size(); front < back; ++front, --back) {
      if (!keep(back - 1, back) || !keep(front, front + 1)) return;
    }
  }

  [[nodiscard]] std::string text() const {
    std::string result;
    std::size_t next = 0;
    for (const std::size_t token : kept_) {
      if (token != next) result += "…";
      result += text_.substr(begins_[token], begins_[token + 1] - begins_[token]);
      next = token + 1;
    }
    return next + 1 < begins_.size() ? result + "…" : result;
  }

 private:
  std::string_view text_;
  std::size_t width_;
  std::vector<std::size_t> begins_;  // of the tokens, and the end of the last
  std::set<std::size_t> kept_;
};

/// Keeps the first few places where `word` stands, unless it is only a part of a longer word or number there.
void keep_word(std::string_view text, std::string_view word, std::size_t from, Abridgement& abridgement) {
  constexpr std::size_t kPlacesMax = 3;
  if (word.empty()) return;
  std::size_t places = 0;
  for (std::size_t at = text.find(word, from); at != std::string_view::npos && places < kPlacesMax;
       at = text.find(word, at + word.size())) {
    const std::size_t end = at + word.size();
    const bool repeated = text.substr(end).starts_with(word) || text.substr(0, at).ends_with(word);
    const bool alone = (at == 0 || !is_letter_or_digit(text[at - 1])) && (end == text.size() || !is_letter_or_digit(text[end]));
    if (!alone && !repeated && !word.contains(' ')) continue;
    abridgement.keep(at, end);
    ++places;
  }
}

}  // namespace

std::string clipped(std::string_view text, std::size_t width) {
  if (columns(text) <= width) return std::string(text);
  std::size_t end = 0;
  for (std::size_t used = 0; end < text.size();) {
    const std::size_t next = character_end(text, end);
    used += columns(text.substr(end, next - end));
    if (used >= width) break;
    end = next;
  }
  return std::string(text.substr(0, end)) + "…";
}

std::string abridged(std::string_view text, std::size_t width, std::span<const std::string> others, std::span<const std::string> words) {
  if (columns(text) <= width) return std::string(text);
  Abridgement abridgement(text, width);
  // An operation begins with its letter, its key, and the bracket or quote of its value.
  const std::size_t bracket = text.find(')');
  const std::size_t head = bracket < width / 2 ? bracket + 2 : 2;
  abridgement.keep(0, head);
  abridgement.keep(text.size() - 1, text.size());
  if (bracket != std::string_view::npos) abridgement.keep(bracket, bracket + 2);
  for (const std::string& word : words) keep_word(text, word, head, abridgement);
  std::size_t shared = 0;
  for (const std::string& other : others) {
    const auto difference = std::ranges::mismatch(text, other).in1 - text.begin();
    if (other != text) shared = std::max(shared, static_cast<std::size_t>(difference));
  }
  if (shared >= head && shared < text.size() && abridgement.keep(shared, shared + 1)) abridgement.keep(shared - 1, shared + 2);
  abridgement.fill();
  return abridgement.text();
}

std::string listed_within(std::span<const std::string> items, std::size_t width) {
  std::string text = listed(items);
  for (std::size_t named = std::min(items.size(), width + 2); named > 1 && columns(text) > width;) {
    --named;
    std::vector<std::string> some(items.begin(), items.begin() + static_cast<std::ptrdiff_t>(named));
    some.push_back(std::to_string(items.size() - named) + " more");
    text = listed(some);
  }
  return text;
}

std::string wrapped_within(std::string_view text, std::size_t width, std::string_view indent, std::size_t lines_max) {
  std::string words;
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find(' ', begin), text.size());
    words += abridged(text.substr(begin, end - begin), width - columns(indent), {}) + " ";
  }
  std::string lines = wrapped(words, width, indent);
  std::size_t last = 0;  // where the last line that stays begins
  for (std::size_t line = 1; line < lines_max; ++line) {
    const std::size_t end = lines.find('\n', last);
    if (end == std::string::npos) return lines;
    last = end + 1;
  }
  const std::size_t end = lines.find('\n', last);
  return end == std::string::npos ? lines : lines.substr(0, last) + clipped(lines.substr(last, end - last) + " …", width);
}

}  // namespace clio
