// Each row asks one or two questions of a changed history (changed_histories.hpp), and questions.cpp answers them.
// Tested by tests/oracle against the reference, and by tests/checker/asynchronous.

#include "checker/asynchronous/asynchronous.hpp"

#include <algorithm>
#include <new>
#include <optional>

#include "checker/applicability.hpp"
#include "checker/asynchronous/changed_histories.hpp"
#include "checker/asynchronous/counterexamples.hpp"
#include "checker/asynchronous/questions.hpp"
#include "checker/asynchronous/queues.hpp"
#include "checker/engines/late_sources.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/engines/stage.hpp"
#include "checker/engines/versions/version_engine.hpp"
#include "checker/explain/explain.hpp"
#include "checker/explain/version_order_story.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/platform/platform.hpp"
#include "checker/schedule/read_models.hpp"
#include "checker/schedule/schedule.hpp"
#include "checker/wording/describe.hpp"

namespace clio::asynchronous {
namespace {

/// The first ok compare-and-set that found a value which neither was there at first, nor was written by a call before its return.
OpId cas_from_nowhere(const BaseRelations& relations) {
  const History& history = relations.history();
  if (!relations.has_cas()) return kNoOp;
  return first_operation(history, [&](OpId cas) {
    if (history.kind(cas) != Kind::cas || history.status(cas) != Status::ok) return false;
    const auto may_be_found = [&](CellId cell) {
      const auto in_time = [&](OpId write) { return write != cas && !is_in_the_future(relations, write, cas); };
      const auto writers = relations.writers(cell);
      return relations.is_initial(cell) || std::ranges::any_of(writers, in_time);
    };
    if (history.success(cas)) return !may_be_found(relations.read_cell(cas));
    const KeyId key = history.key(cas);
    for (std::size_t cell = index(relations.first_cell(key)); cell < index(relations.end_cell(key)); ++cell) {
      if (id_at<CellId>(cell) != relations.read_cell(cas) && may_be_found(id_at<CellId>(cell))) return false;
    }
    return true;
  });
}

/// Decides one row and fills in its verdict.
class Decision {
 public:
  Decision(const BaseRelations& relations, const CheckOptions& options, Path path, Verdict& verdict)
      : relations_(relations), history_(relations.history()), options_(options), path_(path), verdict_(verdict), budget_(options.limits) {}

  void regular() {
    if (linearizable::own_order_may_matter(relations_) && path_ != Path::complete) {  // a guess, since the sweep goes by times alone
      const History guess = linearizable::with_own_order_in_times(relations_);
      const Finding finding = each_read_alone(BaseRelations(guess), guess, budget_, path_);
      if (finding.answer == Answer::satisfied) return conclude(history_, finding);
    }
    conclude(history_, each_read_alone(relations_, history_, budget_, path_));
  }

  void bounded_staleness() {
    const History view = with_earlier_reads(history_, *history_.header().staleness);
    Finding finding = linearizable::own_order_may_matter(relations_) && path_ == Path::automatic ? by_turns(view) : Finding();
    if (finding.answer == Answer::unknown) finding = linearization_of(view, budget_, path_);
    if (options_.witness || options_.keep_witnesses) verdict_.witness = std::move(finding.witness);
    conclude(view, finding);
  }

  void eventual(std::span<const OpId> finals) {
    if (history_.object() == Object::queue) {
      verdict_.counterexample = violation_of_queues(relations_, finals);
      verdict_.answer = verdict_.counterexample ? Answer::violated : Answer::satisfied;
      verdict_.engine = "counting";
      return;
    }
    std::optional<History> view = settled_history(history_, finals);
    const Finding converged = convergence(relations_, *view, finals, budget_, path_);
    if (converged.answer == Answer::violated) return conclude(*view, converged);
    view.reset();
    nothing_from_nowhere(finals, converged);
  }

  /// Any of the three rows, for a history with Header::version_order.
  void by_versions(std::span<const OpId> finals) {
    const Change change = verdict_.model->change;
    versions::Engine engine(relations_);
    std::optional<History> view;
    Finding finding = change == Change::each_read_alone ? engine.decide_regular(budget_) : Finding::satisfied({});
    if (change == Change::settled) finding = engine.decide_sources_in_time();
    if (change != Change::each_read_alone && finding.answer == Answer::satisfied) {
      view = change == Change::settled ? settled_history(history_, finals) : with_earlier_reads(history_, *history_.header().staleness);
      finding = linearization_of(*view, budget_, path_);
    }
    if (change == Change::each_read_alone && finding.answer == Answer::satisfied)
      verdict_.unchecked = "the validator does not support this model with --version-order";
    if (change == Change::reads_earlier && (options_.witness || options_.keep_witnesses)) verdict_.witness = std::move(finding.witness);
    if (finding.answer != Answer::violated || !options_.explain) return conclude(history_, finding);
    verdict_.answer = finding.answer;
    verdict_.engine = finding.engine;
    const Model& told = history_.timed() ? kLinearizable : kCache;
    verdict_.counterexample = change == Change::settled && view
                                  ? counterexample_of_final_versions(relations_, *view, finding.core)
                                  : explain(history_, told, finding.core, decide_by_schedule, options_.limits, view ? *view : history_);
  }

