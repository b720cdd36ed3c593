// Tested by tests/oracle/future_reads_test.cpp.

#include "checker/engines/late_sources.hpp"

#include <algorithm>
#include <unordered_map>

#include "checker/engines/elements.hpp"
#include "checker/engines/stage.hpp"

namespace clio {
namespace {

bool puts_an_element(Kind kind) { return kind == Kind::add || kind == Kind::append || kind == Kind::enqueue || kind == Kind::push; }

EarlyRead first_early_read_of(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  const Elements elements(history, relations.on_key(key));
  std::vector<OpId> first_put(elements.size(), kNoOp);
  OpId last_put = kNoOp;
  for (const OpId op : relations.on_key(key)) {
    if (!puts_an_element(history.kind(op))) continue;
    OpId& first = first_put[elements.of(op)];
    if (first == kNoOp || history.call(op) < history.call(first)) first = op;
    if (last_put == kNoOp || history.call(op) > history.call(last_put)) last_put = op;
  }
  for (const OpId op : relations.on_key(key)) {
    if (!is_in_the_future(relations, last_put, op)) continue;
    const auto is_early = [&](std::uint32_t element) {
      return element != Elements::kNone && is_in_the_future(relations, first_put[element], op);
    };
    const Kind kind = history.kind(op);
    if (kind == Kind::read) {
      for (const Value& value : shown_by(history, op)) {
        if (is_early(elements.find(value))) return {op, first_put[elements.find(value)]};
      }
    } else if (kind == Kind::dequeue || kind == Kind::pop || (kind == Kind::contains && history.success(op))) {
      if (is_early(elements.of(op))) return {op, first_put[elements.of(op)]};
    }
  }
  return {};
}

/// The updates so far that a read has as its sources.
class LastUpdates {
 public:
  explicit LastUpdates(const History& history) : history_(history), object_(history.object()), latest_(history.key_count(), kNoOp) {}

  void note(OpId update) {
    OpId& latest = latest_[index(history_.key(update))];
    if (object_ == Object::set) of_element_[history_.key(update)][history_.value(update)] = update;
    if (object_ == Object::register_ || latest == kNoOp || history_.call(update) > history_.call(latest)) latest = update;
  }

  [[nodiscard]] bool is_in_future_of(const BaseRelations& relations, OpId read) const {
    if (!is_in_the_future(relations, latest_[index(history_.key(read))], read)) return false;
    if (object_ != Object::set) return true;
    const auto& updates = of_element_.at(history_.key(read));
    return std::ranges::any_of(updates, [&](const auto& entry) {
      const bool is_read = history_.kind(read) == Kind::read || history_.value(read) == entry.first;
      return is_read && is_in_the_future(relations, entry.second, read);
    });
  }

 private:
  const History& history_;
  const Object object_;
  std::vector<OpId> latest_;  // by key: of a register the last update; otherwise the one that was called last
  std::unordered_map<KeyId, std::unordered_map<ValueId, OpId>> of_element_;  // of sets: the last
};

}  // namespace

EarlyRead first_early_read(const BaseRelations& relations) {
  for (std::size_t k = 0; k < relations.history().key_count(); ++k) {
    if (const EarlyRead early = first_early_read_of(relations, id_at<KeyId>(k)); early.read != kNoOp) return early;
  }
  return {};
}

bool order_reads_the_future(const BaseRelations& relations, std::span<const OpId> order) {
  const History& history = relations.history();
  if (!history.timed()) return false;
  const bool transactional = history.transactional();
  LastUpdates last(history);
  for (const OpId first : order) {
    const std::size_t end = index(first) + (transactional ? history.length_of(history.transaction(first)) : 1);
    for (std::size_t i = index(first); i < end; ++i) {
      const OpId op = id_at<OpId>(i);
      const Kind kind = history.kind(op);
      const bool only_reads = kind == Kind::read || kind == Kind::contains;
      if ((only_reads || kind == Kind::cas) && last.is_in_future_of(relations, op)) return true;
      if (!only_reads && (kind != Kind::cas || relations.writes(op))) last.note(op);
    }
  }
  return false;
}

bool sources_read_the_future(const BaseRelations& relations, std::span<const OpId> sources) {
  for (std::size_t i = 0; i < sources.size(); ++i) {
    if (is_in_the_future(relations, sources[i], id_at<OpId>(i))) return true;
  }
  return false;
}

bool may_read_the_future(const BaseRelations& relations, const Model& model, const Finding& finding) {
  const History& history = relations.history();
  if (!history.timed() || model.needs_times || history.object() == Object::mutex) return false;
  if (!reads_have_sources(history.object())) return true;
  if (finding.sources_in_time) return history.object() != Object::register_ && first_early_read(relations).read != kNoOp;
  if (history.object() == Object::register_ && !finding.sources.empty()) return sources_read_the_future(relations, finding.sources);
  const bool is_serial = model.sees == Visibility::arbitrated_before && model.agreed_by == Agreement::everyone;
  return !is_serial || order_reads_the_future(relations, finding.witness);
}

}  // namespace clio
