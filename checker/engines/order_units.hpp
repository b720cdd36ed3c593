#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio {

/// The input of a search for a serial order: the transactions on some keys, grouped by session. A plain operation counts as a transaction.
/// A transaction of unknown outcome is omitted if it cannot affect any result. Construction takes O(n log n).
struct OrderUnits {
  /// A transaction's operations on the keys: operations[begin .. end].
  struct Unit {
    std::uint32_t begin, end;
    bool observes;  ///< true if the transaction is read-only
  };
  struct Session {
    std::uint32_t next, end;  ///< a range of `units`
  };
  /// A transaction of unknown outcome, which the search may omit. It can be placed once its session's Session::next has reached `after`.
  struct Optional {
    Unit unit;
    std::uint32_t session, after;
  };

  /// `keys` is sorted. If `session_order` is false, each transaction is treated as a separate session.
  OrderUnits(const BaseRelations& relations, std::span<const KeyId> keys, bool session_order);

  [[nodiscard]] OpId first(const Unit& unit) const { return operations[unit.begin]; }

  std::vector<OpId> operations;
  std::vector<std::uint32_t> key_of;  ///< by index in `operations`: the index of its key in `keys`
  std::vector<Unit> units;            ///< the transactions that certainly took effect
  std::vector<Session> sessions;
  std::vector<Optional> optionals;
};

/// Returns the operations on `keys` that can affect a verdict (BaseRelations::participates()), sorted.
[[nodiscard]] std::vector<OpId> participants_on(const BaseRelations& relations, std::span<const KeyId> keys);

}  // namespace clio
