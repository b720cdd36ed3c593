// Read-your-writes and monotonic-reads of counters whose adds have one sign (docs/semantics.md, "Session guarantees of counters").
//
// A read does not say which adds it saw. But if all adds lead the same way, seeing more adds means being further from the initial value.
// So each guarantee is a bound on that distance, and one pass over each session checks it.
//
// Tested by tests/checker/evidence/counter_bounds_test.cpp and tests/oracle/agreement_test.cpp.

#include "checker/engines/counter_bounds.hpp"

#include <algorithm>
#include <unordered_map>

namespace clio {
namespace {

class CounterBounds {
 public:
  CounterBounds(const BaseRelations& relations, const Model& model)
      : relations_(relations), history_(relations.history()), model_(model), total_(history_.key_count()) {
    for (std::size_t k = 0; k < total_.size(); ++k) {
      for (const OpId op : relations.on_key(id_at<KeyId>(k))) total_[k] += adds(op) ? number(history_.value(op)) : 0;
    }
  }

  [[nodiscard]] std::optional<WrongCount> in_session(ProcessId process) const {
    std::unordered_map<KeyId, OfKey> keys;
    for (const OpId op : relations_.session(process)) keys[history_.key(op)].later_adds += adds(op) ? distance(op) : 0;
    for (const OpId op : relations_.session(process)) {
      OfKey& key = keys[history_.key(op)];
      const Distance here = distance(op);
      if (adds(op)) {
        key.later_adds -= here;
        if (!relations_.optional(op)) key.own_adds += here;
        continue;
      }
      if (here < 0) return wrong(WrongCount::Why::before_initial, op, {});
      if (here > sign(op) * total_[index(history_.key(op))] - key.later_adds) {
        return wrong(WrongCount::Why::beyond_adds, op, adds_where(op, [&](OpId add) { return !relations_.session_ordered(op, add); }));
      }
      if (model_ == kReadYourWrites && here < key.own_adds) return wrong(WrongCount::Why::own_adds, op, fewest_own_adds(op));
      if (model_ == kMonotonicReads && key.last_read != kNoOp && here < distance(key.last_read)) {
        return wrong(WrongCount::Why::went_back, op, {key.last_read});
      }
      key.last_read = op;
    }
    return std::nullopt;
  }

 private:
  __extension__ using Distance = __int128;
  struct OfKey {
    Distance own_adds = 0, later_adds = 0;
    OpId last_read = kNoOp;
  };

  [[nodiscard]] bool adds(OpId op) const { return history_.kind(op) == Kind::add; }
  [[nodiscard]] Distance number(ValueId value) const {
    const Value held = history_.value_at(value);
    return held.as_int() == nullptr ? 0 : *held.as_int();  // only an initial value can be something else
  }
  [[nodiscard]] int sign(OpId op) const { return total_[index(history_.key(op))] < 0 ? -1 : 1; }
  /// How far an add moves the counter, or how far a read says that it has moved.
  [[nodiscard]] Distance distance(OpId op) const {
    return sign(op) * (number(history_.value(op)) - (adds(op) ? 0 : number(history_.initial(history_.key(op)))));
  }
  [[nodiscard]] WrongCount wrong(WrongCount::Why why, OpId read, std::vector<OpId> others) const {
    std::ranges::sort(others);
    return {.why = why, .read = read, .falls = sign(read) < 0, .others = std::move(others)};
  }

  template <class Property>
  [[nodiscard]] std::vector<OpId> adds_where(OpId read, Property property) const {
    std::vector<OpId> found;
    for (const OpId op : relations_.on_key(history_.key(read))) {
      if (adds(op) && distance(op) != 0 && property(op)) found.push_back(op);
    }
    return found;
  }

  /// The largest earlier adds of the read's session, until they exceed the read.
  [[nodiscard]] std::vector<OpId> fewest_own_adds(OpId read) const {
    std::vector<OpId> own = adds_where(read, [&](OpId add) { return relations_.session_ordered(add, read); });
    std::ranges::stable_sort(own, [&](OpId a, OpId b) { return distance(a) > distance(b); });
    std::size_t count = 0;
    for (Distance sum = 0; sum <= distance(read); ++count) sum += distance(own[count]);
    own.resize(count);
    return own;
  }

  const BaseRelations& relations_;
  const History& history_;
  const Model& model_;
  std::vector<Distance> total_;  // by key: the sum of all adds, with its sign
};

}  // namespace

std::vector<int> signs_of_deltas(const History& history) {
  std::vector<bool> positive(history.key_count()), negative(history.key_count());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::add || history.status(op) == Status::fail) continue;
    const std::int64_t delta = *history.value_at(history.value(op)).as_int();
    if (delta != 0) (delta > 0 ? positive : negative)[index(history.key(op))] = true;
  }
  std::vector<int> signs(history.key_count());
  for (std::size_t k = 0; k < signs.size(); ++k) signs[k] = !negative[k] ? 1 : positive[k] ? 0 : -1;
  return signs;
}

std::optional<WrongCount> wrong_count(const BaseRelations& relations, const Model& model) {
  const CounterBounds bounds(relations, model);
  for (std::size_t p = 0; p < relations.session_count(); ++p) {
    if (std::optional<WrongCount> wrong = bounds.in_session(id_at<ProcessId>(p))) return wrong;
  }
  return std::nullopt;
}

Finding decide_by_bounds(const BaseRelations& relations, const Model& model) {
  constexpr const char* kEngine = "bounds of a counter";
  const std::optional<WrongCount> wrong = wrong_count(relations, model);
  if (!wrong) return Finding::satisfied(kEngine);
  const History& history = relations.history();
  std::vector<OpId> core;
  for (const OpId op : relations.on_key(history.key(wrong->read))) {
    const bool named = op == wrong->read || std::binary_search(wrong->others.begin(), wrong->others.end(), op);
    if (named || history.kind(op) == Kind::add) core.push_back(op);
  }
  return Finding::violated(kEngine, std::move(core));
}

}  // namespace clio
