#include "checker/explain/story.hpp"

#include <algorithm>
#include <utility>

#include "checker/objects/small.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/wording/phrases.hpp"

namespace clio {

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
