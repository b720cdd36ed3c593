// One order of transactions by the objects' sequential specification, whatever the objects are.
//
// A state is how far each session has come, the state of every key's object, and the unknown transactions taken. A transaction may come if
// the specification gives the recorded results of its operations, one after the other; where real time counts, also only if everybody who
// ended before it was called has come. What only observes is taken as soon as it may come: nothing else notices, so in any explanation it
// can be moved to the front. So can an acquire that its process's release follows at once: nobody else does anything to the lock in
// between. An unknown transaction is tried only where it changes something. Of unknown ones that are alike only the first is tried. Sound
// since every step is the specification's; complete since only states seen before are skipped.
//
// Tested by tests/checker/sequential/search_test.cpp and object_agreement_test.cpp, and tests/checker/transactional/object_orders_test.cpp.
#include "checker/engines/specification_search.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

namespace clio {

SpecificationSearch::SpecificationSearch(const BaseRelations& relations, std::span<const KeyId> keys, OrderRules rules, Budget& budget)
    : relations_(&relations),
      budget_(&budget),
      keys_(keys.begin(), keys.end()),
      timed_(rules.real_time),
      deadlines_(rules.deadlines),
      seen_(budget),
      reservation_(budget) {
  for (const KeyId key : keys_) {
    spaces_.push_back(ObjectSpace::of(relations, key, nullptr, &budget));
    states_.push_back(spaces_.back()->initial());
  }
  OrderUnits all(relations, keys, rules.sessions);
  operations_ = std::move(all.operations);
  key_of_ = std::move(all.key_of);
  units_ = std::move(all.units);
  sessions_ = std::move(all.sessions);
  for (const OrderUnits::Optional& optional : all.optionals) optionals_.push_back({optional});
  left_ = units_.size();
  find_alike();
  const History& h = relations.history();
  if (rules.real_time && rules.sessions && (h.object() == Object::queue || h.object() == Object::stack) && !h.transactional())
    find_takers();
}

void SpecificationSearch::find_takers() {
  const History& h = relations_->history();
  std::map<std::uint64_t, std::array<std::vector<OpId>, 2>> by_value;  // the puts, and the ok takers
  for (const OpId op : operations()) {
    const bool puts = h.kind(op) == Kind::enqueue || h.kind(op) == Kind::push;
    if (puts || h.status(op) == Status::ok) by_value[packed(h.key(op), h.value(op))][puts ? 0 : 1].push_back(op);
  }
  taker_.assign(h.size(), kNoOp);
  for (const auto& [value, of] : by_value) {
    if (of[0].size() == 1 && of[1].size() == 1) taker_[index(of[0].front())] = of[1].front();
  }
}

/// Whether the put, if it came now, would make its value and one of the last few leave in an order that is known to be wrong. Without this
/// the search finds that out only when they leave, and tries all orders of the puts in between.
bool SpecificationSearch::leaves_out_of_turn(OpId put) const {
  constexpr std::size_t kLookedBack = 64;
  if (taker_.empty() || taker_[index(put)] == kNoOp) return false;
  const History& h = relations_->history();
  const auto precedes = [&](OpId a, OpId b) { return relations_->session_ordered(a, b) || relations_->before_in_real_time(a, b); };
  const std::span<const OpId> last = std::span(order_).last(std::min(order_.size(), kLookedBack));
  return std::ranges::any_of(last, [&](OpId other) {
    const OpId mine = taker_[index(put)], theirs = taker_[index(other)];
    if (theirs == kNoOp || h.key(other) != h.key(put)) return false;
    return h.object() == Object::queue ? precedes(mine, theirs)
                                       : precedes(theirs, mine) && std::count(last.begin(), last.end(), theirs) == 0;
  });
}

void SpecificationSearch::find_alike() {
  const History& h = relations_->history();
  std::map<std::vector<std::uint64_t>, std::uint32_t> last;
  for (std::uint32_t i = 0; i < optionals_.size(); ++i) {
    std::vector<std::uint64_t> does;
    if (h.object() == Object::mutex || h.object() == Object::user) does.push_back(index(h.process(operations_[optionals_[i].unit.begin])));
    for (std::uint32_t at = optionals_[i].unit.begin; at < optionals_[i].unit.end; ++at) {
      const OpId op = operations_[at];
      does.insert(does.end(),
                  {static_cast<std::uint64_t>(h.kind(op)), packed(h.key(op), h.value(op)), static_cast<std::uint64_t>(h.expected(op))});
    }
    const auto [entry, is_new] = last.try_emplace(std::move(does), i);
    if (!is_new) optionals_[i].alike = std::exchange(entry->second, i);
  }
}

std::vector<OpId> SpecificationSearch::order() const {
  const History& h = relations_->history();
  std::vector<OpId> order;
  order.reserve(order_.size());
  for (const OpId op : order_) order.push_back(h.first_of(h.transaction(op)));
  return order;
}

bool SpecificationSearch::in_time(const Unit& unit) const {
  if (!timed_) return true;
  const Time call = relations_->history().call(operations_[unit.begin]);
  return std::ranges::all_of(sessions_, [&](const Session& session) {
    return session.next == session.end || relations_->settled(operations_[units_[session.next].begin]) >= call;
  });
}

bool SpecificationSearch::take(std::uint32_t who) {
  const Unit what = unit(who);
  if (!in_time(what) || leaves_out_of_turn(operations_[what.begin])) return false;
  const std::size_t undo = undo_.size();
  bool changed = false;
  for (std::uint32_t at = what.begin; at < what.end; ++at) {
    const std::uint32_t key = key_of_[at];
    const std::optional<StateId> next = spaces_[key]->step(states_[key], operations_[at]);
    if (!next) {
      restore(undo);
      return false;
    }
    if (*next == states_[key]) continue;
    changed = true;
    undo_.emplace_back(key, states_[key]);
    states_[key] = *next;
  }
  if (who < sessions_.size()) {
    ++sessions_[who].next;
    --left_;
  } else if (changed) {
    optionals_[who - sessions_.size()].used = true;
  } else {
    return false;
  }
  path_.push_back({who, undo});
  order_.push_back(operations_[what.begin]);
  return true;
}

void SpecificationSearch::restore(std::size_t undo) {
  for (; undo_.size() > undo; undo_.pop_back()) states_[undo_.back().first] = undo_.back().second;
}

void SpecificationSearch::undo_to(std::size_t length) {
  for (; path_.size() > length; path_.pop_back(), order_.pop_back()) {
    const Step& step = path_.back();
    restore(step.undo);
    if (step.who < sessions_.size()) {
      --sessions_[step.who].next;
      ++left_;
    } else {
      optionals_[step.who - sessions_.size()].used = false;
    }
  }
}

void SpecificationSearch::settle() {
  for (bool moved = true; moved;) {
    moved = false;
    for (std::uint32_t s = 0; s < sessions_.size(); ++s) {
      while (sessions_[s].next != sessions_[s].end && (units_[sessions_[s].next].observes ? take(s) : take_without_effect(s))) moved = true;
    }
  }
}

/// Takes what may as well come now: a put that changes nothing, or an acquire with its release.
bool SpecificationSearch::take_without_effect(std::uint32_t session) {
  const History& h = relations_->history();
  const Unit& next = units_[sessions_[session].next];
  if (next.end - next.begin != 1) return false;
  const Kind kind = h.kind(operations_[next.begin]);
  if (kind != Kind::enqueue && kind != Kind::push && kind != Kind::acquire) return false;
  if (kind == Kind::acquire) {
    const Unit* release = sessions_[session].next + 1 == sessions_[session].end ? nullptr : &next + 1;
    const bool pair = release != nullptr && release->end - release->begin == 1 && h.kind(operations_[release->begin]) == Kind::release &&
                      key_of_[release->begin] == key_of_[next.begin];
    if (!pair) return false;
  }
  const std::size_t before = undo_.size();
  if (!take(session)) return false;
  if (kind == Kind::acquire ? take(session) : undo_.size() == before) return true;
  undo_to(length() - 1);
  return false;
}

bool SpecificationSearch::known() {
  if (until_account_-- == 0) {
    until_account_ = 1023;
    std::size_t bytes = backtracking_.bytes() + undo_.capacity() * sizeof(undo_[0]) + path_.capacity() * (sizeof(Step) + sizeof(OpId));
    for (const std::unique_ptr<ObjectSpace>& space : spaces_) bytes += space->unreserved_bytes();
    reservation_.set(bytes);
  }
  state_.clear();
  for (const Session& session : sessions_) append_number(state_, session.end - session.next);
  for (const StateId state : states_) append_number(state_, static_cast<std::uint64_t>(state));
  for (std::size_t i = 0; i < optionals_.size(); i += 7) {
    unsigned bits = 0;
    for (std::size_t j = i; j < std::min(i + 7, optionals_.size()); ++j) bits |= optionals_[j].used ? 1u << (j - i) : 0u;
    append_number(state_, bits);
  }
  state_.push_back(0);  // never empty
  return !seen_.insert(state_);
}

/// Whether it could come now and is the first such one among those that are alike. One that could come stays so and precedes nothing, so
/// any of them will do. One that has to wait, for its session or for real time, cannot stand in for the others.
bool SpecificationSearch::worth_trying(const Optional& optional) const {
  const auto open = [&](const Optional& o) { return !o.used && sessions_[o.session].next >= o.after && in_time(o.unit); };
  if (!open(optional)) return false;
  for (std::uint32_t other = optional.alike; other != kNone; other = optionals_[other].alike) {
    if (open(optionals_[other])) return false;
  }
  return true;
}

void SpecificationSearch::list_moves(std::vector<std::uint32_t>& moves) {
  const History& h = relations_->history();
  const auto begin = static_cast<std::ptrdiff_t>(moves.size());
  for (std::uint32_t s = 0; s < sessions_.size(); ++s) {
    if (sessions_[s].next != sessions_[s].end) moves.push_back(s);
  }
  std::sort(moves.begin() + begin, moves.end(), [&](std::uint32_t a, std::uint32_t b) {
    const OpId x = first(a), y = first(b);
    if (!deadlines_.empty() && deadlines_[index(x)] != deadlines_[index(y)]) return deadlines_[index(x)] < deadlines_[index(y)];
    return h.timed() && h.call(x) != h.call(y) ? h.call(x) < h.call(y) : x < y;
  });
  for (std::uint32_t i = 0; i < optionals_.size(); ++i) {
    if (worth_trying(optionals_[i])) moves.push_back(static_cast<std::uint32_t>(sessions_.size()) + i);
  }
}

Finding decide_by_specification(const BaseRelations& relations, std::span<const KeyId> keys, OrderRules rules, Budget& budget,
                                std::uint64_t states_max) {
  constexpr const char* kEngine = "search by specification";
  constexpr std::uint64_t kStatesForOneKey = 100'000, kStatesForKeys = 1'000'000;
  budget.phase("searching by specification");
  SpecificationSearch search(relations, keys, rules, budget);
  switch (search.run(states_max)) {
    case Search::found: return Finding::satisfied(kEngine, search.order());
    case Search::paused: return Finding::unknown(kEngine, {});
    case Search::spent: return Finding::unknown(kEngine, budget.reason());
    case Search::exhausted: break;
  }
  // An order of all, restricted to what is done to one key, is one of that.
  std::vector<OpId> core = search.operations();
  if (states_max != kNoStatesMax || keys.size() < 2) return Finding::violated(kEngine, std::move(core));
  const std::uint64_t states = std::min(kStatesForOneKey, kStatesForKeys / keys.size());
  for (std::size_t k = 0; k < keys.size() && !budget.spent(); ++k) {
    SpecificationSearch alone(relations, keys.subspan(k, 1), rules, budget);
    if (alone.run(states) == Search::exhausted && alone.operations().size() < core.size()) core = alone.operations();
  }
  return Finding::violated(kEngine, std::move(core));
}

}  // namespace clio
