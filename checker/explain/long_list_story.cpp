// Most faults show in one list alone: an append is lost, doubled or out of its place. The teller of lists finds these without looking at
// transactions. For the others, the lists are cut down to the few elements that matter, and the cycle is looked for there.
//
// Tested by tests/analysis/stories/pictures_test.cpp.
#include "checker/explain/long_list_story.hpp"

#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/explain/object_story.hpp"
#include "checker/explain/version_story.hpp"
#include "checker/history/parts.hpp"
#include "checker/minimise/few_elements.hpp"
#include "checker/minimise/first_wrong.hpp"
#include "checker/minimise/shrink.hpp"

namespace clio {
namespace {

/// The teller relies on real time or on session order, so it cannot speak for Adya's models.
std::optional<Story> story_of_one_list(const History& history, const Model& model, std::span<const OpId> core, Budget& budget) try {
  if (model.extends == Base::reads_from) return std::nullopt;
  return story_of_object(history, model.needs_times ? kLinearizable : model, core, Words(history, core), budget);
} catch (const LimitReached&) {
  return std::nullopt;
}

std::optional<Story> story_of_few_elements(const History& history, const Model& model, std::span<const OpId> core, const Decide& decide,
                                           Budget& budget) {
  if (budget.spent_now()) return std::nullopt;
  const SubHistory few = projected(history, blamed_elements(history, model, core, decide, budget));
  const Finding finding = decide_within(few.history, model, decide, budget);
  if (finding.answer != Answer::violated) return std::nullopt;
  const std::vector<OpId> smallest = shrink(few.history, model, finding.core, decide, budget).operations;
  std::optional<Story> story = smallest.empty() ? std::nullopt : story_of_versions(few.history, model, smallest, decide, budget);
  if (!story) return std::nullopt;
  story->shown = in_whole(few, story->shown.empty() ? smallest : story->shown);
  if (story->blamed != kNoOp) story->blamed = few.origin[index(story->blamed)];
  story->proof.clear();
  story->remarks.emplace_back("Irrelevant elements are omitted.");
  return story;
}

}  // namespace

std::optional<Story> story_of_long_lists(const History& history, const Model& model, std::span<const OpId> core,
                                         std::optional<Story> of_cycle, const Decide& decide, Budget& budget) {
  std::optional<Story> story = story_of_one_list(history, model, core, budget);
  if (of_cycle) {
    if (!story || story->anomaly != Anomaly::lost_write) return of_cycle;
    story->proof = std::move(of_cycle->proof);
    story->cycle = std::move(of_cycle->cycle);
    story->phenomenon = of_cycle->phenomenon;
    return story;
  }
  if (!story) story = story_of_few_elements(history, model, core, decide, budget);
  if (story) story->cycle.clear();  // its edges are not those of the core
  return story;
}

}  // namespace clio
