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
  /// What the order must respect in addition to session order.
  enum class Respects : std::uint8_t { nothing_else, real_time, real_time_except_between_reads };

  Sweep(const BaseRelations& relations, Budget& budget);

  /// On success, appends the key's operations that took effect to `order` and returns true. Otherwise leaves `order` unchanged.
  [[nodiscard]] bool append_order(KeyId key, Respects respects, std::vector<OpId>& order);

 private:
  struct Entry {
    std::int64_t version;
    OpId op;
  };
  /// A lower bound on an operation's position: the highest position among the operations that it must follow.
  struct Floor {
    std::size_t of_updates = 0, of_all = 0;
    void raise(std::size_t position, bool is_update);
  };

  [[nodiscard]] bool chain_writes(KeyId key);
  [[nodiscard]] bool insert_timed_out_writes(KeyId key, std::vector<OpId> spare);
  /// True if the read saw the state before the update in chain_ that has its version, because that update changed nothing.
  [[nodiscard]] bool is_before_own_version(OpId read) const;
  [[nodiscard]] bool place_operations(Respects respects);
  /// True if the read or compare-and-set can have observed the state after the first `writes` entries of chain_.
  [[nodiscard]] bool observes(OpId read, std::size_t writes) const;
  [[nodiscard]] std::size_t writes_up_to(std::int64_t version) const;
  /// Returns the operation's position in the order: 2i for the i-th write in chain_, and 2i + 1 for a read of that write. Returns 0 if no
  /// position at or above `lowest` is possible.
  [[nodiscard]] std::size_t position_of(const Entry& operation, std::size_t lowest) const;

  const BaseRelations& relations_;
  const History& history_;
  Budget& budget_;
  std::vector<Entry> chain_;       // the writes that took effect, sorted by version
  std::vector<Entry> repeats_;     // the other acknowledged writes, which have the version and the value of one in chain_
  std::vector<Entry> operations_;  // the operations that took effect, by call time; place_operations() reuses `version` for their positions
  std::vector<Floor> of_process_;
};

}  // namespace clio::versions
