#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "checker/causes/sightings.hpp"

namespace clio {

/// What the versions of a history prove about a store with one primary at a time. It is empty for any other store.
/// Cost: O(n log n). Lifetime: borrows `history`.
class PrimaryLog {
 public:
  PrimaryLog(const History& history, const Sightings& sightings);

  [[nodiscard]] bool empty() const { return reigns_.empty(); }
  /// The write with which a later primary went back to the log position of `update`, or further. kNoOp unless that proves a loss.
  [[nodiscard]] OpId replacement_of(OpId update) const;
  /// True if a new primary took over after `update`, or while it was running.
  [[nodiscard]] bool is_followed_by_failover(OpId update) const;
  /// True if one primary acknowledged both writes, and gave `earlier` the lower version.
  [[nodiscard]] bool orders(OpId earlier, OpId later) const;
  /// True if the version of `response` is a position in the same log as that of `update`, and no earlier one.
  [[nodiscard]] bool includes(OpId response, OpId update) const;
  /// The first response of `node` whose version is at least that of `update`; kNoOp if there is none. Not thread-safe.
  [[nodiscard]] OpId first_to_reach(OpId update, NodeId node) const;

 private:
  /// The acknowledged writes of one primary, until another node took over.
  struct Reign {
    NodeId node = kNoNode;
    OpId first = kNoOp, last = kNoOp;  // by response
    OpId lowest = kNoOp;               // by position
    OpId lowest_later = kNoOp;         // among the writes of all later reigns
  };
  static constexpr std::uint32_t kNoReign = ~std::uint32_t{0};

  [[nodiscard]] std::int64_t version(OpId op) const { return history_.version(op).value_or(0); }
  [[nodiscard]] std::int64_t epoch(OpId write) const;
  [[nodiscard]] std::int64_t position(OpId write) const;
  [[nodiscard]] const Reign* reign_of(OpId update) const;
  [[nodiscard]] std::vector<OpId> sorted_writes();
  [[nodiscard]] bool find_reigns(const std::vector<OpId>& writes);
  [[nodiscard]] bool clients_follow_primary(const std::vector<OpId>& writes) const;
  void compare_reigns();

  const History& history_;
  std::int64_t versions_per_epoch_ = 0;  // 0 if the versions are plain positions
  std::vector<Reign> reigns_;
  std::vector<std::uint32_t> reign_;                     // by operation
  mutable std::map<NodeId, std::vector<OpId>> records_;  // the responses that raised a node's highest version
};

}  // namespace clio
