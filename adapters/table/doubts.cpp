// Tested by tests/adapters/doubts_test.cpp.
#include "adapters/table/doubts.hpp"

#include <algorithm>
#include <array>

#include "adapters/names/hints.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/rules.hpp"
#include "adapters/table/table.hpp"
#include "checker/support/listed.hpp"

namespace clio::table {
namespace {

std::string word_and_column(const Doubt& doubt) {
  return (doubt.is_rest ? "a value such as " : "") + shown(doubt.word) + " in the column " + shown(doubt.column);
}

std::string further_words(std::span<const Doubt> doubts) {
  constexpr std::size_t kNamedMax = 4;
  std::vector<std::string> words;
  for (std::size_t i = 1; i < doubts.size() && i <= kNamedMax; ++i) words.push_back(shown(doubts[i].word));
  if (doubts.size() > kNamedMax + 1) words.emplace_back("others");
  return words.empty() ? "" : " (the same applies to " + listed(words) + ")";
}

Reading reading_as(const Doubt& doubt, Doubt::Meaning meaning) {
  const Mapping mapping = doubt.mapping(meaning);
  switch (meaning) {
    case Doubt::Meaning::unknown: return {"the outcome is unknown", mapping};
    case Doubt::Meaning::fail: return {"the operation had no effect", mapping};
    case Doubt::Meaning::no:
      if (doubt.operations.size() > 1) return {"the result was negative (nothing found, not swapped, no effect)", mapping};
      return {doubt.operations.contains("cas") ? "the cas did not swap" : "the operation found nothing", mapping};
    case Doubt::Meaning::ok: break;
  }
  if (doubt.place == Doubt::Place::answer) return {"it is the value that the operation returned", mapping};
  return {doubt.only_empty_reads ? "the operation found nothing" : "the operation succeeded", mapping};
}

}  // namespace

Mapping Doubt::mapping(Meaning meaning) const {
  const std::string clio = std::array{"unknown", "ok", "no", "fail"}.at(static_cast<std::size_t>(meaning));
  const std::string in_column = column + ":" + (is_rest ? std::string(WordRule::kAnyWord) : word);
  const bool is_name =
      !is_rest && !word.empty() && (word.front() | 0x20) >= 'a' && (word.front() | 0x20) <= 'z';  // a number may be a value elsewhere
  if (assumed() == Meaning::unknown) return {{clio, is_name ? word : in_column}};
  Mapping entries;
  for (const std::string& operation : operations) entries.emplace_back(operation + "." + clio, in_column);
  return entries;
}

InputError question_about(std::span<const Doubt> doubts, const ReadOptions& options) {
  const Doubt& doubt = doubts.front();
  std::vector<Reading> readings;
  std::vector<Doubt::Meaning> meanings(doubt.meanings.begin(), doubt.meanings.end());
  const auto rank = [&](Doubt::Meaning meaning) {
    const bool found_nothing = meaning == Doubt::Meaning::no || (meaning == Doubt::Meaning::ok && doubt.only_empty_reads);
    const bool is_said =
        found_nothing ? names::suggests_nothing_found(doubt.word) : meaning == Doubt::Meaning::fail && doubt.place == Doubt::Place::other;
    return std::pair(!doubt.indicated.contains(meaning), !(is_said && doubt.indicated.contains(meaning)));
  };
  std::ranges::stable_sort(meanings, [&](Doubt::Meaning a, Doubt::Meaning b) { return rank(a) < rank(b); });
  for (const Doubt::Meaning meaning : meanings) readings.push_back(reading_as(doubt, meaning));
  if (doubt.place == Doubt::Place::other) readings.push_back({"the column can be ignored", {{"ignore", doubt.column}}});
  const bool sounds_wrong = names::hints_at_error(doubt.word) || names::plain_word(doubt.word) == "false";
  if (doubt.place == Doubt::Place::result && !sounds_wrong)
    readings.push_back({"the column contains only results, never outcomes", {{"answer", doubt.column}}});
  const auto in_its_column = [&](const Doubt& other) { return other.column == doubt.column; };
  if (!doubt.is_rest && doubt.place == Doubt::Place::error && std::count_if(doubts.begin(), doubts.end(), in_its_column) > 1)
    readings.push_back({"every unrecognised value in the column means that the outcome is unknown",
                        {{"unknown", doubt.column + ":" + std::string(WordRule::kAnyWord)}}});
  const std::vector<std::string> operations(doubt.operations.begin(), doubt.operations.end());
  return {doubt.line, "found " + word_and_column(doubt) + " for " + listed(operations) + " operations. Clio does not recognise this value" +
                          further_words(doubts) + ", and the verdict may depend on it." + offer(options, readings)};
}

Warning warning_about(std::span<const Doubt> doubts, bool is_certain, const ReadOptions& options) {
  const Doubt& doubt = doubts.front();
  const std::string what = std::string("the verdict ") + (is_certain ? "assumes that " : "may assume that ") + word_and_column(doubt) +
                           (doubt.assumed() == Doubt::Meaning::ok ? " is not an error" : " means an unknown outcome");
  const Mapping confirmed = doubt.place == Doubt::Place::other ? Mapping{{"ignore", doubt.column}} : doubt.mapping(doubt.assumed());
  std::vector<std::string> others;
  for (const Doubt::Meaning meaning : doubt.meanings) {
    const Reading reading = reading_as(doubt, meaning);
    if (meaning != doubt.assumed()) others.push_back(mapping_text({}, reading.mapping) + " if " + reading.condition);
  }
  return {"unknown-word",
          what + " (line " + std::to_string(doubt.line) + "). Clio does not recognise this value" + further_words(doubts) +
              ". If the assumption is correct, add " + columns_option(options, confirmed) + " ; otherwise map " + listed(others, "or"),
          what};
}

}  // namespace clio::table
