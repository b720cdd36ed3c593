// Tested by tests/checker/scans/agreement_test.cpp.
#include "checker/scans/expansion.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <unordered_map>

#include "checker/engines/likelihood.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/read_of_scan.hpp"
#include "checker/history/scan.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::scans {

/// The keys that misses read under predicates.
class Shadows {
 public:
  explicit Shadows(const History& history) : history_(history) {}

  /// The key whose null stands for the values of `key` that do not match. Nothing if no value of it matches.
  std::optional<KeyId> of(const Value& where, KeyId key) {
    const auto predicate = predicates_.try_emplace(where).first;
    const auto [entry, is_new] = predicate->second.try_emplace(key);
    if (is_new) entry->second = make(predicate->first, key);
    return entry->second;
  }

  /// Visits each shadow of a key with what it holds for the value.
  template <class Visit>
  void each(KeyId key, ValueId value, Visit visit) const {
    const auto [first, last] = of_key_.equal_range(key);
    for (auto shadow = first; shadow != last; ++shadow) visit(shadow->second.first, held(*shadow->second.second, value));
  }

  std::vector<std::pair<Value, ValueId>> keys;  ///< names and initial values, for the ids after the history's

 private:
  [[nodiscard]] ValueId held(const Value& where, ValueId value) const {
    Value small;
    return matches(&where, history_.values().at(value, small)) ? value : kNull;
  }

  std::optional<KeyId> make(const Value& where, KeyId key) {
    if (values_.empty()) list_values();
    bool some_match = false;
    bool all_match = true;
    for (const ValueId value : values_[index(key)]) {
      some_match = some_match || held(where, value) != kNull;
      all_match = all_match && held(where, value) == value;
    }
    if (!some_match || all_match) return some_match ? std::optional(key) : std::nullopt;
    const KeyId shadow = id_at<KeyId>(history_.key_count() + keys.size());
    keys.emplace_back(shadow_name(history_.key_name(key), keys.size()), held(where, history_.initial(key)));
    of_key_.emplace(key, std::pair(shadow, &where));
    return shadow;
  }

  void list_values() {
    for (std::size_t k = 0; k < history_.key_count(); ++k) values_.push_back({history_.initial(id_at<KeyId>(k))});
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (may_write(history_, op)) values_[index(history_.key(op))].push_back(history_.value(op));
    }
  }

  const History& history_;
  std::vector<std::vector<ValueId>> values_;  // by key
  std::map<Value, std::unordered_map<KeyId, std::optional<KeyId>>> predicates_;
  std::multimap<KeyId, std::pair<KeyId, const Value*>> of_key_;  // the shadow and its predicate
};

/// One call of Expander::expand().
class Expansion {
 public:
  Expansion(const Expander& expander, Reading reading)
      : expander_(expander), history_(expander.history_), ranges_(expander.ranges_), reading_(reading), shadows_(history_) {}

  SubHistory make(const Misses& misses) {
    std::vector<std::size_t> ends;  // of each scan's reads
    const std::vector<OpId> operations = misses.part.empty() ? all_operations(history_) : misses.part;
    for (const OpId op : operations) {
      if (history_.kind(op) != Kind::scan) continue;
      list_reads(ranges_.of(op), misses);
      ends.push_back(reads_.size());
    }
    // A scan without reads keeps its place in a witness by reading a key that nobody writes.
    const KeyId unwritten = id_at<KeyId>(history_.key_count() + shadows_.keys.size());
    shadows_.keys.emplace_back(shadow_name(Value(), 0), kNull);
    std::size_t scans = 0;
    for (const OpId op : operations) {
      if (is_atomic() && (origin_.empty() || history_.transaction(origin_.back()) != history_.transaction(op)))
        columns_.txn_begin.push_back(id_at<OpId>(origin_.size()));
      if (history_.kind(op) != Kind::scan) {
        add_with_shadows(op);
        continue;
      }
      const std::size_t begin = scans == 0 ? 0 : ends[scans - 1];
      const std::size_t end = ends[scans++];
      if (begin == end) add(op, Kind::read, unwritten, kNull, history_.expected(op));
      for (int passes = reading_ == Reading::twice && end - begin > 1 ? 2 : 1; passes > 0; --passes) {
        for (std::size_t r = begin; r < end; ++r) add(op, Kind::read, reads_[r].first, reads_[r].second, history_.expected(op));
      }
    }
    if (is_atomic()) columns_.txn_begin.push_back(id_at<OpId>(origin_.size()));
    if (!expander_.versions_.empty()) {
      std::vector<std::int64_t> versions;
      for (const OpId op : origin_) versions.push_back(expander_.versions_[index(op)]);
      columns_.version = std::move(versions);
    }
    return {rearranged(history_, std::move(columns_), {}, shadows_.keys), std::move(origin_)};
  }

 private:
  [[nodiscard]] bool is_atomic() const { return reading_ == Reading::at_once; }

