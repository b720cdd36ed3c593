// What somebody meant who misspelt a word: the smallest edit distance, where two letters that changed places count as one error (Damerau
// 1964, in the form of the optimal string alignment), up to a third of the word; then abbreviations ("lin"), then longer forms
// ("sequential-consistency"), then parts ("edn" of "jepsen-edn").
//
// Cost: the product of the two lengths for each known word. Tested by tests/apps/cli/nearest_test.cpp.
#include "checker/support/nearest.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/support/listed.hpp"

namespace clio {
namespace {

constexpr std::size_t kMostNamed = 4;  // more at once help nobody
constexpr std::size_t kLongestWord = 100;

std::string plain(std::string_view word) {
  std::string text;
  for (const char c : word) {
    if (c != '-' && c != '_' && c != ' ') text += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return text;
}

std::size_t errors_between(std::string_view a, std::string_view b) {
  std::vector<std::size_t> before, last(b.size() + 1), row(b.size() + 1);  // of the last two letters of `a`, and of this one
  for (std::size_t j = 0; j <= b.size(); ++j) last[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      row[j] = std::min({last[j] + 1, row[j - 1] + 1, last[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) row[j] = std::min(row[j], before[j - 2] + 1);
    }
    before = std::exchange(last, row);
  }
  return last[b.size()];
}

/// How far `known` is from `word`, small numbers first; none where nobody would have meant it.
std::optional<std::size_t> distance(std::string_view word, std::string_view known) {
  constexpr std::size_t kAbbreviated = 1000, kExtended = 2000, kPart = 3000;
  const std::size_t errors = errors_between(word, known);
  if (errors == 0 || (word.size() >= 3 && errors <= std::max<std::size_t>(1, word.size() / 3))) return errors;
  if (word.size() >= 2 && known.starts_with(word)) return kAbbreviated;
  if (known.size() >= 4 && word.starts_with(known)) return kExtended - known.size();
  if (word.size() >= 3 && known.contains(word)) return kPart;
  return std::nullopt;
}

}  // namespace

std::vector<std::string_view> nearest(std::string_view word, std::span<const std::string_view> known) {
  const std::string meant = plain(word);
  std::vector<std::string_view> found;
  if (meant.empty() || meant.size() > kLongestWord) return found;
  std::optional<std::size_t> least;
  for (const std::string_view one : known) {
    const std::optional<std::size_t> far = distance(meant, plain(one));
    if (!far || (least && *far > *least)) continue;
    if (!least || *far < *least) found.clear();
    least = far;
    found.push_back(one);
  }
  if (found.size() > kMostNamed) found.clear();
  return found;
}

std::string did_you_mean(std::string_view word, std::span<const std::string_view> known) {
  const std::vector<std::string_view> found = nearest(word, known);
  return found.empty() ? std::string() : "did you mean " + listed(found, "or") + "?";
}

}  // namespace clio
