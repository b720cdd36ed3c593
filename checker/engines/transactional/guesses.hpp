#pragma once

#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/transactional/theory.hpp"

namespace clio::transactional {

/// Returns the keys with at least one operation that can affect a verdict (BaseRelations::participates()), sorted.
[[nodiscard]] std::vector<KeyId> keys_in_use(const BaseRelations& relations);

/// Converts the order of transactions in `ruling` to the form of Finding::witness.
[[nodiscard]] std::vector<OpId> witness_of(const Transactions& transactions, const Ruling& ruling);

/// True if Guesses::time() should be used to guess the order of the transactions. That is the case if the history has no times, and the
/// file's order is misleading because reads often appear before their only possible source.
[[nodiscard]] bool needs_guess_of_time(const Accesses& accesses);

/// Guesses orders of a history's transactions, and caches them so that the checks of all models can share them. If the caller's budget runs
/// out during a guess, nothing is cached, and the next call tries again. Thread-safe. Lifetime: borrows `relations`.
class Guesses {
 public:
  explicit Guesses(const BaseRelations& relations) : relations_(&relations) {}

  /// Guesses the order in which the transactions ran, for Likelihood to use in place of recorded times. Empty if no order is found in a
  /// linear number of steps. Precondition: `certain` assigns a source only to the reads that have a single possible source.
  [[nodiscard]] std::span<const OpId> time(const Transactions& certain, Budget& budget);
  /// Stores the result for time(), so that time() need not compute it. Precondition: `order` is the serial order that time() would find.
  void set_time(std::vector<OpId> order);

  /// Looks for a serial order that roughly follows the recorded times. Returns satisfied if it finds one, otherwise `nullopt`.
  /// Precondition: the model ignores real time.
  [[nodiscard]] std::optional<Finding> along_times(const Model& model, Budget& budget);

 private:
  struct Shared {
    std::mutex mutex;
    std::optional<std::vector<OpId>> order;  ///< never changes once set; an empty order means that none was found
  };

  const BaseRelations* relations_;
  Shared time_, serial_;
};

}  // namespace clio::transactional
