// Stacks whose values repeat, or whose pops are unknown: a search that looks at each level of the stack by itself.
//
// A stack is a pushdown system: what happens above a value until it is popped does not depend on what lies below it. So that is searched
// once, from the moment after the push to all moments after the pop, and whoever comes to the same push at the same moment is told them
// (summaries: Reps, Horwitz and Sagiv 1995). A moment is a layer of the timeline with the open operations that have taken effect; as in
// object_search.cpp, operations take effect only when one of them is about to settle. A level is a value with the moment of its push, and
// the search goes through pairs of a level and a moment within it.
//
// Choices that are none. Let L be a sequence by which what is left can take effect: a shortest one, and of these one that pushes latest.
//
// (a) A pop that finds nothing takes effect as soon as the stack is empty. Nobody notices.
//
// (b) Of the pushes of a value, and of its pops, the one that settles first takes effect first; of unknown ones, the one called first.
//     They could change places.
//
// (c) What is pushed while x is about to settle is popped by then only if x is its pop: else the push, the pop and all between can wait.
//     So if x is a pop, nothing is pushed before it but a value for it.
//
// (d) An unknown push is followed at once by a certain pop of its value, so it never lies in the stack: nothing in between reaches down to
// it.
//     Were it never popped, or by an unknown pop, neither need have happened. By (c) both wait until that pop is about to settle.
//
// (e) An unknown pop is followed at once by another pop. If a push is next that is popped again, move the unknown pop behind that; if one
//     that stays, it buries the value as well as if it had been popped. An unknown pop takes no value that certain pops need every push of.
//
// (f) Let p be the open pop of the topmost value that settles first. If it is about to, it pops now: had it another one pushed to take,
// that
//     could lie here instead, and come later. Otherwise it pops now too, unless a certain push of the value is open, or before p settles
//     another push of it is called, or another pop of it that settles before p. For then what p takes in L lies in the stack now, or comes
//     from an unknown push that is open now. Whoever takes the topmost value in L settles no earlier than p, so the two can exchange what
//     they take; if nobody does, p can.
//
// (g) A value is not pushed onto one that must be popped before it can be.
//
// Nor is a moment looked at where one of the same level is known that differs only in fewer unknown operations that have taken effect.
//
// The search goes on from the latest moment, but takes one for earlier the more operations it has used before their time, and the more
// others were reached at its layer. Depth first would try everything near the end, although what is wrong often lies deep in the stack.
//
// So a search that finds nothing has seen enough, and what it finds is a linearization: order_of() replays it.
//
// Cost: with k operations open at once at most n 2^k moments, and each of them in as many levels as it is reached in, whatever the depth of
// the stack; about n where no guess is wrong. Memory: all of them.
// Tested by tests/checker/linearizable/containers_test.cpp and agreement_test.cpp.

#include <algorithm>
#include <bit>
#include <string>
#include <unordered_map>

#include "checker/engines/linearizable/containers.hpp"
#include "checker/engines/linearizable/explore.hpp"
#include "checker/engines/linearizable/mask.hpp"
#include "checker/engines/linearizable/register_problem.hpp"
#include "checker/engines/linearizable/time_order.hpp"
#include "checker/objects/intern_table.hpp"

