// From an engine's core to a counterexample for people: shrink it, find the contradiction, name it, say it, have it confirmed.
//
// Every step is bounded and may fall short without losing what the earlier ones found: a core that could not be shrunk to the end is still a proof; one
// without a cycle still has its operations and a sentence. `degraded` collects what fell short. Nothing here decides whether the history
// violates the model: that was the engine, and the validator has the last word on the evidence.
// Tested by tests/evidence/explain_random_test.cpp, and within limits by tests/evidence/shrink_test.cpp.

#include "checker/explain/explain.hpp"

#include <algorithm>
#include <exception>

#include "checker/explain/ambiguous_cas.hpp"
#include "checker/explain/cause.hpp"
#include "checker/explain/few_elements.hpp"
#include "checker/explain/likeliest_sources.hpp"
#include "checker/explain/object_story.hpp"
#include "checker/explain/phrases.hpp"
#include "checker/explain/shrink.hpp"
#include "checker/explain/version_story.hpp"
#include "checker/explain/words.hpp"
#include "checker/explain/wrong_count.hpp"
#include "checker/history/user_object.hpp"
#include "checker/judged_as.hpp"
#include "checker/support/limit_reached.hpp"
#include "checker/support/listed.hpp"
#include "checker/validate/validate.hpp"

namespace clio {
namespace {

constexpr std::size_t kToldMax = 192;   // operations that are looked at together
constexpr std::chrono::nanoseconds kTellingTime = std::chrono::seconds(1);  // also where shrinking has used up the time
constexpr std::size_t kListedMax = 12;  // operations that a sentence names one by one
constexpr std::uint64_t kValidatingStepsMax = 2'000'000;
constexpr std::chrono::nanoseconds kValidatingTimeMin = std::chrono::milliseconds(100);  // also where shrinking has used up the time

void degrade(Counterexample& counterexample, const std::string& why) {
  if (!counterexample.degraded.empty()) counterexample.degraded += "; ";
  counterexample.degraded += why;
}

/// What no order can do, for a violation without a story.
std::string no_order(const Model& model, std::size_t operations) {
  const std::string these = operations == 1 ? "this operation" : "these " + std::to_string(operations) + " operations";
  const std::string which = model.unit == Unit::transaction ? "of the transactions of " + these : "of " + these;
  const bool all_before = model.agreed_by == Agreement::everyone && model.sees == Visibility::arbitrated_before;
  std::string keeping;
  switch (model.extends) {
    case Base::real_time: keeping = " that keeps real time"; break;
    case Base::causal_and_real_time: keeping = " that keeps real time and each process's own order"; break;
    case Base::causal: keeping = all_before ? " that keeps each process's own order" : " that keeps causes before effects"; break;
    case Base::session_order: keeping = " that keeps each process's own order"; break;
    case Base::reads_from: break;
  }
  const std::string whose = model.agreed_by == Agreement::everyone ? "" : " as one process saw them";
  return "No order " + which + whose + keeping + " gives all the recorded answers";
}

std::string why_undecided(Budget& budget) {
  if (!budget.spent()) return "too many operations to try every case";
  return budget.time_left() == std::chrono::nanoseconds(0) ? "the time for explaining was over" : budget.reason();
}

void confirm(const History& history, const History& judged, const Model& model, Counterexample& counterexample, const Budget& budget) {
  const std::optional<std::chrono::nanoseconds> left = budget.time_left();
  Budget own(budget.limits(), left ? std::optional(std::max(*left, kValidatingTimeMin)) : std::nullopt);
  switch (validate_counterexample(history, model, counterexample.operations, kValidatingStepsMax, &own)) {
    case Confirmation::confirmed: counterexample.validated = true; break;
    case Confirmation::confirmed_on_built_in:
      degrade(counterexample, "not validated on the script itself, only on the built-in " + std::string(name_of(judged.object())) + " that it was recognised as");
      break;
    case Confirmation::refuted: degrade(counterexample, "the validator does not see a violation in these operations (a bug of Clio: please report it)"); break;
    case Confirmation::too_large: degrade(counterexample, "not validated: " + why_undecided(own)); break;
  }
  if (const std::string wrong = validate_cycle(history, model, counterexample); !wrong.empty()) {
    degrade(counterexample, "no cycle: the validator found that " + wrong + " (a bug of Clio: please report it)");
    counterexample.cycle.clear();
  }
}

void find_story(const History& history, const Model& model, Counterexample& counterexample, const Decide& decide, Budget& budget) {
  const Object object = history.object();
  const bool transactions = judged_over_transactions(model, history);
  const bool versions = object == Object::register_ || (transactions && (object == Object::list || object == Object::set));
  const std::vector<OpId>& operations = counterexample.operations;
  std::optional<Story> story;
  if (versions) {
    if (!budget.spent_now()) story = story_of_versions(history, model, operations, decide, budget);
    if (!story && budget.spent_now()) degrade(counterexample, "no cycle: " + budget.reason());
  } else if (!transactions) {
    Budget own(budget.limits(), kTellingTime);
    try {
      story = story_of_object(history, model, operations, Words(history, operations), own);
    } catch (const LimitReached&) {
      story.reset();
    }
  }
  if (!story) story = Story{.anomaly = object == Object::register_ ? Anomaly::other_cycle : Anomaly::order_violation, .explanation = no_order(model, operations.size()) + "."};
  if (!history.transactional() && model.unit != Unit::transaction) story->phenomenon.reset();
  tell(history, std::move(*story), counterexample);
}

/// A large core of a user's object with no reads but `first_wrong` and the last few before it, if that still violates the model. Its changes
/// can seldom be left out, and shrinking would take many searches to find the reads that matter.
std::vector<OpId> without_other_reads(const History& history, const Model& model, std::span<const OpId> core, OpId first_wrong, const Decide& decide, const Budget& budget) {
  std::vector<OpId> fewer(core.begin(), core.end());
  if (first_wrong == kNoOp || core.size() <= kToldMax) return fewer;
  const auto other_read = [&](OpId op) { return op != first_wrong && only_reads_user_object(history, op); };
  std::vector<OpId> recent = fewer;
  std::erase_if(recent, [&](OpId op) { return !other_read(op) || history.response(op) >= history.call(first_wrong); });
  std::stable_sort(recent.begin(), recent.end(), [&](OpId a, OpId b) { return history.response(a) > history.response(b); });
  recent.resize(std::min(recent.size(), kListedMax));
  std::erase_if(fewer, [&](OpId op) { return other_read(op) && std::find(recent.begin(), recent.end(), op) == recent.end(); });
  const std::optional<std::chrono::nanoseconds> left = budget.time_left();
  Budget attempt(budget.limits(), left ? std::optional(*left / 4) : std::nullopt);
  if (fewer.size() < core.size() && decide(sub_history(history, fewer).history, model, attempt).answer != Answer::violated) return {core.begin(), core.end()};
  return fewer;
}

/// Says where to look if the explanation names no operation.
void point_to(OpId first_wrong, const History& history, const Model& model, Counterexample& counterexample) {
  const std::size_t size = counterexample.operations.size();
  if (first_wrong == kNoOp || !counterexample.explanation.starts_with(no_order(model, size) + ".")) return;
  const Words words(history, std::span(&first_wrong, 1));
  const std::string line = history.line(first_wrong) == 0 ? "" : ", line " + std::to_string(history.line(first_wrong));
  counterexample.explanation += " The first answer that does not fit the earlier ones (" + words.number(first_wrong) + line + "): " + words.deed(first_wrong) + ".";
}

/// Says which compare-and-sets were told as the plain writes that they are in `weaker`.
std::string remark_on_cas(const History& history, const History& weaker, std::span<const OpId> operations) {
  const Words words(history, operations);
  std::vector<std::string> names;
  for (const OpId op : operations) {
    if (history.kind(op) != weaker.kind(op)) names.push_back(words.full(op));
  }
  if (names.empty()) return {};
  if (names.size() == 1) return " (" + names.front() + " counts as a plain write here: what it found does not matter.)";
  return " (" + (names.size() <= 3 ? listed(names) : "The compare-and-sets") + " count as plain writes here: what they found does not matter.)";
}

}  // namespace

Counterexample explain(const History& history, const Model& model, std::span<const OpId> core, const Decide& decide, const Limits& limits, const History& judged,
                       OpId first_wrong) {
  Counterexample counterexample{.operations = {core.begin(), core.end()}};
  try {
    Budget budget(limits, limits.explain_time);
    if (judged_by_bounds(model, history)) {
      counterexample = counterexample_of_count(history, model);
      counterexample.explanation = with_capital(std::move(counterexample.explanation));
      confirm(history, judged, model, counterexample, budget);
      counterexample.cause = cause_of(history, counterexample);
      return counterexample;
    }
    std::optional<std::vector<OpId>> smaller;
    std::optional<History> weaker;
    if (!budget.spent_now() && inflated_by_cas(history, model, core)) {
      smaller = unambiguous_core(history, model, decide, budget);
      if (!smaller) weaker = violated_with_cas_as_writes(history, model, core, decide, budget);
    }
    if (!smaller) smaller = without_other_reads(judged, model, core, first_wrong, decide, budget);
    if (history.object() == Object::set) weaker = with_few_elements(history, model, *smaller, decide, budget);
    const History& told = weaker ? *weaker : history;
    Shrunk shrunk = stale_rather_than_future(told, model, shrink(weaker ? *weaker : judged, model, *smaller, decide, budget), decide, budget);
    if (!shrunk.operations.empty()) counterexample.operations = std::move(shrunk.operations);
    counterexample.minimal = shrunk.minimal;
    counterexample.degraded = std::move(shrunk.degraded);
    find_story(told, model, counterexample, decide, budget);
    if (weaker) counterexample.proof += remark_on_cas(history, *weaker, counterexample.operations);
    if (weaker && history.object() == Object::set) {
      if (std::string remark = remark_on_elements(history, *weaker, counterexample.operations); !remark.empty()) counterexample.remarks.push_back(std::move(remark));
    }
    point_to(first_wrong, history, model, counterexample);
    counterexample.explanation = with_capital(std::move(counterexample.explanation));
    confirm(told, judged, model, counterexample, budget);
    counterexample.cause = cause_of(history, counterexample);
  } catch (const UserObjectError&) {
    throw;
  } catch (const std::exception& problem) {
    if (counterexample.explanation.empty()) counterexample.explanation = no_order(model, counterexample.operations.size()) + ".";
    degrade(counterexample, std::string("explaining was given up: ") + problem.what());
  }
  return counterexample;
}

}  // namespace clio
