#include "checker/explain/story.hpp"

#include <algorithm>
#include <utility>

#include "checker/history/parts.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/wording/words.hpp"

namespace clio {
namespace {

/// A value that nobody wrote may come from a compare-and-set that succeeded, was retried, and then found its own value.
void point_to_mismatch(const History& history, Story& story) {
  const OpId read = story.blamed;
  if (history.object() != Object::register_ || read == kNoOp || is_failed_cas(history, read)) return;
  if (history.kind(read) != Kind::read && history.kind(read) != Kind::cas) return;
  const OpId cas = first_operation(history, [&](OpId op) {
    return is_failed_cas(history, op) && history.key(op) == history.key(read) && history.value(op) == observed_value(history, read) &&
           !in_real_time_order(history, read, op) && !in_session_order(history, read, op);
  });
  if (cas == kNoOp) return;
  story.shown.push_back(cas);
  const Words words(history, story.shown);
  story.explanation += " " + with_capital(words.process(cas)) + "'s compare-and-set" + words.place(cas) +
                       " would have written that value, but it reported a mismatch.";
  story.remarks.emplace_back("If that request was retried, its first attempt may have succeeded. Record such an outcome as unknown.");
}

}  // namespace

Story make_story(Anomaly anomaly, const std::string& sentence, OpId blamed, std::vector<OpId> shown) {
  std::erase(shown, kNoOp);
  return {.anomaly = anomaly, .explanation = sentence + ".", .blamed = blamed, .shown = std::move(shown)};
}

void tell(const History& history, Story story, Counterexample& counterexample) {
  std::vector<OpId>& shown = story.shown;
  if (shown.empty() && counterexample.operations.size() <= kShownOperationsMax) shown = counterexample.operations;
  if (shown.empty()) {
    for (const Edge& edge : story.cycle) shown.insert(shown.end(), {edge.from, edge.to});
  }
  if (story.blamed != kNoOp) shown.push_back(story.blamed);
  if (story.anomaly == Anomaly::thin_air_read) point_to_mismatch(history, story);
  sort_and_unique(shown);
  if (story.blamed == kNoOp && !shown.empty()) {
    story.blamed = *std::ranges::max_element(shown, [&](OpId a, OpId b) { return earlier_in_program(history, a, b); });
  }
  for (std::string& remark : story.remarks) remark = with_capital(std::move(remark));
  counterexample.anomaly = story.anomaly;
  counterexample.phenomenon = story.phenomenon;
  counterexample.explanation = with_capital(std::move(story.explanation));
  counterexample.proof = with_capital(std::move(story.proof));
  counterexample.cycle = std::move(story.cycle);
  counterexample.blamed = story.blamed;
  counterexample.shown = std::move(shown);
  counterexample.remarks = std::move(story.remarks);
}

}  // namespace clio