namespace clio::linearizable {
namespace {

constexpr std::uint32_t kNoItem = 0xffffffffu;

/// What it does to the stack. Spare pushes and any_pops are the unknown ones.
enum class StackRole : std::uint8_t { push, spare_push, pop, any_pop, pop_nothing };

/// An operation in the terms of this search.
struct StackItem {
  StackRole role = StackRole::push;
  std::uint32_t value = 0;
  Time call = 0, settled = kNever;
  std::uint32_t rank = 0;       ///< in order of leaving; behind them those that never leave, in order of call
  std::uint32_t free_from = 0;  ///< pop: once so many items have come, (f) asks for nothing more of those still to come
};

struct StackValue {
  std::int64_t spare = 0;        ///< how many more pushes there are than certain pops
  Time out_from = kNever;        ///< no pop can take it before
  Time out_by = kBeforeAllTime;  ///< it can be popped by then at the latest; kNever if it may stay
};

struct StackProblem {
  std::vector<StackItem> items;
  std::vector<StackValue> values;  ///< 0 stands for all that no certain pop took
  Timeline times{std::vector<Stay>{}};
};

/// Ranks, and what may come between an open pop and its settling.
void look_ahead(StackProblem& stack) {
  struct OfValue {
    std::vector<std::uint32_t> pushes;  // their places in by_call
    std::uint32_t called = 0, latest = 0;
  };
  const std::vector<std::uint32_t>& by_call = stack.times.by_call;
  std::vector<OfValue> values(stack.values.size());
  std::vector<std::uint32_t> place(stack.items.size());
  for (std::uint32_t p = 0; p < by_call.size(); ++p) {
    StackItem& item = stack.items[by_call[p]];
    place[by_call[p]] = p;
    item.rank = stack.times.layers() + p;
    if (item.role == StackRole::push || item.role == StackRole::spare_push) values[item.value].pushes.push_back(p);
  }
  for (std::uint32_t layer = 0; layer < stack.times.layers(); ++layer) {
    const std::uint32_t i = stack.times.leaving[layer];
    StackItem& item = stack.items[i];
    item.rank = layer;
    if (item.role != StackRole::pop) continue;
    auto& [pushes, called, latest] = values[item.value];
    latest = std::max(latest, place[i] + 1);
    while (called < pushes.size() && stack.items[by_call[pushes[called]]].call <= item.settled)
      latest = std::max(latest, pushes[called++] + 1);
    item.free_from = latest;
  }
}

StackProblem stack_problem(const ObjectProblem& problem) {
  const History& history = problem.relations->history();
  StackProblem stack;
  stack.values.resize(1);
  std::unordered_map<ValueId, std::uint32_t> numbers;
  for (const ObjectProblem::Item& item : problem.items) {
    if (history.kind(item.op) != Kind::pop || item.optional || item.observes) continue;
    const auto [number, added] = numbers.try_emplace(history.value(item.op), static_cast<std::uint32_t>(stack.values.size()));
    if (added) stack.values.emplace_back();
    StackValue& value = stack.values[number->second];
    --value.spare;
    value.out_from = std::min(value.out_from, item.call);
    value.out_by = std::max(value.out_by, item.settled);
  }
  std::vector<Stay> stays;
  Time any_pop = kNever;  // the first call
  for (const ObjectProblem::Item& item : problem.items) {
    StackItem mine{.role = StackRole::pop_nothing, .call = item.call, .settled = item.settled};
    Time leaves = item.settled;
    if (const auto number = numbers.find(history.value(item.op)); number != numbers.end()) mine.value = number->second;
    if (history.kind(item.op) == Kind::push) {
      mine.role = item.optional ? StackRole::spare_push : StackRole::push;
      ++stack.values[mine.value].spare;
      if (item.optional) leaves = std::max(item.call, stack.values[mine.value].out_by + 1);  // of no use any more
    } else if (item.optional) {
      mine.role = StackRole::any_pop;
      mine.value = 0;
      any_pop = std::min(any_pop, item.call);
    } else if (!item.observes) {
      mine.role = StackRole::pop;
    }
    stack.items.push_back(mine);
    stays.push_back({item.call, leaves});
  }
  for (StackValue& value : stack.values) {
    if (value.spare <= 0) continue;
    value.out_from = std::min(value.out_from, any_pop);
    value.out_by = kNever;
  }
  stack.times = Timeline(stays);
  look_ahead(stack);
  return stack;
}

template <std::size_t kWords>
class LifoSearch {
 public:
  LifoSearch(const StackProblem& stack, Budget& budget)
      : items_(stack.items),
        values_(stack.values),
        times_(stack.times),
        budget_(budget),
        reservation_(budget),
        item_at_(times_.slots),
        first_(4 * values_.size(), kNoItem),
        visits_(times_.layers() + 1) {}

  SearchResult run() {
    levels_.find_or_add({});
    ends_.push_back({});
    add({}, {});
    while (!work_.empty()) {
      if (budget_.spent()) return {};
      std::pop_heap(work_.begin(), work_.end());
      const std::uint32_t node = work_.back().node;
      const Reached from = reached_[node];
      last_layer_ = std::max(last_layer_, from.layer);
      if (from.layer == times_.layers()) return {.outcome = Search::found, .choices = choices()};
      work_.pop_back();
      move_to(from.layer);
      go_on(node, from);
      if ((++turns_ & 1023u) == 0) account();
    }
    return {.outcome = Search::exhausted, .choices = {}, .last_layer = last_layer_};
  }

