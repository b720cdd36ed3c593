// From the line that completes a violation to the few operations that prove it, as they are in the recording.
//
// A value that was overwritten long ago is no longer held when somebody reads it. The archive still has who wrote it, so that the read is
// not explained as one of a value from nowhere.

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <utility>

#include "checker/history/parts.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/sort_and_unique.hpp"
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
  const auto renumber = [&](OpId& op) { op = id_at<OpId>(static_cast<std::size_t>(std::ranges::lower_bound(named, op) - named.begin())); };
  std::ranges::for_each(counterexample.operations, renumber);
  std::ranges::for_each(counterexample.shown, renumber);
  if (counterexample.blamed != kNoOp) renumber(counterexample.blamed);
  for (Edge& edge : counterexample.cycle) {
    renumber(edge.from);
    renumber(edge.to);
    if (!edge.key) continue;
    const auto on_key = std::ranges::find_if(named, [&](OpId op) { return history.key(op) == *edge.key; });
    edge.key =
        on_key == named.end() ? std::nullopt : std::optional(kept.key(id_at<OpId>(static_cast<std::size_t>(on_key - named.begin()))));
  }
  return kept;
}

/// Explains why some sorted operations of `part` violate the model. `part` is of the history of `text`.
Violation explanation_of(const RecordedText& text, const SubHistory& part, std::span<const OpId> operations, const Model& model,
                         const Limits& limits) {
  std::vector<OpId> ids;
  ids.reserve(operations.size());
  for (const OpId op : operations) ids.push_back(id_at<OpId>(text.id_in_recording(index(part.origin[index(op)]))));
  const SubHistory numbered = sub_history(part.history, operations, ids);  // so that the words use the recording's numbers
  Verdict verdict = check(numbered.history, model, {.limits = limits, .keep_witnesses = false});
  if (verdict.answer != Answer::violated)  // a limit has cut the explanation short, but the violation stands
    verdict = {.model = &model, .answer = Answer::violated};

  Violation violation;
  Judgement& judgement = violation.judgement;
  judgement.owned = std::make_unique<const History>(verdict.counterexample ? cut_down(numbered.history, *verdict.counterexample)
                                                                           : sub_history(part.history, {}).history);
  judgement.subject = judgement.owned.get();
  judgement.verdicts.push_back(std::move(verdict));
  judgement.weakest_violated.push_back(&model);
  return violation;
}

constexpr const char* kNotTheValue = "The read returned a value that the key did not have at that time.";
constexpr const char* kPerhapsDropped =
    " Either the value was never written, or it was overwritten so long ago that Clio no longer has the write in memory.";

/// Replaces an explanation that may be false, because Clio did not have all writes of the value.
Violation reworded(Violation violation, std::string explanation) {
  if (std::optional<Counterexample>& told = violation.judgement.verdicts.front().counterexample) {
    told->anomaly = Anomaly::order_violation;
    told->explanation = std::move(explanation);
    told->proof.clear();
    told->remarks.clear();
  }
  return violation;
}

/// True if the read needs a write, and its counterexample has none that it could have seen.
bool lacks_source(const History& history, const Model& model, const AnomalousOperation& read) {
  if (history.object() != Object::register_ || history.value(read.op) == history.initial(history.key(read.op))) return false;
  return std::ranges::none_of(read.counterexample, [&](OpId op) {
    const bool is_too_late = model.needs_times && in_real_time_order(history, read.op, op);
    return history.key(op) == history.key(read.op) && written_by(history, op) == history.value(read.op) && !is_too_late;
  });
}

/// Explains the reads whose counterexamples lack a source. The source may have failed, or may have been overwritten.
class SourceSearch {
 public:
  /// `part` is of the history of `text`. `has_all_writes`: no other update wrote the value of one of the reads.
  SourceSearch(RecordedText text, SubHistory part, bool has_all_writes)
      : text_(std::move(text)), part_(std::move(part)), has_all_writes_(has_all_writes), writes_(part_.history.key_count()) {
    const History& history = part_.history;
    for (const OpId op : all_operations(history)) {
      op_with_id_[text_.id_in_recording(index(part_.origin[index(op)]))] = op;
      if (history.kind(op) == Kind::read) continue;
      updates_.emplace(packed(history.key(op), history.value(op)), op);
      if (history.kind(op) != Kind::cas && history.status(op) == Status::ok) writes_[index(history.key(op))].push_back(op);
    }
  }

  [[nodiscard]] Violation explain(std::uint32_t id_in_recording, const Model& model, const Limits& limits) const {
    constexpr std::ptrdiff_t kRecentWrites = 8;  // one of them has usually overwritten the source
    const History& history = part_.history;
    const OpId read = op_with_id_.at(id_in_recording);
    const std::vector<OpId>& writes = writes_[index(history.key(read))];
    const auto end = std::ranges::lower_bound(writes, read);
    std::vector<OpId> operations(end - std::min(end - writes.begin(), kRecentWrites), end);
    operations.push_back(read);
    bool has_cas_source = false;  // it would need a source of its own
    for (auto [source, last] = updates_.equal_range(packed(history.key(read), history.value(read))); source != last; ++source) {
      has_cas_source = has_cas_source || history.kind(source->second) == Kind::cas;
      if (history.kind(source->second) != Kind::cas) operations.push_back(source->second);
    }
    sort_and_unique(operations);
    Violation violation = explanation_of(text_, part_, operations, model, limits);
    const std::optional<Counterexample>& found = violation.judgement.verdicts.front().counterexample;
    const bool has_source = found && found->anomaly != Anomaly::thin_air_read && found->anomaly != Anomaly::future_read;
    if (!has_cas_source && found && (has_source || has_all_writes_)) return violation;
    const bool may_be_dropped = found && !has_cas_source && found->anomaly == Anomaly::thin_air_read;
    return reworded(explanation_of(text_, part_, std::array{read}, model, limits),
                    std::string(kNotTheValue) + (may_be_dropped ? kPerhapsDropped : ""));
  }

