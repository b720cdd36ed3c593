// The core violates linearizability in the changed history, so the usual explainer shrinks it there and has it validated. The times of
// eventual's changed histories mean nothing to a reader, so that row has sentences of its own. Tested by tests/checker/asynchronous and
// tests/oracle.

#include "checker/asynchronous/counterexamples.hpp"

#include <algorithm>
#include <iterator>
#include <optional>

#include "checker/asynchronous/changed_histories.hpp"
#include "checker/asynchronous/questions.hpp"
#include "checker/asynchronous/stories.hpp"
#include "checker/budget/limit_reached.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/explain/cause.hpp"
#include "checker/explain/explain.hpp"
#include "checker/explain/object_story.hpp"
#include "checker/history/as_built_in.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/measures/least_staleness.hpp"
#include "checker/minimise/explaining_time.hpp"
#include "checker/minimise/few_elements.hpp"
#include "checker/schedule/schedule.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {
namespace {

constexpr std::size_t kFewOperations = 12;
constexpr std::chrono::nanoseconds kRetellingTime = std::chrono::seconds(1);  // also where shrinking has used up the time

/// The same history, but explanations give neither its times nor their differences.
History without_measures(const History& view) {
  Header header = view.header();
  header.order_for_times = "the calls of reads were moved";
  const auto copy_values = [&](Operation& row, HistoryBuilder& builder) {
    row.value = builder.moved_value(view.value_at(row.value));
    row.expected = builder.moved_value(view.value_at(row.expected));
  };
  return retold(view, all_operations(view), std::move(header), copy_values).history;
}

class Explainer {
 public:
  Explainer(const History& history, const History& view, const Limits& limits)
      : history_(history), view_(view), limits_(limits), time_(view, kLinearizable, limits), budget_(limits, time_.whole()) {}

  Counterexample of(const Model& model, const Finding& finding) {
    shrink(model, finding);
    std::optional<Story> story = story_of(model);
    if (model == kBoundedStaleness) {
      const LeastStaleness needed = bound_needed();
      if (!story && !has_elements(history_.object())) story = story_of_late_read(history_, result_.operations, needed);
      story = with_bound(history_, needed, story ? std::move(*story) : story_of_explain());
    }
    if (story) tell(history_, std::move(*story), result_);
    if (few_) note_few_elements(view_, *few_, result_.operations, result_.proof);
    add_cause(history_, model, result_);
    return std::move(result_);
  }

 private:
  static constexpr std::size_t kMeasuredMax = 5000;  // operations of a counterexample

  /// The limits with the time that is left for explaining.
  [[nodiscard]] Limits remaining() const {
    Limits limits = limits_;
    limits.time = limits.explain_time = budget_.time_left();
    return limits;
  }

  /// The story in the recorded history, if this file has a teller for it.
  [[nodiscard]] std::optional<Story> story_of(const Model& model) const {
    const std::vector<OpId>& operations = result_.operations;
    const auto reads = [&](OpId op) { return is_read(history_, op); };
    const bool final_reads_differ = model == kEventual && std::count_if(operations.begin(), operations.end(), reads) > 1;
    if (has_elements(history_.object()) && (!final_reads_differ || history_.object() == Object::text)) {
      Budget telling(limits_, kRetellingTime);
      try {
        if (std::optional<Story> story = story_of_object(history_, model, operations, Words(history_, {}), telling)) return story;
      } catch (const LimitReached&) {
        if (model != kEventual) return std::nullopt;
      }
    }
    const auto cas = std::ranges::find_if(operations, [&](OpId op) { return view_.kind(op) == Kind::cas; });
    if (model == kEventual && cas != operations.end()) return story_of_eventual(history_, std::span(&*cas, 1), {});
    if (model == kEventual) return story_of_eventual(history_, operations, blamed_.elements);
    if (sum_only_) return story_of_impossible_sum(history_, view_, *std::ranges::find_if(operations, reads));
    return std::nullopt;
  }

  [[nodiscard]] Story story_of_explain() const {
    return {.anomaly = result_.anomaly,
            .explanation = result_.explanation,
            .proof = result_.proof,
            .cycle = result_.cycle,
            .blamed = result_.blamed,
            .shown = result_.shown,
            .remarks = result_.remarks};
  }