 private:
  using Slots = Mask<kWords>;

  struct Reached {
    Slots used;     ///< open, and has taken effect
    Slots unknown;  ///< the same of unknown operations
    std::uint32_t layer = 0;
    std::uint32_t level = 0;
    bool falling = false;  ///< an unknown pop came last
    [[nodiscard]] std::uint64_t hash() const { return used.hash(std::uint64_t{level} << 32 | layer); }
    /// Whether whatever follows `other` may follow this as well.
    [[nodiscard]] bool dominates(const Reached& other) const {
      return level == other.level && layer == other.layer && used == other.used && unknown.within(other.unknown) &&
             (!falling || other.falling);
    }
  };
  /// How it was reached first: from `before` by a push, then, if there is a pop, through `within`, where there is something between.
  struct Origin {
    std::uint32_t before = kNoItem, push = kNoItem, within = kNoItem, pop = kNoItem;
  };
  struct Level {
    Slots used, unknown;
    std::uint32_t layer = 0;
    std::uint32_t value = kNoItem;
    friend bool operator==(const Level&, const Level&) = default;
    [[nodiscard]] std::uint64_t hash() const { return unknown.hash(used.hash(std::uint64_t{value} << 32 | layer)); }
  };
  /// How a level is entered and left: the last of its callers and of its exits, each of which names the one before.
  struct Ends {
    std::uint32_t callers = kNoItem, exits = kNoItem;
  };
  struct Caller {
    std::uint32_t node, push, next;
  };
  struct Exit {
    Reached to;
    std::uint32_t node, pop, next;
  };

  struct Work {
    std::int64_t promise;
    std::uint32_t node;
    friend auto operator<=>(const Work&, const Work&) = default;
  };

  /// Those that led to the last of work_. Backwards, so that what happened above a value comes between its pop and its push.
  [[nodiscard]] std::vector<Chosen> choices() const {
    std::vector<Chosen> choices;
    std::vector<std::uint32_t> returned;  // nodes whose push is still to come
    std::uint32_t node = work_.back().node;
    for (;;) {
      const Origin& origin = origins_[node];
      if (origin.pop != kNoItem) {
        const std::uint32_t before = origin.within != kNoItem ? origin.within : origin.before;
        choices.push_back({origin.pop, reached_[before].layer});
        returned.push_back(node);
        if (origin.within != kNoItem) {
          node = origin.within;
          continue;
        }
      }
      // At the beginning of a level: the push that led there.
      const Origin* push = &origins_[node];
      if (!returned.empty()) {
        push = &origins_[returned.back()];
        returned.pop_back();
      }
      if (push->push == kNoItem) break;
      choices.push_back({push->push, reached_[push->before].layer});
      node = push->before;
    }
    std::ranges::reverse(choices);
    return choices;
  }

  void move_to(std::uint32_t layer) {
    const auto mark = [&](std::uint32_t i, bool open) {
      const std::uint32_t slot = times_.slot[i];
      item_at_[slot] = i;
      Slots& mine = items_[i].role == StackRole::pop_nothing ? nothing_ : changing_;
      open ? mine.insert(slot) : mine.erase(slot);
    };
    while (layer_ < layer || arrived_ < times_.arrived[layer_]) {
      if (arrived_ == times_.arrived[layer_]) mark(times_.leaving[layer_++], false);
      for (; arrived_ < times_.arrived[layer_]; ++arrived_) mark(times_.by_call[arrived_], true);
    }
    while (layer_ > layer) {
      --layer_;
      while (arrived_ > times_.arrived[layer_]) mark(times_.by_call[--arrived_], false);
      mark(times_.leaving[layer_], true);
    }
  }

