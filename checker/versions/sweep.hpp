#pragma once

#include <cstdint>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio::versions {

/// Guesses the order of one key's operations from their versions, in O(n log n). It finds the order of nearly every correct history, but
/// never proves a violation. Precondition: the history has no transactions. Lifetime: borrows its arguments.
class Sweep {
 public:
  /// What the order has to respect beside each process's own order.
  enum class Respects : std::uint8_t { nothing_else, real_time, real_time_except_between_reads };

  Sweep(const BaseRelations& relations, Budget& budget);

  /// Appends the key's effective operations to `order` and returns true, or leaves `order` as it is.
  [[nodiscard]] bool append_order(KeyId key, Respects respects, std::vector<OpId>& order);

 private:
  struct Entry {
    std::int64_t version;
    OpId op;
  };
  /// The highest positions among the operations that an operation has to follow.
  struct Floor {
    std::size_t of_updates = 0, of_all = 0;
    void raise(std::size_t position, bool is_update);
  };

  [[nodiscard]] bool chain_writes(KeyId key);
  [[nodiscard]] bool insert_timed_out_writes(KeyId key, std::vector<OpId> spare);
  [[nodiscard]] bool place_operations(Respects respects);
  /// True if the read or compare-and-set can have observed the state after the first `writes` of the chain.
  [[nodiscard]] bool observes(OpId read, std::size_t writes) const;
  [[nodiscard]] std::size_t writes_up_to(std::int64_t version) const;
  /// 2i for the chain's i-th write, and 2i + 1 for a read of it. 0 if the operation has no position from `lowest` on.
  [[nodiscard]] std::size_t position_of(const Entry& operation, std::size_t lowest) const;

  const BaseRelations& relations_;
  const History& history_;
  Budget& budget_;
  std::vector<Entry> chain_;       // the effective writes, by version
  std::vector<Entry> operations_;  // all effective operations, by call; place_operations() replaces versions by positions
  std::vector<Floor> of_process_;
};

}  // namespace clio::versions
