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

/// Runs a history with scans on whole states, in the order of a witness. It knows nothing of the reads that the engines got for the scans.
/// Lifetime: borrows the history.
class ScanReplay {
 public:
  struct Outcome {
    std::string wrong;                           ///< an answer that the order contradicts
    std::vector<std::pair<OpId, KeyId>> missed;  ///< for each scan a few rows that it should have returned too
  };

  explicit ScanReplay(const History& history);

  /// `order` names transactions by their first operations. Each runs on the state after the first `snapshots[i]` of them, or after all
  /// before it if that is empty. Cost: O((operations + rows) log keys), and under a predicate the keys that exist in each range.
  /// Throws LimitReached.
  [[nodiscard]] Outcome run(std::span<const OpId> order, std::span<const std::uint32_t> snapshots, UnknownCas unknown_cas, Budget& budget);

  /// What keeps the order from being a serial one of all ok transactions that keeps real time and session order, and gives their answers.
  /// Empty if nothing does. Precondition: the history is timed. Throws LimitReached.
  [[nodiscard]] std::string wrong_timed_order(std::span<const OpId> order, Budget& budget);

  /// Whether the scan says that the key held this value. Null stands for any that it would not have returned.
  [[nodiscard]] bool says(OpId scan, const Value& key, const Value& value) const;

 private:
  using Place = std::uint32_t;  ///< of a key, in the order of keys

  [[nodiscard]] std::span<const OpId> operations(OpId first);
  [[nodiscard]] bool takes_effect(OpId op, UnknownCas unknown_cas) const;
  ValueId write(Place place, ValueId value);
  void check_transaction(OpId first, Outcome& outcome);
  [[nodiscard]] bool check_scan(OpId op, Outcome& outcome) const;

  const History& history_;
  std::vector<KeyId> keys_;    // by place
  std::vector<Place> places_;  // by key
  std::vector<ValueId> state_;
  std::set<Place> existing_;  // those that do not hold null
  std::vector<OpId> operations_;
};

}  // namespace clio::validate
