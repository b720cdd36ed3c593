// The methods for linearizability rely on an order of intervals, and real time with session order is none. If a and b touch in one process,
// and c and d in another at the same instant, then a precedes d or c precedes b, but either may be the one.
//
// So the methods first judge by real time alone. A key whose order breaks a process's own gets a guess next: each operation ends where the
// next of its process begins, and within one instant the order of the file counts. If that fails too, searches decide the key. They start
// from what the order by real time shows: which put a take belongs to, and how soon each operation is needed.
//
// Tested by tests/oracle/own_order_test.cpp.

#include "checker/engines/linearizable/own_order.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <functional>
#include <limits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/engines/linearizable/attempt.hpp"
#include "checker/engines/linearizable/own_order_of_values.hpp"
#include "checker/engines/specification_search.hpp"
#include "checker/engines/stage.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/support/name_list.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::linearizable {
namespace {

/// Each pair is one of the operations and the next of them in its process, if real time does not order the two.
std::vector<std::pair<OpId, OpId>> touching_pairs(const BaseRelations& relations, std::span<const OpId> among) {
  const History& history = relations.history();
  std::vector<OpId> operations(among.begin(), among.end());
  std::erase_if(operations, [&](OpId op) { return !keeps_its_place(history, op); });
  const auto place = [&](OpId op) { return std::pair(history.process(op), relations.position(op)); };
  std::ranges::sort(operations, [&](OpId a, OpId b) { return place(a) < place(b); });
  std::vector<std::pair<OpId, OpId>> pairs;
  OpId last = kNoOp;
  for (const OpId op : operations) {
    if (last != kNoOp && relations.session_ordered(last, op) && !relations.before_in_real_time(last, op)) pairs.emplace_back(last, op);
    if (!relations.optional(op)) last = op;
  }
  return pairs;
}

bool keeps_own_order(const BaseRelations& relations, std::span<const OpId> order) {
  std::unordered_map<ProcessId, std::uint32_t> furthest;
  return std::ranges::all_of(order, [&](OpId op) {
    if (!keeps_its_place(relations.history(), op)) return true;
    std::uint32_t& position = furthest[relations.history().process(op)];
    position = std::max(position, relations.position(op));
    return position == relations.position(op) || relations.optional(op);
  });
}

/// By operation: the place in `order` of the first observer that cannot come before it. What has a low one should be tried first.
std::vector<std::uint32_t> deadlines(const BaseRelations& relations, std::span<const OpId> order) {
  const History& history = relations.history();
  constexpr std::uint32_t kNone = std::numeric_limits<std::uint32_t>::max();
  std::vector<std::uint32_t> deadline(history.size(), kNone), of_process(history.process_count(), kNone);
  for (std::uint32_t place = 0; place < order.size(); ++place) {
    if (ObjectSpace::only_observes(history, order[place])) deadline[index(order[place])] = place;
  }
  std::vector<OpId> by_call = participants_on(relations, std::array{KeyId{}});
  std::ranges::stable_sort(by_call, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
  std::vector<std::uint32_t> from_here(by_call.size() + 1, kNone);
  for (std::size_t i = by_call.size(); i-- > 0;) {
    const OpId op = by_call[i];
    const auto later = std::ranges::partition_point(by_call, [&](OpId b) { return !relations.before_in_real_time(op, b); });
    std::uint32_t& own = of_process[index(history.process(op))];
    own = deadline[index(op)] = std::min({deadline[index(op)], own, from_here[static_cast<std::size_t>(later - by_call.begin())]});
    from_here[i] = std::min(from_here[i + 1], own);
  }
  return deadline;
}

/// The history with its lagging reads in further processes. In each of these, real time orders the reads anyway.
History with_reads_apart(const BaseRelations& relations) {
  const History& history = relations.history();
  std::vector<OpId> reads = all_operations(history);
  std::erase_if(reads, [&](OpId op) { return keeps_its_place(history, op); });
  std::ranges::stable_sort(reads, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
  std::vector<ProcessId> processes(history.columns().process.all().begin(), history.columns().process.all().end());
  std::vector<Value> names;  // a script may ask who reads
  std::vector<std::deque<OpId>> latest(history.process_count());
  for (const OpId read : reads) {
    std::deque<OpId>& own = latest[index(history.process(read))];
    if (!own.empty() && relations.before_in_real_time(own.front(), read)) {
      processes[index(read)] = processes[index(own.front())];
      own.pop_front();
    } else {
      processes[index(read)] = id_at<ProcessId>(history.process_count() + names.size());
      names.push_back(history.process_name(history.process(read)));
    }
    own.push_back(read);
  }
  const HistoryColumns& all = history.columns();
  const auto borrowed = []<class T>(const HistoryColumn<T>& column) { return HistoryColumn<T>(column.all()); };
  return rearranged(history,
                    {borrowed(all.kind), borrowed(all.flags), std::move(processes), borrowed(all.key), borrowed(all.value),
                     borrowed(all.expected), borrowed(all.call), borrowed(all.response)},
                    names, {});
}

Finding search_with_own_order(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget, bool is_brief) {
  const History& history = relations.history();
  const std::vector<std::uint32_t> likely = likely_times(relations), deadline = deadlines(relations, by_real_time);
  // The search by specification suits few processes, and the others suit distinct values. They take turns.
  std::vector<std::function<Finding(Budget&)>> searches;
  for (const std::vector<std::uint32_t>* const hint : {&deadline, &likely}) {
    const OrderRules rules{.sessions = true, .real_time = true, .deadlines = *hint};
    searches.emplace_back([&, rules](Budget& turn) { return decide_by_specification(relations, std::array{KeyId{}}, rules, turn); });
  }
  if (reads_have_sources(history.object())) {
    searches.insert(sources_are_certain(relations) ? searches.begin() : searches.end(), [&](Budget& turn) {
      return TransactionalEngine(relations, UnknownCas::found_expected).decide_from_sources(kStrictSerializable, turn);
    });
  } else if (history.object() == Object::queue || history.object() == Object::stack) {
    if (history.object() == Object::queue)
      searches.insert(searches.begin(), [&](Budget& turn) { return own_order_of_pairs(relations, likely, turn); });
    searches.insert(searches.begin(), [&](Budget& turn) { return own_order_of_values(relations, by_real_time, turn); });
  }
  for (std::uint64_t steps = short_turn(history.size()) / 16;; steps *= 4) {
    bool turn_over = false;
    Finding finding;
    for (const auto& search : searches) {
      Budget turn(budget, steps);
      finding = search(turn);
      if (finding.answer != Answer::unknown) return finding;
      turn_over = turn_over || turn.turn_over();
    }
    if ((is_brief && steps > short_turn(history.size()) / 2) || !turn_over || budget.spent_now()) return finding;
  }
}

/// Precondition: the history has one key.
Finding decide_with_own_order(const BaseRelations& relations, std::span<const OpId> by_real_time, Budget& budget,
                              std::optional<Effort> effort) {
  const History& history = relations.history();
  const History guess = with_own_order_in_times(relations);
  Finding finding = attempt_linearizable(BaseRelations(guess), budget, effort.value_or(Effort::thorough));
  if (finding.answer == Answer::satisfied) return finding;
  if (history.header().only_real_time) {
    const History apart = with_reads_apart(relations);
    return search_with_own_order(BaseRelations(apart), by_real_time, budget, effort.has_value());
  }
  const bool has_sources = reads_have_sources(history.object());
  if (!has_sources) finding = decide_cache(relations, budget, Path::fast);  // its core need not be closed under real time
  if (!has_sources && finding.answer == Answer::violated) return Finding::violated(std::move(finding.engine), all_operations(history));
  return search_with_own_order(relations, by_real_time, budget, effort.has_value());
}

}  // namespace

std::vector<std::uint32_t> likely_times(const BaseRelations& relations) {
  const History& history = relations.history();
  std::vector<Time> ticks;
  for (const OpId op : all_operations(history)) ticks.insert(ticks.end(), {history.call(op), history.response(op)});
  sort_and_unique(ticks);
  const std::size_t parts = std::numeric_limits<std::int32_t>::max() / (ticks.size() + 1);
  std::vector<std::uint32_t> likely(history.size());
  for (std::size_t p = 0; p < relations.session_count(); ++p) {
    const std::span<const OpId> session = relations.session(id_at<ProcessId>(p));
    std::vector<Time> times;
    for (const OpId op : session)
      times.insert(times.end(), {history.call(op), relations.optional(op) ? history.call(op) : history.response(op)});
    for (std::size_t first = 0, end = 0; first < times.size(); first = end) {
      while (end < times.size() && times[end] == times[first]) ++end;
      const auto tick = static_cast<std::size_t>(std::ranges::lower_bound(ticks, times[first]) - ticks.begin());
      for (std::size_t i = first; i < end; ++i)
        likely[index(session[i / 2])] += static_cast<std::uint32_t>(tick * parts + (i - first + 1) * parts / (end - first + 1));
    }
  }
  return likely;
}

bool own_order_matters(const BaseRelations& relations, KeyId key) {
  return own_order_may_matter(relations) && !touching_pairs(relations, relations.on_key(key)).empty();
}

History with_own_order_in_times(const BaseRelations& relations, Scope scope) {
  const History& history = relations.history();
  using Instant = std::pair<Time, std::size_t>;  // a time, and a step within it
  std::vector<Instant> begins, ends;
  for (const OpId op : all_operations(history)) {
    begins.emplace_back(history.call(op), 0);
    ends.emplace_back(relations.settled(op), std::numeric_limits<std::size_t>::max());
  }
  const bool lists_calls = std::ranges::is_sorted(begins);  // otherwise the file probably lists returns
  for (std::size_t i = 0; i < (scope == Scope::per_key ? history.key_count() : relations.session_count()); ++i) {
    const std::span<const OpId> among =
        scope == Scope::per_key ? relations.on_key(id_at<KeyId>(i)) : relations.session(id_at<ProcessId>(i));
    for (const auto& [earlier, later] : touching_pairs(relations, among)) {
      const Instant cut = std::max(Instant(history.call(later), 2 * index(lists_calls ? later : earlier)), begins[index(earlier)]);
      ends[index(earlier)] = std::min(ends[index(earlier)], cut);
      begins[index(later)].second = cut.second + 1;
    }
  }
  std::vector<Instant> sorted = ends;
  std::ranges::sort(sorted);
  const auto rank = [&](const Instant& instant) -> Time { return std::ranges::lower_bound(sorted, instant) - sorted.begin(); };
  std::vector<Time> calls, responses;
  for (const OpId op : all_operations(history)) {
    calls.push_back(rank(begins[index(op)]));
    responses.push_back(history.status(op) == Status::unknown ? kNever : rank(ends[index(op)]));
  }
  return changed_view(history, {.call = std::move(calls), .response = std::move(responses)}, 0);
}

Finding keep_own_order(const BaseRelations& relations, Finding by_real_time, Budget& budget, std::optional<Effort> effort) {
  const History& history = relations.history();
  Finding result = Finding::satisfied(std::move(by_real_time.engine));
  std::optional<Finding> open;
  for (std::span<const OpId> rest = by_real_time.witness; !rest.empty();) {
    const KeyId key = history.key(rest.front());
    const std::span<const OpId> order(rest.begin(), std::ranges::find_if(rest, [&](OpId op) { return history.key(op) != key; }));
    rest = rest.subspan(order.size());
    if (keeps_own_order(relations, order)) {
      result.witness.insert(result.witness.end(), order.begin(), order.end());
      continue;
    }
    if (budget.spent_now()) return Finding::unknown(std::move(result.engine), budget.reason());
    const SubHistory part = bare_part(history, relations.on_key(key));
    std::vector<OpId> in_part;
    for (const OpId op : order)
      in_part.push_back(id_at<OpId>(static_cast<std::size_t>(std::ranges::lower_bound(part.origin, op) - part.origin.begin())));
    Finding finding = decide_with_own_order(BaseRelations(part.history), in_part, budget, effort);
    if (finding.answer == Answer::violated) return Finding::violated(std::move(finding.engine), in_whole(part, std::move(finding.core)));
    for (const OpId op : finding.witness) result.witness.push_back(part.origin[index(op)]);
    add_names(result.engine, finding.engine);
    if (finding.answer == Answer::unknown) open = std::move(finding);
  }
  return open ? *std::move(open) : std::move(result);
}

}  // namespace clio::linearizable
