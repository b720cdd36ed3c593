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

/// True if the file's order is a poor substitute for time, so that Guesses::time() should be used. That is the case if the history has no
/// times, enough reads have only one possible source, and more than a few of those reads appear in the file before their sources.
[[nodiscard]] bool needs_guess_of_time(const Accesses& accesses);

/// Caches the guessed orders that all models of a history share. If the caller's budget runs out during a guess, nothing is cached, and the
/// next call tries again. Thread-safe. Lifetime: borrows `relations`.
class Guesses {
 public:
  explicit Guesses(const BaseRelations& relations) : relations_(&relations) {}

  /// Returns an order of the transactions that class Likelihood can use in place of recorded times. The order explains the reads that have
  /// only one possible source. Empty if no order is found in a linear number of steps. Precondition: `certain` assigns no source to the
  /// other reads.
  [[nodiscard]] std::span<const OpId> time(const Transactions& certain, Budget& budget);
  /// Stores the result for time(), so that time() need not compute it. Precondition: `order` is the serial order that time() would find.
  void set_time(std::vector<OpId> order);

  /// Returns satisfied if a serial order near the recorded times is found, otherwise `nullopt`. Precondition: the model ignores real time.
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