  /// To be gone on from, if it is new: after all layers that it passes without a choice, and (a).
  void add(Reached to, const Origin& origin) {
    if (to.level == 0 && to.falling) {
      move_to(to.layer);
      if (nothing_.within(to.used)) return;
      to.falling = false;
    }
    for (; to.layer < times_.layers(); ++to.layer) {
      if (to.level == 0) {
        move_to(to.layer);
        to.used = to.used.either(nothing_);
      }
      const std::uint32_t i = times_.leaving[to.layer], slot = times_.slot[i];
      if (!to.used.has(slot) && items_[i].role != StackRole::spare_push) break;
      to.used.erase(slot);
      to.unknown.erase(slot);
    }
    const std::uint32_t node =
        reached_.find_or_add(to, [](const Reached& known, const Reached& wanted) { return known.dominates(wanted); });
    if (node < origins_.size()) return;
    origins_.push_back(origin);
    constexpr std::int64_t kEarly = 16, kUnknown = 64, kCrowded = 32;  // layers
    const auto early = static_cast<std::int64_t>(to.used.size()), unknown = static_cast<std::int64_t>(to.unknown.size());
    const auto crowded = static_cast<std::int64_t>(std::bit_width(++visits_[to.layer]));
    work_.push_back({to.layer - kEarly * early - kUnknown * unknown - kCrowded * crowded, node});
    std::push_heap(work_.begin(), work_.end());
  }

  /// Everything that may come next, the likely last.
  void go_on(std::uint32_t node, const Reached& from) {
    const std::uint32_t top = levels_[from.level].value, leaving = times_.leaving[from.layer];
    const bool fresh = top != kNoItem && levels_[from.level].layer == from.layer;  // (c): only `leaving` pops it now
    find_first(from);
    const std::uint32_t p = top == kNoItem ? kNoItem : first(top, StackRole::pop);
    if (p != kNoItem && (p == leaving || (items_[p].free_from <= arrived_ && first(top, StackRole::push) == kNoItem))) {  // (f)
      if (p == leaving || !fresh) pop(node, from, p);
    } else {
      std::sort(open_.begin(), open_.end(), [&](std::uint32_t a, std::uint32_t b) { return items_[a].rank > items_[b].rank; });
      for (const std::uint32_t i : open_) {
        const StackItem& item = items_[i];
        const bool wanted = items_[leaving].role == StackRole::pop && items_[leaving].value == item.value;
        if (item.role == StackRole::pop ? item.value == top : item.role == StackRole::any_pop && top != kNoItem && values_[top].spare > 0) {
          if (!fresh) pop(node, from, i);
        } else if (from.falling) {
          continue;  // (e)
        } else if (item.role == StackRole::push && (wanted || items_[leaving].role != StackRole::pop)) {
          if (top == kNoItem || values_[item.value].out_from <= values_[top].out_by) push(node, from, i);  // (g)
        } else if (item.role == StackRole::spare_push && wanted) {                                         // (d)
          Reached to = from;
          to.unknown.insert(times_.slot[i]);
          to.used.insert(times_.slot[leaving]);
          add(to, {node, i, kNoItem, leaving});
        }
      }
    }
    for (const std::uint32_t i : open_) first(items_[i].value, items_[i].role) = kNoItem;
    open_.clear();
  }

  void push(std::uint32_t node, const Reached& from, std::uint32_t i) {
    Reached to = from;
    to.used.insert(times_.slot[i]);
    to.level = levels_.find_or_add({to.used, to.unknown, to.layer, items_[i].value});
    const bool fresh = to.level == ends_.size();
    if (fresh) ends_.push_back({});
    callers_.push_back({node, i, ends_[to.level].callers});
    ends_[to.level].callers = static_cast<std::uint32_t>(callers_.size() - 1);
    if (fresh) add(to, {node, i, kNoItem, kNoItem});
    for (std::uint32_t e = ends_[to.level].exits; e != kNoItem; e = exits_[e].next) come_back(callers_.back(), exits_[e]);
  }
  void pop(std::uint32_t node, const Reached& from, std::uint32_t i) {
    Reached to = from;
    to.falling = items_[i].role == StackRole::any_pop;
    (to.falling ? to.unknown : to.used).insert(times_.slot[i]);
    exits_.push_back({to, node, i, ends_[from.level].exits});
    ends_[from.level].exits = static_cast<std::uint32_t>(exits_.size() - 1);
    for (std::uint32_t c = ends_[from.level].callers; c != kNoItem; c = callers_[c].next) come_back(callers_[c], exits_.back());
  }
  void come_back(const Caller& caller, const Exit& exit) {
    Reached to = exit.to;
    to.level = reached_[caller.node].level;
    add(to, {caller.node, caller.push, exit.node, exit.pop});
  }