 private:
  RecordedText text_;
  SubHistory part_;
  bool has_all_writes_;
  std::vector<std::vector<OpId>> writes_;       // by key: the ok writes and deletes
  std::multimap<std::uint64_t, OpId> updates_;  // by key and value, including the failed ones
  std::map<std::uint32_t, OpId> op_with_id_;
};

}  // namespace

Watch::ArchivedSources Watch::archived_sources(const History& history, std::span<const OpId> readers) const {
  struct Found {
    RecordedText text;
    bool is_written = false;
  };
  const auto key_and_value = [](const History& of, OpId op, ValueId value) {
    return std::pair(of.key_name(of.key(op)).to_json(), of.value_at(value).to_json());
  };
  std::map<std::pair<std::string, std::string>, Found> wanted;
  for (const OpId reader : readers) wanted[key_and_value(history, reader, found_by(history, reader).value_or(kNull))];
  ArchivedSources sources{.are_all = archive_whole_};
  for (const auto& [text, gone] : archive_) {
    const HistoryOrErrors archived = text.read();
    if (!archived) return {.are_all = false};
    for (const OpId op : all_operations(*archived)) {
      const auto found = gone[index(op)] ? wanted.find(key_and_value(*archived, op, archived->value(op))) : wanted.end();
      if (found == wanted.end()) continue;
      if (archived->kind(op) == Kind::cas) {
        sources.are_all = false;
        continue;
      }
      found->second.text.add_operation(text, index(op));
      found->second.is_written = found->second.is_written || archived->kind(op) != Kind::read;
    }
  }
  for (const auto& [value, found] : wanted) {
    for (std::size_t i = 0; found.is_written && i < found.text.operations(); ++i) sources.text.add_operation(found.text, i);
  }
  return sources;
}

Violation Watch::explained(const History& held, const Model& model, std::size_t line, const Moment& moment) const {
  const SubHistory part = judged_part(text_, held, line + 1, model, moment);
  const auto as_held = [&] { return explanation_of(text_, part, all_operations(part.history), model, settings_.limits); };
  const std::optional<std::size_t> completed = text_.completed_by(line);
  if (!completed || !model.needs_times || held.object() != Object::register_) return as_held();
  const OpId reader = id_at<OpId>(*completed);
  const std::optional<ValueId> found = found_by(held, reader);
  const auto is_source = [&](OpId op) {
    const OpId in_held = part.origin[index(op)];
    return held.key(in_held) == held.key(reader) && written_by(part.history, op) && held.value(in_held) == found;
  };
  const std::vector<OpId> all = all_operations(part.history);
  if (!found || *found == held.initial(held.key(reader)) || std::ranges::any_of(all, is_source)) return as_held();

  const ArchivedSources sources = archived_sources(held, std::array{reader});
  const RecordedText joined = RecordedText::joined(sources.text, text_, moment.lines);
  if (const HistoryOrErrors history = joined.read(); history && sources.text.lines() != 0) {
    std::size_t lines = 0;
    while (lines < joined.lines() && joined.number(lines) <= text_.number(line)) ++lines;
    const SubHistory more = judged_part(joined, *history, lines, model, moment);
    if (verdicts(more.history, moment, std::array{&model}).front().answer == Answer::violated)
      return explanation_of(joined, more, all_operations(more.history), model, settings_.limits);
  }
  return sources.are_all ? as_held() : reworded(as_held(), std::string(kNotTheValue) + kPerhapsDropped);
}

std::function<Violation(const AnomalousOperation&)> Watch::explainer(const SubHistory& part, const Model& model,
                                                                     std::span<const AnomalousOperation> reads,
                                                                     const Moment& moment) const {
  std::vector<OpId> sourceless;
  for (const AnomalousOperation& read : reads) {
    if (lacks_source(part.history, model, read)) sourceless.push_back(read.op);
  }
  std::shared_ptr<const SourceSearch> search;
  if (!sourceless.empty()) {
    const ArchivedSources sources = archived_sources(part.history, sourceless);
    RecordedText joined = RecordedText::joined(sources.text, text_, moment.lines);
    if (HistoryOrErrors history = joined.read()) {
      std::vector<OpId> all = all_operations(*history);
      search = std::make_shared<SourceSearch>(std::move(joined), SubHistory{std::move(history).value(), std::move(all)}, sources.are_all);
    }
  }
  return [this, &part, &model, search](const AnomalousOperation& read) {
    if (!lacks_source(part.history, model, read)) return explanation_of(text_, part, read.counterexample, model, settings_.limits);
    if (search) return search->explain(text_.id_in_recording(index(part.origin[index(read.op)])), model, settings_.limits);
    return reworded(explanation_of(text_, part, std::array{read.op}, model, settings_.limits), kNotTheValue);
  };
}

}  // namespace clio::watch
