#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/relations/base_relations.hpp"

namespace clio {

/// What a search for one order has to place: the transactions on some keys, session by session. A plain operation is a transaction of
/// one. Unknown transactions whose effect no answer can show are left out. Cost: O(n log n).
struct OrderUnits {
  /// What a transaction does to the keys: operations[begin .. end].
  struct Unit {
    std::uint32_t begin, end;
    bool observes;  ///< and nothing else
  };
  struct Session {
    std::uint32_t next, end;  ///< of `units`
  };
  /// An unknown transaction. It may come once its session has come to `after`.
  struct Optional {
    Unit unit;
    std::uint32_t session, after;
  };

  /// `keys` is sorted. Without `session_order` each transaction is a session of its own.
  OrderUnits(const BaseRelations& relations, std::span<const KeyId> keys, bool session_order);

  [[nodiscard]] OpId first(const Unit& unit) const { return operations[unit.begin]; }

  std::vector<OpId> operations;
  std::vector<std::uint32_t> key_of;  ///< by place in `operations`: a place in `keys`
  std::vector<Unit> units;            ///< those that certainly took effect
  std::vector<Session> sessions;
  std::vector<Optional> optionals;
};

/// The participants on the keys, sorted.
[[nodiscard]] std::vector<OpId> participants_on(const BaseRelations& relations, std::span<const KeyId> keys);

}  // namespace clio
