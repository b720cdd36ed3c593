// Linearizability of any object by its sequential specification: just-in-time search over configurations.
//
// As for registers (register_search.cpp) operations take effect only when one of them is about to settle, and a configuration is the
// object's state with what is known of each open operation. States have 4-byte ids (object_state.hpp), so a configuration is small whatever
// the object holds. The rules:
//
// (a) An operation that is legal and would change nothing is relieved of its duty: it may be taken to have happened here. That is never a
// choice. Reads and the
//     like are then done. One that might change something elsewhere (adding to a set what it holds) may still do so later, or just leave.
// (b) Of operations that ask the same and are under the same duty the one that settles first takes effect first: they could change places.
// (c) Counters that only rise: what takes them past a read that is still to come is not tried (foresight.hpp).
//
// Why nothing is lost: take a linearization L and execute it just in time. What changes nothing in L is relieved in the search as soon as
// it is open in that state, and moving it there in L disturbs nobody. The rest of L is a sequence of changes, and the search may make the
// same ones: at the layer where x leaves, those up to x if x is one of them, or up to the state in which x changes nothing. Conversely
// order_of() turns a path of the search into a linearization. Domination: the same state, fewer duties, fewer unknown operations used up.
//
// Cost: with k open operations that change something at most 2^k configurations for each layer and state. Unknown operations stay open for
// ever, but for those that cannot matter: an enqueue, push or append of a value that no answer shows; had it happened, it could be taken
// out (with the unknown dequeue that took it away). Tested by tests/checker/linearizable/agreement_test.cpp.

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <type_traits>
#include <unordered_set>

#include "checker/engines/linearizable/eager.hpp"
#include "checker/engines/linearizable/explore.hpp"
#include "checker/engines/linearizable/foresight.hpp"
#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/object_system.hpp"
#include "checker/engines/linearizable/register_problem.hpp"
#include "checker/engines/linearizable/time_order.hpp"
#include "checker/history/user_object.hpp"
#include "checker/objects/intern_table.hpp"
#include "checker/support/assert.hpp"

