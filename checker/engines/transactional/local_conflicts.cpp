// Each part becomes a small history of its own: its transactions' final writes and external reads, and the chosen sources of these reads.
// A conflict of some operations is one of all (theory.hpp). Tested by tests/checker/scans/local_conflicts_test.cpp.
#include "checker/engines/transactional/local_conflicts.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/engines/stage.hpp"
#include "checker/engines/transactional/theory.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::transactional {
namespace {

/// The whole header may have an initial value for each of a million keys.
SubHistory small_history(const History& history, std::span<const OpId> operations) {
  Header header{.clock_uncertainty = history.header().clock_uncertainty};
  for (const OpId op : operations) {
    if (history.initial(history.key(op)) == kNull) continue;
    const Value& name = history.key_name(history.key(op));
    header.initial_of[name.as_string() != nullptr ? *name.as_string() : name.to_json()] =
        history.value_at(history.initial(history.key(op)));
  }
  return retold(history, operations, std::move(header), [&](Operation& row, HistoryBuilder& builder) {
    Value small;
    row.value = builder.value(history.values().at(row.value, small));
    row.expected = builder.value(history.values().at(row.expected, small));
  });
}

/// `chosen` has the source of each read among the operations.
Ruling judge_part(const History& history, const Model& model, const std::vector<OpId>& operations, const std::map<OpId, OpId>& chosen,
                  Budget& budget) {
  const SubHistory part = small_history(history, operations);
  const BaseRelations relations(part.history);
  const Accesses accesses(relations);
  if (!accesses.inconsistencies().empty()) return {};
  std::vector<OpId> sources;
  for (std::size_t read = 0; read < accesses.read_count(); ++read) {
    // A compare-and-set that is here only as a source may have lost its own, and then the part would ask for more than the whole.
    const auto source = chosen.find(part.origin[index(accesses.external_read(read).op)]);
    if (source == chosen.end()) return {};
    const auto place = std::ranges::lower_bound(operations, source->second) - operations.begin();
    sources.push_back(source->second == kInitialValue ? kInitialValue : id_at<OpId>(static_cast<std::size_t>(place)));
  }
  Budget turn(budget, short_turn(operations.size()));
  Ruling ruling = judge(Transactions(accesses, sources), model, turn, Wanted::several);
  if (ruling.spent) return {};
  for (std::vector<OpId>& conflict : ruling.conflicts) {
    for (OpId& op : conflict) op = part.origin[index(op)];
  }
  return ruling;
}

}  // namespace

std::vector<std::vector<OpId>> local_conflicts(const Accesses& accesses, const Model& model, std::span<const OpId> sources,
                                               std::span<const OpId> only, const TimeParts& parts, Budget& budget) {
  const History& history = accesses.history();
  const auto counts = [&](OpId op) { return only.empty() || std::ranges::binary_search(only, op); };
  std::vector<std::pair<Time, TxnId>> by_time;
  for (std::size_t i = 0; i < (only.empty() ? history.transaction_count() : only.size()); ++i) {
    const OpId op = only.empty() ? history.first_of(id_at<TxnId>(i)) : only[i];
    const Time time = !parts.guessed_times.empty() ? parts.guessed_times[index(op)] : history.timed() ? history.call(op) : 0;
    by_time.emplace_back(time, history.transaction(op));
  }
  sort_and_unique(by_time);

  std::vector<std::vector<OpId>> conflicts;
  std::vector<OpId> operations;
  std::map<OpId, OpId> chosen;
  bool has_choice = false;
  for (std::size_t i = 0; i < by_time.size() && !budget.spent(); ++i) {
    const TxnId txn = by_time[i].second;
    for (const FinalWrite& write : accesses.writes(txn)) {
      if (counts(write.op)) operations.push_back(write.op);
    }
    for (std::size_t r = 0; r < accesses.reads(txn).size(); ++r) {
      const ExternalRead& read = accesses.reads(txn)[r];
      const OpId source = sources[accesses.first_read(txn) + r];
      if (!counts(read.op) || (source != kInitialValue && !counts(source))) continue;
      has_choice = has_choice || read.source == kOpen;
      chosen[read.op] = source;
      operations.insert(operations.end(), {read.op, source == kInitialValue ? read.op : source});
    }
    if ((i + 1 + parts.shift) % parts.length != 0 && i + 1 < by_time.size()) continue;
    sort_and_unique(operations);
    Ruling ruling = has_choice ? judge_part(history, model, operations, chosen, budget) : Ruling();
    for (std::vector<OpId>& conflict : ruling.conflicts) conflicts.push_back(std::move(conflict));
    operations.clear();
    chosen.clear();
    has_choice = false;
  }
  return conflicts;
}

}  // namespace clio::transactional
