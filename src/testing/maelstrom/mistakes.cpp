#include "src/testing/maelstrom/mistakes.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <utility>

#include "base/text/utf8.hpp"

namespace clio::maelstrom {
namespace {

/// Drops times, addresses and the like: from each digit to the end of its word.
std::string without_numbers(std::string_view text) {
  std::string rest;
  bool in_number = false;
  for (const char c : text) {
    in_number = (c >= '0' && c <= '9') || (in_number && std::isalpha(static_cast<unsigned char>(c)) != 0);
    if (!in_number) rest += c;
  }
  return rest;
}

}  // namespace

std::string Mistake::sentence() const {
  const std::string where = line == 0 ? "" : ", in line " + std::to_string(line) + " of its output,";
  const std::size_t first_end = std::min(text.find('\n'), text.size());
  const std::string repeated = count == 1 ? "" : " (" + std::to_string(count) + " times in all)";
  return node + where + " " + text.substr(0, first_end) + repeated + text.substr(first_end);
}

void Mistakes::add(Mistake mistake) {
  // Too many different reasons become a failure of their own, because a known failure must not suppress those that are dropped.
  constexpr std::ptrdiff_t kReasonsMax = 100;
  const auto has_other_reason = [&](const Mistake& earlier) { return !earlier.reason.empty() && earlier.reason != mistake.reason; };
  if (!mistake.reason.empty() && std::count_if(all_.begin(), all_.end(), has_other_reason) >= kReasonsMax) {
    mistake.text = "failed in a run that has too many different failures to keep them all";
    mistake.reason = mistake.fatal_line = mistake.crash_report_line = mistake.last_words = mistake.text;
    mistake.frames.clear();
  }
  const auto same = [&](const Mistake& earlier) {
    return earlier.node == mistake.node && earlier.kind == mistake.kind && earlier.weight == mistake.weight &&
           earlier.ending == mistake.ending && earlier.reason == mistake.reason;
  };
  if (const auto earlier = std::ranges::find_if(all_, same); earlier != all_.end()) {
    earlier->count += mistake.count;
  } else {
    all_.push_back(std::move(mistake));
  }
}

std::vector<std::string> sentences_of(const std::vector<Mistake>& mistakes) {
  constexpr std::ptrdiff_t kRepeatedLinesMax = 2;
  std::vector<std::string> sentences;
  std::map<std::string, std::string> first_node;  // by kind and last line
  for (const Mistake& mistake : mistakes) {
    std::string& sentence = sentences.emplace_back(mistake.sentence());
    if (std::count(sentence.begin(), sentence.end(), '\n') <= kRepeatedLinesMax) continue;
    const std::string gist = without_numbers(sentence.substr(sentence.rfind('\n')));
    if (const auto [first, is_new] = first_node.emplace(mistake.kind + gist, mistake.node); !is_new)
      sentence = sentence.substr(0, sentence.find('\n')) + "\nIts standard error ends like that of " + first->second + "; see node-logs/" +
                 mistake.node + ".log.";
  }
  return sentences;
}

std::string excerpt(std::string_view text) {
  constexpr std::size_t kExcerptCharacters = 200;
  std::string beginning(text.substr(0, 4 * (kExcerptCharacters + 2)));
  while (const std::optional<std::size_t> wrong = first_invalid_utf8(beginning)) beginning[*wrong] = '?';
  return shortened(beginning, kExcerptCharacters);
}

}  // namespace clio::maelstrom