namespace clio::linearizable {
namespace {

constexpr std::uint64_t kNoLimit = ~std::uint64_t{0};

template <std::size_t kWords>
SearchResult race_with(const ObjectProblem& problem, const Timeline& times, Budget& budget, std::uint64_t steps_max) {
  const Foresight foresight(problem, times);
  if (!foresight.contradicting().empty()) return {.outcome = Search::exhausted};
  ObjectSystem<kWords> system(problem, times, foresight, budget);
  Eager<kWords> eager(problem, times, budget);
  return race(system, budget, steps_max, eager);
}

/// Calls `search` for masks of so many words as the open operations need.
template <class Result>
Result with_words(const Timeline& times, const auto& search) {
  if (times.slots <= 64) return search(std::integral_constant<std::size_t, 1>());
  if (times.slots <= 128) return search(std::integral_constant<std::size_t, 2>());
  if (times.slots <= 256) return search(std::integral_constant<std::size_t, 4>());
  if (times.slots <= 1024) return search(std::integral_constant<std::size_t, 16>());
  return search(std::integral_constant<std::size_t, 128>());
}

SearchResult search(const ObjectProblem& problem, const Timeline& times, Budget& budget, std::uint64_t steps_max) {
  return with_words<SearchResult>(times, [&](auto words) { return race_with<words()>(problem, times, budget, steps_max); });
}

/// Of a counter, set, list or text: what was called before the layer that nothing passed, without the observers that are still open then,
/// apart from the one that leaves: whatever was called later comes after every observer that stays. Where reads still to come may have
/// ended the search (c), it goes on until they have settled; where few contradict what was added, no others are needed.
std::vector<OpId> core_by_time(const ObjectProblem& problem, const Timeline& times, const SearchResult& result) {
  const Foresight foresight(problem, times);
  const std::vector<std::uint32_t>& reads = foresight.contradicting();
  const std::uint32_t arrived = times.arrived[result.last_layer];
  Time until = reads.empty() ? problem.items[times.leaving[result.last_layer]].settled : kBeforeAllTime;
  const auto include = [&](std::uint32_t i) {
    if (problem.items[i].observes) until = std::max(until, problem.items[i].settled);
  };
  std::for_each(reads.begin(), reads.end(), include);
  if (foresight.rises() && reads.empty()) {
    std::for_each(times.by_call.begin(), times.by_call.begin() + arrived, include);
    if (foresight.least_read(arrived) != Foresight::kNoRead) include(foresight.least_read(arrived));
  }
  std::vector<OpId> core;
  for (std::uint32_t i = 0; i < problem.items.size(); ++i) {
    const ObjectProblem::Item& item = problem.items[i];
    const bool needed = !item.observes || (reads.empty() ? item.settled <= until : std::find(reads.begin(), reads.end(), i) != reads.end());
    if (item.call <= until && needed) core.push_back(item.op);
  }
  return core;
}

/// Of a set or list. A core keeps one source of each element that its reads found, also if that came too late (validate/closed.cpp).
std::vector<OpId> with_late_sources(const ObjectProblem& problem, std::vector<OpId> core) {
  const History& history = problem.relations->history();
  const auto puts = [&](OpId op) { return history.kind(op) == Kind::add || history.kind(op) == Kind::append; };
  std::set<Value> lacking;
  for (const OpId op : core) {
    const Value value = history.value_at(history.value(op));
    if (history.kind(op) == Kind::contains && history.success(op)) lacking.insert(value);
    if (history.kind(op) == Kind::read && value.as_array() != nullptr) lacking.insert(value.as_array()->begin(), value.as_array()->end());
  }
  for (const OpId op : core) {
    if (puts(op)) lacking.erase(history.value_at(history.value(op)));
  }
  for (const ObjectProblem::Item& item : problem.items) {
    if (puts(item.op) && lacking.erase(history.value_at(history.value(item.op))) != 0) core.push_back(item.op);
  }
  return core;
}

std::vector<OpId> core_of(const ObjectProblem& problem, const Timeline& times, const SearchResult& result, Budget& budget) {
  std::vector<OpId> core;
  switch (problem.relations->history().object()) {
    case Object::queue:
    case Object::stack:
      core = core_by_values(problem, times, result.last_layer, [&](const ObjectProblem& part) {
        return search(part, timeline_of(part), budget, result.steps).outcome == Search::exhausted;
      });
      break;
    case Object::counter:
    case Object::text: core = core_by_time(problem, times, result); break;
    case Object::set:
    case Object::list: core = with_late_sources(problem, core_by_time(problem, times, result)); break;
    case Object::user:  // whatever it is asked may tell what came before
    case Object::register_:
    case Object::mutex: {
      const auto all = problem.relations->on_key(problem.key);
      core.assign(all.begin(), all.end());
      break;
    }
  }
  std::sort(core.begin(), core.end());
  return core;
}

KeyFinding finding_of(const ObjectProblem& problem, const Timeline& times, const SearchResult& result, Budget& budget) {
  switch (result.outcome) {
    case Search::paused:
    case Search::spent: break;
    case Search::found: return KeyFinding::satisfied(order_of(problem, times, result.choices));
    case Search::exhausted: {
      KeyFinding finding = KeyFinding::violated(core_of(problem, times, result, budget));
      if (problem.relations->history().object() == Object::user) finding.first_wrong = problem.items[times.leaving[result.last_layer]].op;
      return finding;
    }
  }
  return KeyFinding::unknown(budget.reason());
}

template <std::size_t kWords>
class EagerInParts final : public EagerSearch {
 public:
  EagerInParts(const ObjectProblem& problem, Timeline times, Budget& budget) : problem_(problem), times_(std::move(times)), budget_(budget) {}

  std::optional<KeyFinding> begin() override {
    constexpr std::uint64_t kSteps = 16'384, kStepsForEach = 2;
    constexpr std::size_t kBytes = std::size_t{64} << 20, kBytesForEach = 1024;
    return run(kSteps + kStepsForEach * problem_.items.size(), kBytes + kBytesForEach * problem_.items.size());
  }
  std::optional<KeyFinding> finish() override {
    budget_.begin_search();
    return run(kNoLimit / 2, std::size_t{1} << 30);
  }

