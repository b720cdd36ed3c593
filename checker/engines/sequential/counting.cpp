// The unambiguous part of a history of queues, stacks or counters: what counting alone refutes, whatever the order.
//
// Tested by tests/checker/sequential/counting_test.cpp.

#include "checker/engines/sequential/counting.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <unordered_map>

namespace clio::sequential {
namespace {

template <class Property>
std::vector<OpId> those_on_key(const BaseRelations& relations, KeyId key, Property property) {
  std::vector<OpId> found;
  std::copy_if(relations.on_key(key).begin(), relations.on_key(key).end(), std::back_inserter(found), property);
  return found;
}

/// The core is everything that was done with the value. An unknown operation may have put a value in, but need not have taken one.
std::optional<std::vector<OpId>> taken_too_often(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  const auto change = [&](OpId op) {
    if (history.kind(op) == Kind::enqueue || history.kind(op) == Kind::push) return 1;
    return relations.optional(op) || history.value(op) == kNull ? 0 : -1;
  };
  std::unordered_map<ValueId, std::int64_t> left;
  for (const OpId op : relations.on_key(key)) left[history.value(op)] += change(op);
  for (const OpId op : relations.on_key(key)) {
    if (left[history.value(op)] >= 0) continue;
    return those_on_key(relations, key, [&](OpId other) { return change(other) != 0 && history.value(other) == history.value(op); });
  }
  return std::nullopt;
}

/// If no addition is negative, a process reads at least what it read before plus what it has added since. The core needs all additions,
/// unless the read shows the initial value. So such a read is preferred.
std::optional<std::vector<OpId>> fallen_counter(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  const auto number = [&](ValueId value) {
    const Value held = history.value_at(value);
    return held.as_int() == nullptr ? 0 : *held.as_int();  // only an initial value can be something else
  };
  const auto adds = [&](OpId op) { return history.kind(op) == Kind::add; };
  const auto lowers = [&](OpId op) { return adds(op) && number(history.value(op)) < 0; };
  if (std::any_of(relations.on_key(key).begin(), relations.on_key(key).end(), lowers)) return std::nullopt;

  struct Known {
    __extension__ __int128 least;
    OpId read = kNoOp;
    OpId addition = kNoOp;  // a positive one
  };
  std::unordered_map<ProcessId, Known> sessions;
  std::vector<OpId> certain = those_on_key(relations, key, [&](OpId op) { return !relations.optional(op); });
  if (!relations.sessions_in_file_order()) {
    std::ranges::stable_sort(certain, [&](OpId a, OpId b) { return relations.position(a) < relations.position(b); });
  }
  std::optional<std::vector<OpId>> core;
  for (const OpId op : certain) {
    Known& known = sessions.try_emplace(history.process(op), Known{.least = number(history.initial(key))}).first->second;
    const std::int64_t value = number(history.value(op));
    if (adds(op)) {
      known.least += value;
      if (value > 0) known.addition = op;
    } else if (history.value(op) == history.initial(key) && known.addition != kNoOp) {
      return std::vector{std::min(known.addition, op), std::max(known.addition, op)};
    } else if (value >= known.least) {
      known.least = value;
      known.read = op;
    } else if (!core) {
      core = those_on_key(relations, key, [&](OpId other) { return adds(other) || other == known.read || other == op; });
    }
  }
  return core;
}

}  // namespace

std::optional<std::vector<OpId>> contradicting_count(const BaseRelations& relations, KeyId key) {
  const Object object = relations.history().object();
  if (object == Object::queue || object == Object::stack) return taken_too_often(relations, key);
  return object == Object::counter ? fallen_counter(relations, key) : std::nullopt;
}

}  // namespace clio::sequential
