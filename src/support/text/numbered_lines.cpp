// Tested by tests/analysis/report/story_test.cpp.
#include "src/support/text/numbered_lines.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "src/support/text/line_words.hpp"

namespace clio {
namespace {

std::uint64_t hash_with(std::uint64_t hash, std::string_view word) { return hash * 1'000'003 + std::hash<std::string_view>()(word); }

/// Lines about one node differ over time, even if a calm run never shows that.
bool comes_before_a_node(std::string_view word) {
  constexpr std::string_view kWords[] = {"node", "peer", "server", "replica", "member", "leader", "primary", "from", "for"};
  return std::ranges::contains(kWords, word);
}

}  // namespace

void NumberedLines::add(std::size_t node, std::string_view line) {
  constexpr std::size_t kNumbersMax = 2, kLinesMax = 100'000, kNowhere = std::string_view::npos;
  const std::size_t place = lines_++;
  std::uint64_t pattern = 0;
  std::size_t numbers = 0, phrase = kNowhere;  // where the plain words before this one begin
  std::string_view last_word;
  for (LineWords words(line); numbers < kNumbersMax && words.next();) {
    if (words.gap().find_first_not_of(" =:#\"") != kNowhere) phrase = kNowhere;
    if (!words.has_digit()) {
      pattern = hash_with(pattern, words.word());
      if (phrase == kNowhere) phrase = words.begin();
      last_word = words.word();
      continue;
    }
    if (phrase != kNowhere && words.is_integer() && !words.rest().empty() && !comes_before_a_node(last_word) &&
        firsts_.size() < kLinesMax) {
      ++numbers;
      const Line own{node, place, std::hash<std::string_view>()(words.rest())};
      Line& first = firsts_.try_emplace(hash_with(pattern, words.word()), own).first->second;
      Pattern& seen = patterns_[pattern];
      seen.differs = seen.differs || first.rest != own.rest;
      if (first.node != node && first.rest == own.rest && !std::exchange(first.is_confirmed, true)) ++seen.agreements;
      if (first.node != node && first.rest != own.rest && seen.rule.empty()) {
        seen.first = first.place;
        seen.second = place;
        seen.rule = "/" + std::string(line.substr(phrase, words.begin() - phrase)) + "([0-9]+)(.*)/";
      }
    }
    phrase = kNowhere;
  }
}

bool NumberedLines::contradict(std::string_view first, std::string_view second) const {
  NumberedLines pair;
  pair.add(0, first);
  pair.add(1, second);
  return std::ranges::any_of(pair.patterns_, [this](const auto& entry) {
    const auto whole = patterns_.find(entry.first);
    return entry.second.differs && whole != patterns_.end() && whole->second.agreements > 0;
  });
}

std::vector<std::uint64_t> NumberedLines::marks() const {
  std::vector<std::uint64_t> all;
  for (const auto& [hash, pattern] : patterns_) {
    if (pattern.differs || pattern.agreements >= 3) all.push_back(mark_of(hash, pattern.differs));
  }
  return all;
}

}  // namespace clio
