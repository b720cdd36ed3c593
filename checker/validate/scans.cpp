// One state goes through the writes of the order. Each transaction runs on it when it has reached the transaction's snapshot, and its
// writes are then undone. A scan walks only the keys that exist, so an empty range costs a look-up.
// Tested by tests/checker/scans/replay_test.cpp.
#include "checker/validate/scans.hpp"

#include <algorithm>
#include <limits>
#include <numeric>

#include "checker/budget/limit_reached.hpp"
#include "checker/history/scan.hpp"
#include "checker/validate/specification.hpp"
#include "checker/validate/witness.hpp"

namespace clio::validate {

ScanReplay::ScanReplay(const History& history) : history_(history), places_(history.key_count()), state_(history.key_count(), kNull) {
  for (std::size_t k = 0; k < history.key_count(); ++k) keys_.push_back(id_at<KeyId>(k));
  std::ranges::sort(keys_, [&](KeyId a, KeyId b) { return history.key_name(a) < history.key_name(b); });
  for (Place place = 0; place < keys_.size(); ++place) places_[index(keys_[place])] = place;
}

ScanReplay::Outcome ScanReplay::run(std::span<const OpId> order, std::span<const std::uint32_t> snapshots, UnknownCas unknown_cas,
                                    Budget& budget) {
  for (Place place = 0; place < keys_.size(); ++place) write(place, history_.initial(keys_[place]));
  std::vector<std::uint32_t> readers(order.size());
  std::iota(readers.begin(), readers.end(), 0U);  // NOLINT(modernize-use-ranges)
  const auto snapshot_of = [&](std::uint32_t reader) { return snapshots.empty() ? reader : snapshots[reader]; };
  std::ranges::stable_sort(readers, [&](std::uint32_t a, std::uint32_t b) { return snapshot_of(a) < snapshot_of(b); });
  Outcome outcome;
  std::uint32_t committed = 0;
  for (const std::uint32_t reader : readers) {
    stop_if_spent(&budget);
    for (; committed < snapshot_of(reader); ++committed) {
      for (const OpId op : operations(order[committed])) {
        if (takes_effect(op, unknown_cas)) write(places_[index(history_.key(op))], history_.value(op));
      }
    }
    if (history_.status(order[reader]) == Status::ok) check_transaction(order[reader], outcome);
    if (!outcome.wrong.empty()) break;
  }
  return outcome;
}

std::string ScanReplay::wrong_timed_order(std::span<const OpId> order, Budget& budget) {
  std::vector<bool> listed(history_.transaction_count());
  Time latest_call = std::numeric_limits<Time>::min();
  std::vector furthest(history_.process_count(), std::pair(latest_call, OpId{}));  // in each session
  for (const OpId first : order) {
    const TxnId transaction = history_.transaction(first);
    if (history_.first_of(transaction) != first || history_.status(first) == Status::fail || listed[index(transaction)])
      return named(first) + " must not be in the witness: it failed, appears twice, or is not the first operation of a transaction";
    listed[index(transaction)] = true;
    if (latest_end(history_, first) < latest_call)
      return named(first) + " returned before another transaction was called, but is ordered after that transaction";
    latest_call = std::max(latest_call, history_.call(first));
    const std::pair place(history_.call(first), first);
    auto& of_session = furthest[index(history_.process(first))];
    if (history_.status(first) == Status::ok && place < of_session)
      return named(first) + " is ordered after a later transaction of its process";
    of_session = std::max(of_session, place);
  }
  for (std::size_t t = 0; t < listed.size(); ++t) {
    const OpId first = history_.first_of(id_at<TxnId>(t));
    if (!listed[t] && history_.status(first) == Status::ok) return named(first) + " took effect, but is missing from the witness";
  }
  // Models differ on whether a timed-out compare-and-set has to find what it expects.
  const auto is_timed_out = [&](OpId first) { return history_.status(first) == Status::unknown; };
  for (const UnknownCas unknown_cas : {UnknownCas::wrote, UnknownCas::found_expected}) {
    const Outcome outcome = run(order, {}, unknown_cas, budget);
    if (!outcome.missed.empty()) return named(outcome.missed.front().first) + " is a scan that should have returned another row";
    if (!outcome.wrong.empty() || std::ranges::none_of(order, is_timed_out)) return outcome.wrong;
  }
  return {};
}

bool ScanReplay::says(OpId scan, const Value& key, const Value& value) const {
  for (const Value& row : rows_of(history_, scan)) {
    if (row.as_array()->front() == key) return row.as_array()->back() == value;
  }
  const Scan asked(history_, scan);
  const Value* const last = cut_at(history_, scan);
  return value.is_null() && !asked.starts_after(key) && !asked.ends_before(key) &&
         (last == nullptr || (asked.descending ? *last < key : key < *last));
}

std::span<const OpId> ScanReplay::operations(OpId first) {
  operations_.clear();
  for (std::size_t i = 0; i < history_.length_of(history_.transaction(first)); ++i) operations_.push_back(id_at<OpId>(index(first) + i));
  return operations_;
}

bool ScanReplay::takes_effect(OpId op, UnknownCas unknown_cas) const {
  if (history_.kind(op) != Kind::cas) return history_.kind(op) == Kind::write || history_.kind(op) == Kind::erase;
  if (history_.status(op) == Status::ok) return history_.success(op);
  return unknown_cas == UnknownCas::wrote || state_[places_[index(history_.key(op))]] == history_.expected(op);
}

/// Returns what the key held.
ValueId ScanReplay::write(Place place, ValueId value) {
  if (value == kNull && state_[place] != kNull) existing_.erase(place);
  if (value != kNull && state_[place] == kNull) existing_.insert(place);
  return std::exchange(state_[place], value);
}

void ScanReplay::check_transaction(OpId first, Outcome& outcome) {
  std::vector<std::pair<Place, ValueId>> overwritten;
  for (const OpId op : operations(first)) {
    const Place place = places_[index(history_.key(op))];
    const Kind kind = history_.kind(op);
    const bool fits = kind == Kind::scan   ? check_scan(op, outcome)
                      : kind == Kind::read ? state_[place] == history_.value(op)
                                           : kind != Kind::cas || (state_[place] == history_.expected(op)) == history_.success(op);
    if (!fits) outcome.wrong = named(op) + " cannot have its recorded result at this position in the order";
    if (takes_effect(op, UnknownCas::wrote)) overwritten.emplace_back(place, write(place, history_.value(op)));
  }
  for (auto undo = overwritten.rbegin(); undo != overwritten.rend(); ++undo) write(undo->first, undo->second);
}

/// Whether the rows that it returned are right. It notes those that it lacks.
bool ScanReplay::check_scan(OpId op, Outcome& outcome) const {
  constexpr std::size_t kMissedMax = 16;
  const Scan scan(history_, op);
  const auto first_place = [&](auto from, const auto& is_below) {
    return std::partition_point(from, keys_.end(), [&](KeyId key) { return is_below(history_.key_name(key)); });
  };
  const auto begin = first_place(keys_.begin(), [&](const Value& key) { return scan.starts_after(key); });
  std::vector<Place> returned;
  Value small;
  for (const Value& row : rows_of(history_, op)) {
    const auto key = first_place(begin, [&](const Value& other) { return other < row.as_array()->front(); });
    returned.push_back(places_[index(*key)]);
    if (history_.values().at(state_[returned.back()], small) != row.as_array()->back()) return false;
  }
  std::ranges::sort(returned);
  const bool is_cut = cut_at(history_, op) != nullptr;
  const std::size_t missed_max = outcome.missed.size() + kMissedMax;
  const Place lowest = is_cut && scan.descending ? returned.front() : static_cast<Place>(begin - keys_.begin());
  for (auto place = existing_.lower_bound(lowest); place != existing_.end() && outcome.missed.size() < missed_max; ++place) {
    if (scan.ends_before(history_.key_name(keys_[*place])) || (is_cut && !scan.descending && *place > returned.back())) break;
    if (!std::ranges::binary_search(returned, *place) && matches(scan.where, history_.values().at(state_[*place], small)))
      outcome.missed.emplace_back(op, keys_[*place]);
  }
  return true;
}

}  // namespace clio::validate