  void shrink(const Model& model, const Finding& finding) {
    const std::vector<OpId>& core = finding.core;
    const Object object = view_.object();
    std::vector<OpId> reads;
    std::ranges::copy_if(core, std::back_inserter(reads), [&](OpId op) { return is_read(view_, op); });
    std::ranges::stable_sort(reads, [&](OpId a, OpId b) { return view_.call(a) < view_.call(b); });
    const bool many_additions = object == Object::counter && core.size() > 2 * kFewOperations;
    if ((object == Object::set || object == Object::list) && (model == kEventual || core.size() > kFewOperations)) {
      Budget shrinking(limits_, time_.shrinking());
      blamed_ = blamed_elements(view_, kLinearizable, core, decide_briefly, shrinking);
      few_ = projected_in_place(view_, blamed_);
      result_ = explain(*few_, kLinearizable, blamed_.operations, decide_by_schedule, remaining());
    } else if (many_additions && reads.size() == 2 && validate::counter_went_back(view_, reads[0], reads[1])) {
      result_ = {.operations = {std::min(reads[0], reads[1]), std::max(reads[0], reads[1])}, .minimal = true, .validated = true};
      went_back_ =
          LeastStaleness{.outcome = LeastStaleness::Outcome::exact, .at_least = age_of(history_, reads[0], reads[1]), .read = reads[1]};
    } else if (many_additions && reads.size() == 1 && !may_rest_on_own_order(reads[0])) {
      sum_only_ = true;
      result_ = {.operations = core, .degraded = "not minimal: a counter's value depends on all its additions"};
      result_.validated = unless_refuted(validate::confirm_impossible_sum(view_, reads[0]), model) == Confirmation::confirmed;
      if (!result_.validated) {
        result_.degraded += "; not validated: too many operations to try every case";
        result_.unvalidated = Counterexample::Unvalidated::too_large;
      }
    } else if (object == Object::register_) {
      result_ = explain(view_, kLinearizable, core, decide_by_schedule, remaining(), view_, finding.first_wrong);
    } else {
      explain_without_other_reads(finding);
    }
  }

  /// True if real time alone may allow the counter's read.
  [[nodiscard]] bool may_rest_on_own_order(OpId read) const {
    return linearizable::own_order_may_matter(BaseRelations(view_)) &&
           validate::confirm_impossible_sum(view_, read) != Confirmation::confirmed;
  }

  /// The explainer may widen a core to its whole key. The other reads are left out, because they could show what this row allows.
  void explain_without_other_reads(const Finding& finding) {
    const std::vector<OpId>& core = finding.core;
    const History alone = with_reads_of(view_, core);
    const OpId first_wrong = std::ranges::binary_search(core, finding.first_wrong) ? finding.first_wrong : kNoOp;
    const std::optional<History> built_in = as_built_in(alone);
    if (!built_in) {
      result_ = explain(alone, kLinearizable, core, decide_by_schedule, remaining(), alone, first_wrong);
      return;
    }
    // The validator takes such a script for the built-in object, by whose rules the core may not be closed.
    const BaseRelations relations(*built_in);
    const std::span<const OpId> on_key = relations.on_key(alone.key(core.front()));
    std::vector<OpId> all(on_key.begin(), on_key.end());
    std::ranges::sort(all);
    result_ = explain(alone, kLinearizable, all, decide_by_schedule, remaining(), *built_in);
  }

  /// What the counterexample needs; undecided if that is not known.
  [[nodiscard]] LeastStaleness bound_needed() const {
    if (went_back_ || result_.operations.size() > kMeasuredMax) return went_back_.value_or(LeastStaleness());
    const SubHistory part =
        blamed_.elements.empty() ? sub_history(history_, result_.operations) : projected(history_, {result_.operations, blamed_.elements});
    LeastStaleness needed = least_staleness(part.history, remaining()).value_or(LeastStaleness());
    if (needed.read != kNoOp) needed.read = part.origin[index(needed.read)];
    return proved_for_whole(needed) ? needed : LeastStaleness();
  }

  /// A counterexample leaves out the sources that real time excludes, and a larger bound may bring them back.
  [[nodiscard]] bool proved_for_whole(const LeastStaleness& needed) const {
    if (needed.outcome == LeastStaleness::Outcome::undecided) return false;
    if (view_.object() != Object::register_) return true;
    const Time violated = needed.outcome == LeastStaleness::Outcome::none ? kNever : std::max<Time>(needed.at_least - 1, 0);
    return validate_counterexample(with_earlier_reads(history_, violated), kLinearizable, result_.operations) == Confirmation::confirmed;
  }

  const History &history_, &view_;
  const Limits& limits_;
  ExplainingTime time_;
  Budget budget_;
  Counterexample result_;
  Projection blamed_;                        // of a set or list that was cut down
  std::optional<History> few_;               // the view with only those elements
  std::optional<LeastStaleness> went_back_;  // what two reads of a counter need
  bool sum_only_ = false;                    // a counter's read with all its additions
};

}  // namespace

Counterexample counterexample_of(const History& history, const Model& model, const History& view, const Finding& finding,
                                 const Limits& limits) {
  if (model != kBoundedStaleness || has_elements(history.object())) return Explainer(history, view, limits).of(model, finding);
  return Explainer(history, without_measures(view), limits).of(model, finding);
}

}  // namespace clio::asynchronous
