// From the line that completes a violation to the few operations that prove it, as they are in the recording.
//
// A value that was overwritten long ago is no longer held when somebody reads it. The archive still has who wrote it, so that the read is
// not explained as one of a value from nowhere.

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "checker/history/parts.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/watch/closed_part.hpp"
#include "src/analysis/watch/watch.hpp"

namespace clio::watch {
namespace {

/// The operations that the counterexample names, as a history of their own. Changes its ids to those in that history.
History cut_down(const History& history, Counterexample& counterexample) {
  std::vector<OpId> named = counterexample.operations;
  named.insert(named.end(), counterexample.shown.begin(), counterexample.shown.end());
  named = with_cycle(std::move(named), counterexample);
  History kept = sub_history(history, named).history;
  const auto renumber = [&](OpId& op) {
    op = id_at<OpId>(static_cast<std::size_t>(std::lower_bound(named.begin(), named.end(), op) - named.begin()));
  };
  std::for_each(counterexample.operations.begin(), counterexample.operations.end(), renumber);
  std::for_each(counterexample.shown.begin(), counterexample.shown.end(), renumber);
  if (counterexample.blamed != kNoOp) renumber(counterexample.blamed);
  for (Edge& edge : counterexample.cycle) {
    renumber(edge.from);
    renumber(edge.to);
    if (!edge.key) continue;
    const auto on_key = std::find_if(named.begin(), named.end(), [&](OpId op) { return history.key(op) == *edge.key; });
    edge.key =
        on_key == named.end() ? std::nullopt : std::optional(kept.key(id_at<OpId>(static_cast<std::size_t>(on_key - named.begin()))));
  }
  return kept;
}

}  // namespace

RecordedText Watch::archived_sources(const History& history, OpId reader) const {
  const std::optional<ValueId> found = found_by(history, reader);
  if (!found || *found == history.initial(history.key(reader)) || archive_.empty() ||
      written_values(history).contains(packed(history.key(reader), *found)))
    return {};
  const Value& key = history.key_name(history.key(reader));
  const Value value = history.value_at(*found);
  RecordedText sources;
  bool written = false;
  for (const auto& [text, gone] : archive_) {
    const HistoryOrErrors archived = text.read();
    if (!archived) return {};
    for (std::size_t i = 0; i < archived->size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!gone[i] || archived->kind(op) == Kind::cas || archived->value_at(archived->value(op)) != value ||
          archived->key_name(archived->key(op)) != key)
        continue;
      sources.add_operation(text, i);
      written = written || archived->kind(op) != Kind::read;
    }
  }
  return written ? std::move(sources) : RecordedText();
}

Violation Watch::explained(const History& held, const Model& model, std::size_t line, const Moment& moment) const {
  const RecordedText* text = &text_;
  SubHistory view = first_lines(text_, held, line + 1, model, moment);
  const History& history = view.history;
  const std::optional<std::size_t> reader = text_.completed_by(line);
  RecordedText with_archive;
  bool overwritten_or_never_written = false;
  const auto place = reader ? std::find(view.origin.begin(), view.origin.end(), id_at<OpId>(*reader)) : view.origin.end();
  if (model.needs_times && place != view.origin.end() && history.object() == Object::register_) {
    const OpId op = id_at<OpId>(static_cast<std::size_t>(place - view.origin.begin()));
    const std::optional<ValueId> found = found_by(history, op);
    overwritten_or_never_written = !archive_whole_ && found && *found != history.initial(history.key(op)) &&
                                   !written_values(history).contains(packed(history.key(op), *found));
    if (const RecordedText sources = archived_sources(history, op); sources.lines() != 0) {
      with_archive = RecordedText::joined(sources, text_, moment.lines);
      std::size_t lines = 0;
      while (lines < with_archive.lines() && with_archive.number(lines) <= text_.number(line)) ++lines;
      if (const HistoryOrErrors all = with_archive.read()) {
        SubHistory more = first_lines(with_archive, *all, lines, model, moment);
        if (verdicts(more.history, moment, std::array{&model}).front().answer == Answer::violated) {
          text = &with_archive;
          view = std::move(more);
          overwritten_or_never_written = false;
        }
      }
    }
  }

  const CheckOptions options{.limits = settings_.limits, .keep_witnesses = false};
  const std::optional<SubHistory> part = without(history, left_out(BaseRelations(history), moment, model));
  const std::vector<OpId> operations = part ? part->origin : all_operations(history);
  std::vector<OpId> ids;
  ids.reserve(operations.size());
  for (const OpId op : operations) ids.push_back(id_at<OpId>(text->id_in_recording(index(view.origin[index(op)]))));
  const SubHistory numbered = sub_history(history, operations, ids);  // so that the words use the recording's numbers
  Verdict verdict = check(numbered.history, model, options);
  if (verdict.answer != Answer::violated)  // a limit has cut the explanation short, but the violation stands
    verdict = {.model = &model, .answer = Answer::violated};

  Violation violation{.line = text_.number(line)};
  Judgement& judgement = violation.judgement;
  judgement.owned = std::make_unique<const History>(verdict.counterexample ? cut_down(numbered.history, *verdict.counterexample)
                                                                           : sub_history(history, {}).history);
  judgement.subject = judgement.owned.get();
  judgement.verdicts.push_back(std::move(verdict));
  judgement.weakest_violated.push_back(&model);
  if (Verdict& told = judgement.verdicts.front(); overwritten_or_never_written && told.counterexample) {
    told.counterexample->anomaly = Anomaly::order_violation;
    told.counterexample->explanation =
        "The read returned a value that the key did not have at that time. Either the value was never written, or it was "
        "overwritten so long ago that Clio no longer has the write in memory.";
    told.counterexample->proof.clear();
    told.counterexample->remarks.clear();
  }
  return violation;
}

}  // namespace clio::watch
