// Tested by tests/simulator/api/try_test.py.
#include "src/testing/search/unmatched_responses.hpp"

#include <algorithm>
#include <numeric>

#include "base/text/shell_word.hpp"
#include "src/testing/search/coverage_words.hpp"

namespace clio::run {
namespace {

std::uint64_t unmatched_count(const Coverage& coverage) {
  return std::accumulate(coverage.unmatched.begin(), coverage.unmatched.end(), std::uint64_t{0},
                         [](std::uint64_t sum, const auto& entry) { return sum + entry.second; });
}

}  // namespace

bool rules_are_in_doubt(const Coverage& coverage) {
  return !coverage.changed_fields.empty() || 4 * unmatched_count(coverage) > coverage.all_operations().asked;
}

std::string unmatched_text(const Coverage& coverage) {
  if (!coverage.changed_fields.empty()) {
    const auto& [field, response] = *coverage.changed_fields.begin();
    if (field == kTooLong) return response + ", which is the limit of Clio's built-in client (docs/try.md)";
    if (field == kLikeSuccess) {
      return "the response " + shell_quoted(response) +
             " resembles an acknowledgement or a value, but no rule says what it means. If it reports a result, pass it to clio try as "
             "--acknowledged "
             "or --value, together with the present rules of that kind. If it guarantees nothing, pass it as --unknown. You can also add "
             "it to the gate's rules";
    }
    if (field == kLikeMissing) {
      return "a read returned " + shell_quoted(response) +
             ", which may mean that the store has lost the value. If it means that the key has no value, pass it to clio try as --missing, "
             "together with the present rules of that kind. If it guarantees nothing, pass it as --unknown. You can also add it to the "
             "gate's rules";
    }
    if (field == kNotAnError) {
      return "the response " + shell_quoted(response) +
             " matches no rule, and does not look like an error. If it guarantees nothing, pass --unknown " + shell_quoted(response) +
             " to clio try, or add it to \"unknown\" in the gate. If it reports a result, pass it as --acknowledged, --value or --missing, "
             "together with the present rules of that kind. In a pattern, {number} stands for a number that changes";
    }
    if (field == kOtherValue) {
      return "a read returned an empty value, or one that no client wrote: " + shell_quoted(response) +
             ". The store may have corrupted a value. If the response has another meaning, pass it as --missing or --unknown to clio try, "
             "or add it to the gate's rules";
    }
    return "the response " + shell_quoted(response) + " differs from a rule only in the value after \"" + field +
           "\". If that value may vary, pass --varies " + shell_quoted(field) +
           " to clio try, or replace the value with {word} in the gate's rules. If the response gives a weaker guarantee than the rule "
           "assumes, pass the response as --unknown, or add it to \"unknown\" in the gate";
  }
  if (coverage.unmatched.empty()) return "";
  const auto commonest = std::ranges::max_element(coverage.unmatched, {}, [](const auto& entry) { return entry.second; });
  return many(unmatched_count(coverage), "response") + " matched no rule, such as " + shell_quoted(commonest->first) +
         ". If this response rejects the request, pass it to clio try as --unknown, or add it to \"unknown\" in the gate. If it reports a "
         "result, extend the rules (docs/try.md)";
}

}  // namespace clio::run
