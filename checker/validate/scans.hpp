#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio::validate {

/// Validates a witness for a history with scans, by replaying it on a complete key-value state. The engines see each scan as a group of
/// reads, but this class runs the original scans. Lifetime: borrows the history.
class ScanReplay {
 public:
  struct Outcome {
    std::string wrong;                           ///< describes a recorded result that the replay contradicts
    std::vector<std::pair<OpId, KeyId>> missed;  ///< for each scan, a few keys that it should have returned but did not
  };

  explicit ScanReplay(const History& history);

  /// Replays the transactions of `order`, each identified by its first operation. Transaction i runs on the state after the first
  /// `snapshots[i]` transactions, or after all earlier transactions if `snapshots` is empty. Throws LimitReached.
  /// Cost: O((operations + rows) log keys), plus, for each scan with a predicate, the number of existing keys in its range.
  [[nodiscard]] Outcome run(std::span<const OpId> order, std::span<const std::uint32_t> snapshots, UnknownCas unknown_cas, Budget& budget);

  /// Checks that `order` is a serial order of all ok transactions that respects real time and session order and produces their results.
  /// Returns a description of the error, or an empty string. Precondition: the history is timed. Throws LimitReached.
  [[nodiscard]] std::string wrong_timed_order(std::span<const OpId> order, Budget& budget);

  /// True if the scan's result shows that `key` had `value`. For a null `value`, true if the scan covered the key but did not return it.
  [[nodiscard]] bool says(OpId scan, const Value& key, const Value& value) const;

 private:
  using Place = std::uint32_t;  ///< the index of a key in key order

  [[nodiscard]] std::span<const OpId> operations(OpId first);
  [[nodiscard]] bool takes_effect(OpId op, UnknownCas unknown_cas) const;
  ValueId write(Place place, ValueId value);
  void check_transaction(OpId first, Outcome& outcome);
  [[nodiscard]] bool check_scan(OpId op, Outcome& outcome) const;

  const History& history_;
  std::vector<KeyId> keys_;    // by place
  std::vector<Place> places_;  // by key
  std::vector<ValueId> state_;
  std::set<Place> existing_;  // the keys whose value is not null
  std::vector<OpId> operations_;
};

}  // namespace clio::validate