  [[nodiscard]] std::uint32_t& first(std::uint32_t value, StackRole role) { return first_[4 * value + static_cast<std::uint32_t>(role)]; }
  /// (b): of all that ask the same the one to take effect first.
  void find_first(const Reached& from) {
    changing_.minus(from.used).minus(from.unknown).each([&](std::uint32_t slot) {
      const std::uint32_t i = item_at_[slot];
      std::uint32_t& best = first(items_[i].value, items_[i].role);
      if (best == kNoItem || items_[i].rank < items_[best].rank) best = i;
      open_.push_back(i);
    });
    std::erase_if(open_, [&](std::uint32_t i) { return first(items_[i].value, items_[i].role) != i; });
  }
  void account() {
    reservation_.set(reached_.bytes() + levels_.bytes() + origins_.capacity() * sizeof(Origin) + ends_.capacity() * sizeof(Ends) +
                     callers_.capacity() * sizeof(Caller) + exits_.capacity() * sizeof(Exit) + work_.capacity() * sizeof(Work));
  }

  const std::vector<StackItem>& items_;
  const std::vector<StackValue>& values_;
  const Timeline& times_;
  Budget& budget_;
  Reservation reservation_;
  InternTable<Reached> reached_;
  std::vector<Origin> origins_;  // along reached_
  InternTable<Level> levels_;
  std::vector<Ends> ends_;  // along levels_
  std::vector<Caller> callers_;
  std::vector<Exit> exits_;
  std::vector<Work> work_;  // a heap
  std::uint32_t layer_ = 0, arrived_ = 0, last_layer_ = 0, turns_ = 0;
  std::vector<std::uint32_t> item_at_;  // by slot
  Slots changing_, nothing_;            // open at layer_
  std::vector<std::uint32_t> first_;    // by value and role, while choices are looked for
  std::vector<std::uint32_t> open_;     // those in first_
  std::vector<std::uint32_t> visits_;   // by layer
};

SearchResult search_levels(const StackProblem& stack, Budget& budget) {
  if (stack.times.slots <= 64) return LifoSearch<1>(stack, budget).run();
  if (stack.times.slots <= 128) return LifoSearch<2>(stack, budget).run();
  if (stack.times.slots <= 256) return LifoSearch<4>(stack, budget).run();
  if (stack.times.slots <= 1024) return LifoSearch<16>(stack, budget).run();
  return LifoSearch<128>(stack, budget).run();
}

/// The operations of a value that was popped more often than pushed; empty if there is none.
std::vector<OpId> popped_too_often(const ObjectProblem& problem, const StackProblem& stack) {
  const History& history = problem.relations->history();
  std::vector<OpId> core;
  for (std::size_t i = 0; i < stack.items.size() && core.empty(); ++i) {
    if (stack.values[stack.items[i].value].spare >= 0) continue;
    const ValueId value = history.value(problem.items[i].op);
    for (const OpId op : problem.relations->on_key(problem.key)) {
      if (history.value(op) == value) core.push_back(op);
    }
  }
  return core;
}

}  // namespace

KeyFinding search_lifo(const ObjectProblem& problem, Budget& budget) {
  const StackProblem stack = stack_problem(problem);
  if (std::vector<OpId> core = popped_too_often(problem, stack); !core.empty()) return KeyFinding::violated(std::move(core));
  if (stack.times.slots > kOpenAtMost) return too_many_open();
  budget.begin_search();
  const SearchResult result = search_levels(stack, budget);
  switch (result.outcome) {
    case Search::paused:
    case Search::spent: break;
    case Search::found: return KeyFinding::satisfied(order_of(problem, stack.times, result.choices));
    case Search::exhausted:
      return KeyFinding::violated(core_by_values(problem, stack.times, result.last_layer, [&](const ObjectProblem& part) {
        return search_levels(stack_problem(part), budget).outcome == Search::exhausted;
      }));
  }
  return KeyFinding::unknown(budget.reason());
}

}  // namespace clio::linearizable
