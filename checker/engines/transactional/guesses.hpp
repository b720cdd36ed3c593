#pragma once

#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/transactional/theory.hpp"

namespace clio::transactional {

/// The keys that have participants, sorted.
[[nodiscard]] std::vector<KeyId> keys_in_use(const BaseRelations& relations);

/// The ruling's order in the form of Finding::witness.
[[nodiscard]] std::vector<OpId> witness_of(const Transactions& transactions, const Ruling& ruling);

/// Whether the unambiguous reads tell the time better than the file does: it has no times, there are enough such reads, and more than a
/// few of them stand before their sources.
[[nodiscard]] bool needs_guess_of_time(const Accesses& accesses);

/// Orders that are looked for once and then serve all rows of a history. An attempt that the caller's budget cut short is made again.
/// Several threads may ask at once. Lifetime: borrows `relations`.
class Guesses {
 public:
  explicit Guesses(const BaseRelations& relations) : relations_(&relations) {}

  /// An order that explains the unambiguous reads, to stand for time in Likelihood. Empty if a linear number of steps finds none.
  /// Precondition: `certain` leaves all other reads undecided.
  [[nodiscard]] std::span<const OpId> time(const Transactions& certain, Budget& budget);
  /// Spares time() its work. Precondition: `order` is the witness of serializability that it would find.
  void set_time(std::vector<OpId> order);

  /// Satisfied if there is a serial order near the recorded times, otherwise nothing. Precondition: the row ignores real time.
  [[nodiscard]] std::optional<Finding> along_times(const Model& model, Budget& budget);

 private:
  struct Shared {
    std::mutex mutex;
    std::optional<std::vector<OpId>> order;  ///< once set, it stays; empty: none was found
  };

  const BaseRelations* relations_;
  Shared time_, serial_;
};

}  // namespace clio::transactional