  void list_reads(const Range& range, const Misses& misses) {
    const std::span<const RankedRow> rows = ranges_.rows(range);
    ranks_.clear();
    if (misses.all || history_.marked_final(range.scan)) {
      for (Rank rank = range.begin; rank < range.end; ++rank) ranks_.push_back(rank);
    } else {
      for (const RankedRow& row : rows) ranks_.push_back(row.first);
      auto miss = std::ranges::lower_bound(misses.some, Miss{range.scan});
      for (; miss != misses.some.end() && miss->scan == range.scan; ++miss) ranks_.push_back(ranges_.rank(miss->key));
      sort_and_unique(ranks_);
    }
    const Value* const where = range.where;
    auto row = rows.begin();
    for (const Rank rank : ranks_) {
      const KeyId key = ranges_.key(rank);
      if (row != rows.end() && row->first == rank) {
        reads_.emplace_back(key, (row++)->second);
      } else if (const std::optional<KeyId> read = where == nullptr ? key : shadows_.of(*where, key)) {
        reads_.emplace_back(*read, kNull);
      }
    }
  }

  void add_with_shadows(OpId op) {
    const ValueId value = history_.value(op);
    add(op, history_.kind(op), history_.key(op), value, history_.expected(op));
    if (!may_write(history_, op)) return;
    shadows_.each(history_.key(op), value, [&](KeyId shadow, ValueId held) {
      add(op, value == kNull ? Kind::erase : Kind::write, shadow, held, held == value ? kNull : value);
    });
  }

  void add(OpId op, Kind kind, KeyId key, ValueId value, ValueId expected) {
    CLIO_ASSERT(origin_.size() + 1 < index(kNoOp));
    origin_.push_back(op);
    columns_.kind.push_back(kind);
    columns_.key.push_back(key);
    columns_.value.push_back(value);
    columns_.expected.push_back(expected);
    columns_.process.push_back(history_.process(op));
    columns_.id_in_file.push_back(history_.id_in_file(op));
    if (is_atomic()) columns_.txn_of.push_back(id_at<TxnId>(columns_.txn_begin.size() - 1));
    const auto copy = [&](auto column) {
      const auto& recorded = history_.columns().*column;
      if (!recorded.empty()) (columns_.*column).push_back(recorded[index(op)]);
    };
    copy(&HistoryColumns::flags);
    copy(&HistoryColumns::call);
    copy(&HistoryColumns::response);
    copy(&HistoryColumns::node);
    copy(&HistoryColumns::version);
    copy(&HistoryColumns::line);
  }

  const Expander& expander_;
  const History& history_;
  const Ranges& ranges_;
  Reading reading_;
  Shadows shadows_;
  std::vector<Rank> ranks_;                       // that the current scan reads
  std::vector<std::pair<KeyId, ValueId>> reads_;  // of all scans
  HistoryColumns columns_;
  std::vector<OpId> origin_;
};

Expander::Expander(const History& history) : history_(history), ranges_(history) {
  for (const Range& range : ranges_.all()) covered_ += range.end - range.begin;
  count_shadow_writes();
  // Beside recorded nodes, guessed versions would become false causes of a violation.
  if (history.node_count() == 0 && history.columns().version.empty() && !sessions_listed_apart(history)) guess_versions();
}

/// Each predicate may give each write in its ranges a shadow.
void Expander::count_shadow_writes() {
  writes_below_.assign(history_.key_count() + 1, 0);
  for (std::size_t i = 0; i < history_.size(); ++i) {
    if (may_write(history_, id_at<OpId>(i))) ++writes_below_[ranges_.rank(history_.key(id_at<OpId>(i))) + 1];
  }
  std::partial_sum(writes_below_.begin(), writes_below_.end(), writes_below_.begin());
  const auto hash = [](const Value& where) { return hash_value(where); };
  std::unordered_map<Value, std::uint64_t, decltype(hash)> by_predicate;
  for (const Range& range : ranges_.all()) {
    if (range.where != nullptr) by_predicate[*range.where] += writes_below_[range.end] - writes_below_[range.begin];
  }
  for (const auto& [where, writes] : by_predicate) shadow_writes_ += std::min(writes, writes_below_.back());
}

