// Finds the operations to blame in lines that violate a model.
//
// The first violation is found by bisection. With Settings::keep_going, that would cost many checks for each violation. Instead,
// list_anomalies() finds all anomalous reads in one pass over the operations that can be judged already. A running update is one of them,
// with an unknown outcome. The list needs updates that are consistent on their own, so a wrong update, such as a second compare-and-set
// that replaced the same value, still needs a bisection.
//
// Tested by tests/analysis/watch/watch_test.cpp, which compares the reported reads with the list of the whole recording.

#include <algorithm>
#include <array>
#include <utility>

#include "checker/listing/windows.hpp"
#include "checker/measures/staleness.hpp"
#include "checker/wording/words.hpp"
#include "src/analysis/watch/closed_part.hpp"
#include "src/analysis/watch/earlier_view.hpp"
#include "src/analysis/watch/watch.hpp"

namespace clio::watch {
namespace {

Violation unexplained(const History& history, OpId op, const Model& model) {
  Violation violation{.operation = Words(history, std::array{op}).with_keys().deed(op)};
  violation.judgement.verdicts.push_back({.model = &model, .answer = Answer::violated});
  return violation;
}

std::vector<AnomalousOperation> listed_reads(const History& history, const Model& model, const Limits& limits) {
  AnomalyList list = list_anomalies(BaseRelations(history), {.model = &model, .answer = Answer::violated}, {.limits = limits});
  return list.is_of_reads() ? std::move(list.operations) : std::vector<AnomalousOperation>();
}

/// The same reads for linearizable, without counterexamples. Most of them are stale by their times alone, which is much faster to find.
std::vector<AnomalousOperation> reads_without_counterexamples(const History& history, const Limits& limits) {
  std::vector<AnomalousOperation> reads;
  std::vector<bool> is_stale(history.size(), false);
  const Staleness staleness = measure_staleness(history).value_or(Staleness());
  for (const StaleRead& stale : staleness.stale) {
    if (history.kind(stale.read) != Kind::read) continue;
    is_stale[index(stale.read)] = true;
    reads.push_back({.op = stale.read});
  }
  const std::optional<SubHistory> rest = without(history, is_stale);
  for (const AnomalousOperation& read : listed_reads(rest ? rest->history : history, kLinearizable, limits))
    reads.push_back({.op = rest ? rest->origin[index(read.op)] : read.op});
  return reads;
}

}  // namespace

void Watch::report(Standing& standing, std::size_t line, Violation violation) {
  violation.line = text_.number(line);
  ++standing.violations;
  if (settings_.report) return settings_.report(std::move(violation));
  found_.push_back(std::move(violation));
}

void Watch::report_first(const History& held, std::span<Standing* const> broken, const Moment& moment) {
  std::vector<std::size_t> lines;
  for (const Standing* standing : broken) lines.push_back(first_violated_line(held, *standing->model, moment));
  if (settings_.keep_going && is_interrupted()) return;  // the bisection may have stopped at a correct operation
  const std::size_t first = *std::ranges::min_element(lines);
  const std::optional<std::size_t> completed = text_.completed_by(first);
  for (std::size_t i = 0; i < broken.size(); ++i) {
    if (lines[i] != first) continue;
    Standing& standing = *broken[i];
    const bool is_brief = completed && standing.violations >= settings_.explained_max;
    report(standing, first,
           is_brief ? unexplained(held, id_at<OpId>(*completed), *standing.model) : explained(held, *standing.model, first, moment));
    if (completed) continue;  // else a write has given a read from before it a source, and no answer can be taken back
    make_unknown(standing, text_.number(first), "a value was read before it was written");
    standing.judged = false;
  }
  if (settings_.keep_going && completed) text_.forget_results(held, std::array{id_at<OpId>(*completed)});
}

std::size_t Watch::lines_with_consistent_updates(const History& held, const Model& model, const Moment& moment) const {
  std::vector<Shown> shown(held.size(), Shown::as_recorded);
  bool have_results = held.object() != Object::register_;
  for (std::size_t i = 0; i < held.size(); ++i) {
    if (listing::is_answered_read(held, id_at<OpId>(i))) shown[i] = Shown::as_unknown;
    have_results = have_results || held.kind(id_at<OpId>(i)) == Kind::cas;
  }
  if (!have_results) return moment.lines;
  const History updates = earlier_view(held, shown).history;
  if (verdicts(updates, moment, std::array{&model}).front().answer != Answer::violated) return moment.lines;
  return first_violated_line(updates, model, moment);
}

std::vector<OpId> Watch::report_reads_of(Standing& standing, const History& held, const Moment& moment) {
  const Model& model = *standing.model;
  const SubHistory part = judged_part(text_, held, lines_with_consistent_updates(held, model, moment), model, moment);
  const std::uint64_t explanations_left = settings_.explained_max - std::min(settings_.explained_max, standing.violations);
  std::vector<AnomalousOperation> reads = explanations_left == 0 && model == kLinearizable
                                              ? reads_without_counterexamples(part.history, settings_.limits)
                                              : listed_reads(part.history, model, settings_.limits);
  const auto line_of = [&](const AnomalousOperation& read) { return text_.completion(index(part.origin[index(read.op)])).value_or(0); };
  std::ranges::sort(reads, [&](const auto& a, const auto& b) { return line_of(a) < line_of(b); });

  const auto in_full = static_cast<std::size_t>(std::min<std::uint64_t>(reads.size(), explanations_left));
  const auto explain = explainer(part, model, std::span(reads).first(in_full), moment);
  std::vector<OpId> reported;
  for (std::size_t i = 0; i < reads.size() && !is_interrupted(); ++i) {
    report(standing, line_of(reads[i]), i < in_full ? explain(reads[i]) : unexplained(part.history, reads[i].op, model));
    reported.push_back(part.origin[index(reads[i].op)]);
  }
  return reported;
}

bool Watch::report_reads(const History& held, std::span<Standing* const> broken, const Moment& moment) {
  std::vector<OpId> reported;
  for (Standing* standing : broken) {
    const std::vector<OpId> reads = report_reads_of(*standing, held, moment);
    reported.insert(reported.end(), reads.begin(), reads.end());
  }
  text_.forget_results(held, reported);
  return !reported.empty();
}

}  // namespace clio::watch
