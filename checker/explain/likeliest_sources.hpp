#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checker/engines/likelihood.hpp"
#include "checker/explain/explain.hpp"
#include "checker/explain/shrink.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Which write the store most probably answered a reading from. These are guesses: they choose the story, and prove nothing.
/// A reading is an ok read or compare-and-set. Borrows the history. Precondition: its object is a register.
class LikeliestSources {
 public:
  explicit LikeliestSources(const History& history) : relations_(history), likelihood_(relations_) {}
  LikeliestSources(const LikeliestSources&) = delete;
  LikeliestSources& operator=(const LikeliestSources&) = delete;

  enum class Among : std::uint8_t { all, acknowledged };

  [[nodiscard]] const BaseRelations& relations() const { return relations_; }
  [[nodiscard]] const History& history() const { return relations_.history(); }

  /// The write that the reading's version names, or else the latest that was called before it returned; kInitialValue; a later write if
  /// nothing earlier wrote the value. kNoOp if nothing did.
  [[nodiscard]] OpId source(OpId reading, Among among = Among::all) const;
  /// How many writes have a value that fits the reading. The initial value counts as one.
  [[nodiscard]] std::size_t count(OpId reading) const;
  /// The first acknowledged write of another value that came after `source` and before the reading in real time, or kNoOp. A source that
  /// timed out is taken to have happened at once.
  [[nodiscard]] OpId overwriter(OpId source, OpId reading) const;
  /// A failed write of the value that is later than source(), if no other value was written or read between it and the reading. Otherwise
  /// kNoOp.
  [[nodiscard]] OpId failed_source(OpId reading) const;

 private:
  BaseRelations relations_;
  Likelihood likelihood_;
};

/// The few operations that violate a model if their readings have the likeliest sources.
struct LikeliestViolation {
  std::vector<OpId> operations;  ///< sorted
  std::vector<OpId> as_writes;   ///< the compare-and-sets among them of which only the write matters
};

/// Looks first at `suspect` alone, then at more of the core's readings. Nothing if the guesses show no violation within the budget.
/// Precondition: the history has no transactions, and `suspect` is a reading of the core.
[[nodiscard]] std::optional<LikeliestViolation> likeliest_violation(const LikeliestSources& sources, const Model& model,
                                                                    std::span<const OpId> core, OpId suspect, const Decide& decide,
                                                                    Budget& budget);

/// Shrinking may show a stale read with any write that overwrote its value, or even with a later write of that value. This returns a
/// counterexample with the likeliest source and its first overwriter, if there is a small one. Otherwise it returns `shrunk`.
[[nodiscard]] Shrunk with_likeliest_writes(const History& history, const Model& model, Shrunk shrunk, const Decide& decide, Budget& budget);

}  // namespace clio