  /// `converged`: what is known of the final reads.
  void nothing_from_nowhere(std::span<const OpId> finals, const Finding& converged) {
    if (const OpId cas = cas_from_nowhere(relations_); cas != kNoOp) {
      const History view = with_cas_alone(history_, cas);
      return conclude(view, linearization_of(view, budget_, path_));
    }
    const History view = with_unknown_updates(history_, finals);
    const Finding explained = each_read_alone(relations_, view, budget_, path_);
    conclude(view, explained.answer == Answer::violated ? explained : both(converged, explained));
  }

 private:
  /// With a coarse clock, lagging reads can make the search much harder. So it takes turns with one in which they do not lag, until that
  /// is refuted. Its order is one of the view too.
  Finding by_turns(const History& view) {
    Limits limits = options_.limits;
    limits.jobs = 1;
    for (std::uint64_t steps = short_turn(view.size()); options_.limits.search_steps == 0; steps *= 4) {
      for (const History* const history : {&view, &history_}) {
        limits.search_steps = history == &view ? steps : 64 * steps;  // its steps are much cheaper
        Budget turn(limits, budget_.time_left());
        Finding finding = linearization_of(*history, turn);
        if (finding.answer == Answer::satisfied || (finding.answer == Answer::violated && history == &view)) return finding;
        if (finding.answer == Answer::violated || turn.limit() || !turn.spent_now()) return {};
      }
    }
    return {};
  }

  void conclude(const History& view, const Finding& finding) {
    if (finding.answer == Answer::violated) {
      verdict_.counterexample =
          options_.explain ? counterexample_of(history_, *verdict_.model, view, finding, options_.limits)
                           : Counterexample{.operations = finding.core, .degraded = "not explained and not validated, as requested"};
    }
    verdict_.answer = finding.answer;
    verdict_.reason = finding.reason;
    if (finding.answer == Answer::unknown) verdict_.limit = budget_.limit();
    verdict_.engine = finding.engine;
  }

  const BaseRelations& relations_;
  const History& history_;
  const CheckOptions& options_;
  Path path_;
  Verdict& verdict_;
  Budget budget_;
};

/// A drain need not end with an empty dequeue, so a linearizable queue may still have lost its last elements.
bool follows_from_linearizable(const History& history) { return history.object() != Object::queue; }

std::string without_final_read(const History& history, std::span<const KeyId> keys) {
  if (history.object() == Object::user && history.key_name(keys.front()).is_null())
    return "a key was written, but has no final read; the other keys show no violation";
  return "key " + describe(history.key_name(keys.front())) + " was written, but has no final read" +
         (history.object() == Object::set ? " of all its elements" : "") +
         (keys.size() > 1 ? " (it is one of " + std::to_string(keys.size()) + " such keys)" : "") + "; the other keys show no violation";
}

}  // namespace

Verdict decide(const BaseRelations& relations, const Model& model, const CheckOptions& options, Path path, const Verdict* linearizable) {
  const Budget::Clock::time_point start = options.limits.now();
  const History& history = relations.history();
  Verdict verdict{.model = &model, .reason = not_applicable(history, model)};
  verdict.applies = verdict.reason.empty();
  if (!verdict.applies) return verdict;
  const FinalReads finals = model.change == Change::settled ? final_reads(history) : FinalReads();
  try {
    Decision decision(relations, options, path, verdict);
    if (linearizable != nullptr && linearizable->answer == Answer::satisfied && follows_from_linearizable(history)) {
      verdict.answer = Answer::satisfied;
      verdict.engine = "linearizable holds";
      verdict.implied_by = linearizable->model;
      verdict.unchecked = linearizable->unchecked;
    } else if (history.header().version_order) {
      decision.by_versions(finals.reads);
    } else if (model.change == Change::settled) {
      decision.eventual(finals.reads);
    } else if (model.change == Change::reads_earlier) {
      decision.bounded_staleness();
    } else {
      decision.regular();
    }
  } catch (const std::bad_alloc&) {
    platform::give_back_memory();
    verdict = {.model = &model, .reason = "out of memory", .engine = "memory", .limit = SpentLimit{SpentLimit::Kind::process_memory}};
  }
  if (verdict.answer == Answer::satisfied && !finals.unread.empty()) {
    verdict = {.model = &model, .reason = without_final_read(history, finals.unread), .applies = false};
  }
  verdict.spent = std::chrono::duration_cast<std::chrono::nanoseconds>(options.limits.now() - start);
  return verdict;
}

Verdict nothing_from_nowhere(const BaseRelations& relations, const CheckOptions& options) {
  Verdict verdict{.model = &kEventual, .answer = Answer::satisfied};
  if (relations.history().header().version_order)
    return nothing_from_nowhere(
        BaseRelations(with_version_order(changed_view(relations.history(), {}, relations.history().header().clock_uncertainty), false)),
        options);
  if (why_no_reads(relations.history()).empty())
    Decision(relations, options, Path::automatic, verdict).nothing_from_nowhere({}, Finding::satisfied({}));
  return verdict;
}

void refute_linearizable(const History& history, const Verdict& row, Verdict& linearizable) {
  if (row.answer != Answer::violated || linearizable.answer != Answer::unknown) return;
  if (!linearizable.applies || !follows_from_linearizable(history)) return;
  linearizable.answer = Answer::violated;
  linearizable.reason.clear();
  linearizable.limit.reset();
  linearizable.implied_by = row.model;
  linearizable.engine = std::string(row.model->id) + " is violated";
  linearizable.counterexample = row.counterexample;
}

}  // namespace clio::asynchronous