/// A miss of a row that lived only briefly may have come before its insert or after its delete, and times alone often guess wrongly. So
/// transactions are numbered as they returned, and a scan gets the number of the state during its transaction that fits it best.
void Expander::guess_versions() {
  constexpr std::size_t kWritesBackMax = 512;
  const auto returned = [&](OpId op) {
    return !history_.timed() ? Time{0} : history_.status(op) == Status::unknown ? history_.call(op) : history_.response(op);
  };
  std::vector<OpId> order = all_operations(history_);
  std::ranges::stable_sort(order, [&](OpId a, OpId b) { return returned(a) < returned(b); });
  std::vector<ValueId> state;
  for (std::size_t k = 0; k < history_.key_count(); ++k) state.push_back(history_.initial(id_at<KeyId>(k)));
  std::vector<std::pair<OpId, ValueId>> writes;  // with what each overwrote
  versions_.assign(history_.size(), HistoryColumns::kNoVersion);
  std::int64_t version = 0;
  for (const OpId op : order) {
    version += history_.first_of(history_.transaction(op)) == op ? 1 : 0;
    if (may_write(history_, op)) {
      versions_[index(op)] = version;
      writes.emplace_back(op, std::exchange(state[index(history_.key(op))], history_.value(op)));
    }
    if (history_.kind(op) != Kind::scan) continue;
    const Range& range = ranges_.of(op);
    versions_[index(op)] = version - 1;
    int gain = 0;  // of undoing the writes since the best state so far
    for (std::size_t i = writes.size(); i-- > 0 && writes.size() - i <= kWritesBackMax;) {
      const auto [write, before] = writes[i];
      if (versions_[index(write)] == version) continue;
      if (history_.timed() ? returned(write) < history_.call(op) : history_.process(write) == history_.process(op)) break;
      const Rank rank = ranges_.rank(history_.key(write));
      if (rank >= range.begin && rank < range.end)
        gain += (ranges_.fits(range, rank, before) ? 1 : 0) - (ranges_.fits(range, rank, history_.value(write)) ? 1 : 0);
      if (gain <= 0 || (i > 0 && versions_[index(writes[i - 1].first)] == versions_[index(write)])) continue;
      versions_[index(op)] = versions_[index(write)] - 1;
      gain = 0;
    }
  }
}

std::uint64_t Expander::added_at_most(const Misses& misses) const {
  if (misses.all) return covered_ + shadow_writes_;
  std::uint64_t writes = 0;
  for (const Miss& miss : misses.some) {
    const Rank rank = ranges_.rank(miss.key);
    if (ranges_.of(miss.scan).where != nullptr) writes += writes_below_[rank + 1] - writes_below_[rank];
  }
  return misses.some.size() + std::min(writes, shadow_writes_);
}

bool Expander::has_few_misses() const {
  constexpr std::uint64_t kAlwaysFew = 100'000;
  return added_at_most({.all = true}) <= kAlwaysFew + 3 * (std::uint64_t{history_.size()} + ranges_.row_count());
}

SubHistory Expander::expand(Reading reading, const Misses& misses) const { return Expansion(*this, reading).make(misses); }

bool Expander::add_misses_of_seen_writes(Misses& misses, std::size_t most) const {
  const TxnId initial = id_at<TxnId>(history_.transaction_count());
  std::vector<std::pair<TxnId, Rank>> written;
  for (std::size_t i = 0; i < history_.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (may_write(history_, op)) written.emplace_back(history_.transaction(op), ranges_.rank(history_.key(op)));
  }
  for (Rank rank = 0; rank < history_.key_count(); ++rank) {
    if (history_.initial(ranges_.key(rank)) != kNull) written.emplace_back(initial, rank);
  }
  sort_and_unique(written);

  // A new miss may read from a delete, whose transaction the next scan has then seen.
  for (std::size_t before = SIZE_MAX; before != misses.some.size(); sort_and_unique(misses.some)) {
    before = misses.some.size();
    const SubHistory expanded = expand(Reading::at_once, misses);
    const BaseRelations relations(expanded.history);
    for (const Range& range : ranges_.all()) {
      const TxnId own = history_.transaction(range.scan);
      std::vector<TxnId> seen{initial, own};
      for (std::size_t i = index(expanded.history.first_of(own)); expanded.origin[i] != range.scan; ++i) {
        if (!relations.reads(id_at<OpId>(i))) continue;
        const CellId cell = relations.read_cell(id_at<OpId>(i));
        const bool any_value = relations.reads_other(id_at<OpId>(i));
        for (const OpId source : any_value ? relations.on_key(relations.key_of(cell)) : relations.writers(cell))
          seen.push_back(expanded.history.transaction(source));
      }
      sort_and_unique(seen);
      for (const TxnId writer : seen) {
        auto write = std::ranges::lower_bound(written, std::pair(writer, range.begin));
        for (; write != written.end() && *write < std::pair(writer, range.end); ++write)
          misses.some.push_back({range.scan, ranges_.key(write->second)});
      }
      if (misses.some.size() > before + most) {
        misses.some.resize(before);
        return false;
      }
    }
    if (added_at_most(misses) > most) {
      misses.some.resize(before);
      return false;
    }
  }
  return true;
}

SubHistory with_reads(const History& history) {
  const Expander expander(history);
  return expander.expand(history.transactional() ? Reading::at_once : Reading::key_by_key, {.all = expander.has_few_misses()});
}

bool can_match_nothing(const History& history, const History& reads) {
  bool some_is_ok = false;
  for (std::size_t i = 0; i < reads.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!is_read_of_scan(reads, op) || reads.status(op) != Status::ok) continue;
    if (!name_in_file(reads.key_name(reads.key(op))).is_null()) return false;
    some_is_ok = true;
  }
  return some_is_ok && Expander(history).has_few_misses();
}

}  // namespace clio::scans
