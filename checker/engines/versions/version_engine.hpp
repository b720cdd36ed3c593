#pragma once

#include <mutex>
#include <optional>
#include <set>

#include "checker/engines/engine.hpp"
#include "checker/engines/transactional/accesses.hpp"
#include "checker/engines/versions/sweep.hpp"

namespace clio::versions {

/// Decides the models of a history with Header::version_order, using the other engines. Not thread-safe. Lifetime: borrows `relations`.
class Engine {
 public:
  explicit Engine(const BaseRelations& relations);

  /// Decides the model. With Path::fast, returns unknown instead of searching for sources. Precondition: the model is not defined on a
  /// transformed history (its `change` is Change::none).
  [[nodiscard]] Finding decide(const Model& model, Budget& budget, Path path = Path::automatic);
  /// Returns satisfied if ordering the operations by version (class Sweep) yields a linearization, and otherwise unknown. Precondition: the
  /// history is timed, and has no transactions.
  [[nodiscard]] Finding guess_linearization(Budget& budget);
  /// Decides the model `regular`. If it is violated, the core is a non-linearizable set of operations with at most one read.
  [[nodiscard]] Finding decide_regular(Budget& budget);
  /// Decides whether each read has a possible source that was called before the read returned, as `eventual` requires.
  [[nodiscard]] Finding decide_sources_in_time();

 private:
  /// Tries the quick ways to decide `linearizable` for the key. If it is satisfied, appends the key's linearization to `order`.
  [[nodiscard]] Finding guess_key(Sweep& sweep, KeyId key, Budget& budget, std::vector<OpId>& order);
  [[nodiscard]] Finding decide_by_keys(const Model& model, Budget& budget, Path path);
  [[nodiscard]] Finding decide_by_theory(const Model& model, Budget& budget, Path path);

  const BaseRelations& relations_;
  /// `writing_` treats a timed-out compare-and-set as a plain write. `expecting_` treats it as a compare-and-set that matched.
  TransactionalEngine writing_, expecting_;
  std::optional<transactional::Accesses> accesses_;  // derived when a sweep first fails
  std::once_flag accesses_once_;
  std::set<const Model*> unrefuted_;  // weak models of which Path::fast has found no violation
};

}  // namespace clio::versions
