// Some unknown transactions need never be tried: an enqueue, push or append whose value no answer shows. If it took effect, then at the far
// end, or an unknown dequeue or pop took it away again, and both can be left out. That fails if the dequeue or pop is part of a longer
// transaction, whose other operations may be needed. Tested by tests/checker/sequential/object_agreement_test.cpp and
// tests/oracle/long_runs_test.cpp.
#include "checker/engines/order_units.hpp"

#include <algorithm>
#include <unordered_set>

#include "checker/objects/object_state.hpp"

namespace clio {
namespace {

/// The values that answers show, for objects where an unknown operation matters only by its value; nothing for the others.
class ShownValues {
 public:
  ShownValues(const BaseRelations& relations, std::span<const KeyId> keys) : history_(relations.history()) {
    const Object object = history_.object();
    applies_ = object == Object::queue || object == Object::stack || object == Object::list;
    if (!applies_) return;
    for (const KeyId key : keys) {
      for (const OpId op : relations.on_key(key)) {
        const bool takes = history_.kind(op) == Kind::dequeue || history_.kind(op) == Kind::pop;
        if (takes && relations.optional(op) && history_.length_of(history_.transaction(op)) > 1) applies_ = false;
        if (relations.optional(op)) continue;
        if (takes) add(key, history_.value(op));
        if (history_.kind(op) != Kind::read) continue;
        const Value list = history_.value_at(history_.value(op));
        if (list.as_array() == nullptr) continue;
        for (const Value& item : *list.as_array()) {
          ValueId id{};
          if (history_.values().find(item, id)) add(key, id);
        }
      }
    }
  }
  /// Whether nobody can tell that the operation took effect.
  [[nodiscard]] bool hide(OpId op) const {
    const Kind kind = history_.kind(op);
    const bool adds = kind == Kind::enqueue || kind == Kind::push || kind == Kind::append;
    return applies_ && adds && !shown_.contains(packed(history_.key(op), history_.value(op)));
  }

 private:
  void add(KeyId key, ValueId value) { shown_.insert(packed(key, value)); }

  const History& history_;
  bool applies_ = false;
  std::unordered_set<std::uint64_t> shown_;
};

}  // namespace

std::vector<OpId> participants_on(const BaseRelations& relations, std::span<const KeyId> keys) {
  std::vector<OpId> all;
  for (const KeyId key : keys) all.insert(all.end(), relations.on_key(key).begin(), relations.on_key(key).end());
  std::ranges::sort(all);
  return all;
}

OrderUnits::OrderUnits(const BaseRelations& relations, std::span<const KeyId> keys, bool session_order)
    : operations(participants_on(relations, keys)) {
  const History& h = relations.history();
  std::ranges::sort(operations, [&](OpId a, OpId b) {
    return h.process(a) != h.process(b) ? h.process(a) < h.process(b) : relations.position(a) < relations.position(b);
  });
  const ShownValues shown(relations, keys);
  const auto begin_session = [&] {
    sessions.push_back({static_cast<std::uint32_t>(units.size()), static_cast<std::uint32_t>(units.size())});
  };
  for (std::uint32_t i = 0; i < operations.size();) {
    const OpId first = operations[i];
    if (i == 0 || h.process(first) != h.process(operations[i - 1])) begin_session();
    Unit unit{i, 0, true};
    bool hidden = true;
    for (; i < operations.size() && h.transaction(operations[i]) == h.transaction(first); ++i) {
      const OpId op = operations[i];
      key_of.push_back(static_cast<std::uint32_t>(std::ranges::lower_bound(keys, h.key(op)) - keys.begin()));
      const bool observes = ObjectSpace::only_observes(h, op);
      unit.observes = unit.observes && observes;
      hidden = hidden && (observes || shown.hide(op));
    }
    unit.end = i;
    if (relations.optional(first)) {
      if (!hidden)
        optionals.push_back(
            {unit, static_cast<std::uint32_t>(sessions.size() - 1), session_order ? sessions.back().end : sessions.back().next});
      continue;
    }
    if (!session_order && sessions.back().next != sessions.back().end) begin_session();
    units.push_back(unit);
    ++sessions.back().end;
  }
}

}  // namespace clio
