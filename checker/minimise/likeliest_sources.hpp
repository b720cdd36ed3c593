#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/likelihood.hpp"
#include "checker/minimise/decide.hpp"
#include "checker/minimise/shrink.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Guesses which write each reading observed, where a *reading* is an ok read or compare-and-set. The guesses only determine which story is
/// told; they prove nothing. Borrows the history. Precondition: the history's object is a register.
class LikeliestSources {
 public:
  explicit LikeliestSources(const History& history) : relations_(history), likelihood_(relations_) {}
  LikeliestSources(const LikeliestSources&) = delete;
  LikeliestSources& operator=(const LikeliestSources&) = delete;

  enum class Among : std::uint8_t { all, acknowledged };

  [[nodiscard]] const BaseRelations& relations() const { return relations_; }
  [[nodiscard]] const History& history() const { return relations_.history(); }

  /// Returns the write that the reading most likely observed, which may be kInitialValue. Returns kNoOp if the value was never written.
  /// Likelihood (likelihood.hpp) describes how the candidates are ranked.
  [[nodiscard]] OpId source(OpId reading, Among among = Among::all) const;
  /// The number of writes whose value matches the reading. The initial value counts as a write.
  [[nodiscard]] std::size_t count(OpId reading) const;
  /// Returns the first acknowledged write of another value that lies between `source` and the reading in real time, or kNoOp. A source that
  /// timed out is assumed to have taken effect immediately.
  [[nodiscard]] OpId overwriter(OpId source, OpId reading) const;
  /// Detects a likely aborted read: returns a failed write that explains the reading's value better than source() does, or kNoOp.
  /// Typically, the failed write is more recent than source(), and no other value has been written or read since it failed.
  [[nodiscard]] OpId failed_source(OpId reading) const;

 private:
  BaseRelations relations_;
  Likelihood likelihood_;
};

/// A small set of operations that violates a model if each reading has its likeliest source.
struct LikeliestViolation {
  std::vector<OpId> operations;  ///< sorted
  std::vector<OpId> as_writes;   ///< the compare-and-sets in `operations` that are treated as plain writes
};

/// Searches for a violation in which each reading has its likeliest source. It first considers only the reading `suspect`, and then adds
/// more readings from `core`. Returns nullopt if the guessed sources reveal no violation within the budget.
/// Precondition: the history has no transactions, and `suspect` is a reading of the core.
[[nodiscard]] std::optional<LikeliestViolation> likeliest_violation(const LikeliestSources& sources, const Model& model,
                                                                    std::span<const OpId> core, OpId suspect, const Decide& decide,
                                                                    Budget& budget);

/// Makes a counterexample with a stale read easier to understand. The writes that shrinking keeps do prove the read stale, but may be far
/// from the actual fault. This function replaces them with the read's likeliest source and the first write that overwrote that source.
/// Returns `shrunk` unchanged if these writes do not produce a small counterexample.
[[nodiscard]] Shrunk with_likeliest_writes(const History& history, const Model& model, Shrunk shrunk, const Decide& decide, Budget& budget);

}  // namespace clio