 private:
  std::optional<KeyFinding> run(std::uint64_t steps, std::size_t bytes) {
    if (times_.slots > kOpenAtMost) return std::nullopt;
    if (!eager_ || eager_->gave_up()) eager_.emplace(problem_, times_, budget_);
    const Search outcome = eager_->run_within(steps, bytes);
    if (outcome == Search::paused && !budget_.spent()) return std::nullopt;
    return finding_of(problem_, times_, {.outcome = outcome, .choices = outcome == Search::found ? eager_->choices() : std::vector<Chosen>(),
                                         .last_layer = eager_->last_layer()}, budget_);
  }

  const ObjectProblem& problem_;
  const Timeline times_;
  Budget& budget_;
  std::optional<Eager<kWords>> eager_;
};

/// What operations have in common that may change places.
struct Alike {
  Kind kind;
  bool any_result;
  ValueId value, expected;
  std::uint32_t whose;
  bool operator==(const Alike&) const = default;
  [[nodiscard]] std::uint64_t hash() const {
    return (std::uint64_t{static_cast<std::uint32_t>(value)} << 32 | static_cast<std::uint32_t>(expected)) * 0xff51afd7ed558ccdULL ^
           (std::uint64_t{whose} << 8 | static_cast<std::uint8_t>(kind));
  }
};

}  // namespace

Timeline timeline_of(const ObjectProblem& problem) {
  std::vector<Stay> stays;
  stays.reserve(problem.items.size());
  for (const ObjectProblem::Item& item : problem.items) stays.push_back({item.call, item.settled});
  return Timeline(stays);
}

ObjectProblem object_problem(const BaseRelations& relations, KeyId key) {
  const History& history = relations.history();
  const Object object = history.object();
  std::unordered_set<ValueId> shown;  // by answers
  const bool matters_if_shown = object == Object::queue || object == Object::stack || object == Object::list;
  for (const OpId op : relations.on_key(key)) {
    if (!matters_if_shown || relations.optional(op)) continue;
    if (history.kind(op) == Kind::dequeue || history.kind(op) == Kind::pop) shown.insert(history.value(op));
    if (history.kind(op) != Kind::read) continue;
    const ValueId value = history.value(op);
    const Value::Array* const list = ValueTable::is_small(value) ? nullptr : history.values().entry(value).as_array();
    if (list == nullptr) continue;
    for (const Value& element : *list) {
      ValueId id{};
      if (history.values().find(element, id)) shown.insert(id);
    }
  }
  ObjectProblem problem{.relations = &relations, .key = key, .items = {}};
  InternTable<Alike> alike;
  for (const OpId op : relations.on_key(key)) {
    ObjectProblem::Item item{.op = op, .call = history.call(op), .optional = relations.optional(op)};
    const Kind kind = history.kind(op);
    const bool gives = kind == Kind::enqueue || kind == Kind::push || kind == Kind::append;
    if (item.optional && matters_if_shown && gives && !shown.contains(history.value(op))) continue;
    if (!item.optional) item.settled = std::min(relations.settled(op), kNever - 1);  // it must take effect before the end
    item.observes = ObjectSpace::only_observes(history, op);
    const bool any_result = kind == Kind::call ? item.optional || !history.success(op) : item.optional && (kind == Kind::dequeue || kind == Kind::pop);
    const bool asks_who = object == Object::mutex || (object == Object::user && history.header().user->asks_who());
    const std::uint32_t whose = asks_who ? static_cast<std::uint32_t>(history.process(op)) : 0;
    item.alike = alike.find_or_add({kind, any_result, any_result ? kNull : history.value(op), history.expected(op), whose});
    problem.items.push_back(item);
  }
  return problem;
}

std::vector<OpId> order_of(const ObjectProblem& problem, const Timeline& times, std::span<const Chosen> choices) {
  const std::unique_ptr<ObjectSpace> space = problem.space();
  StateId state = space->initial();
  std::vector<bool> chosen(problem.items.size());
  for (const Chosen& choice : choices) chosen[choice.item] = true;
  std::vector<OpId> order;
  std::vector<std::uint32_t> waiting;
  const auto emit_ready = [&] {
    std::erase_if(waiting, [&](std::uint32_t i) {
      if (space->step(state, problem.items[i].op) != state) return false;
      order.push_back(problem.items[i].op);
      return true;
    });
  };
  constexpr std::size_t kNewStateBytesMax = std::size_t{8} << 20;
  std::size_t next = 0, arrived = 0, bytes_before = space->bytes();
  for (std::uint32_t layer = 0; layer < times.layers(); ++layer) {
    // A built-in object's states share their parts, but each state of a user's object takes its full size.
    if (problem.relations->history().object() == Object::user && space->bytes() > 2 * bytes_before + kNewStateBytesMax) {
      state = space->compact(state);
      bytes_before = space->bytes();
    }
    for (; arrived < times.arrived[layer]; ++arrived) {
      const std::uint32_t i = times.by_call[arrived];
      if (!chosen[i] && !problem.items[i].optional) waiting.push_back(i);
    }
    emit_ready();
    for (; next < choices.size() && choices[next].layer == layer; ++next) {
      const OpId op = problem.items[choices[next].item].op;
      const std::optional<StateId> after = space->step(state, op);
      CLIO_ASSERT(after.has_value());
      state = *after;
      order.push_back(op);
      emit_ready();
    }
  }
  CLIO_ASSERT(waiting.empty() && next == choices.size());
  return order;
}

std::vector<OpId> core_by_values(const ObjectProblem& problem, const Timeline& times, std::uint32_t last_layer,
                                 const std::function<bool(const ObjectProblem&)>& violated) {
  const History& history = problem.relations->history();
  const auto participants = problem.relations->on_key(problem.key);
  const auto unknown_take = [&](OpId op) {
    return problem.relations->optional(op) && (history.kind(op) == Kind::dequeue || history.kind(op) == Kind::pop);
  };
  const std::uint32_t arrived = times.arrived[last_layer];
  const OpId last = problem.items[times.leaving[last_layer]].op;
  for (std::uint32_t recent = 2; recent < 2 * arrived; recent *= 4) {
    std::set<ValueId> values{history.value(last)};
    for (std::uint32_t p = arrived - std::min(arrived, recent); p < arrived; ++p)
      values.insert(history.value(problem.items[times.by_call[p]].op));
    for (const OpId op : participants) {
      if (unknown_take(op)) values.insert(history.value(op));  // normally null
    }
    const auto belongs = [&](OpId op) {
      return unknown_take(op) || op == last || (history.value(op) != kNull && values.contains(history.value(op)));
    };
    ObjectProblem part{.relations = problem.relations, .key = problem.key, .items = {}};
    for (const ObjectProblem::Item& item : problem.items) {
      if (belongs(item.op)) part.items.push_back(item);
    }
    if (part.items.size() == problem.items.size()) break;
    if (!violated(part)) continue;
    std::vector<OpId> core;
    std::copy_if(participants.begin(), participants.end(), std::back_inserter(core), belongs);
    return core;
  }
  return {participants.begin(), participants.end()};
}

KeyFinding search_object(const ObjectProblem& problem, Budget& budget) {
  const Timeline times = timeline_of(problem);
  if (times.slots > kOpenAtMost) return too_many_open();
  const SearchResult result = search(problem, times, budget, kNoLimit);
  KeyFinding finding = finding_of(problem, times, result, budget);
  if (result.by_other) finding.method = "eager search";
  return finding;
}

std::unique_ptr<EagerSearch> eager_search(const ObjectProblem& problem, Budget& budget) {
  Timeline times = timeline_of(problem);
  return with_words<std::unique_ptr<EagerSearch>>(times, [&](auto words) { return std::make_unique<EagerInParts<words()>>(problem, std::move(times), budget); });
}

}  // namespace clio::linearizable
