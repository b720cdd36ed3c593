#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "src/judgement/judgement.hpp"

namespace clio {

/// One reason worth telling, and the verdicts that it explains, the first of which it was found for.
struct TellingViolation {
  const Counterexample* counterexample;  ///< borrowed from the judgement
  std::vector<const Verdict*> verdicts;  ///< violated for this very reason
  std::vector<const Model*> implied;     ///< violated because they imply one of these
  /// The model to name first: of those that the counterexample refutes, one that people know. A lost append refutes cache, but its
  /// headline is linearizable. If models were asked for, it is one of them.
  const Model* headline = nullptr;

  /// The models of `verdicts` other than `headline`.
  [[nodiscard]] std::vector<const Model*> besides_headline() const;
};

/// The violations of a judgement without repetition: verdicts that share a counterexample are told once; and where nobody asked for
/// particular models, the reason against a weak model stands for the stronger ones too. In the order of the verdicts; but what violates
/// `first` comes before everything else, in that model's own words.
[[nodiscard]] std::vector<TellingViolation> telling_violations(const Judgement& judgement, const Model* first = nullptr);

/// An anomaly's name for people: "stale read", "non-monotonic read", "own write missed".
[[nodiscard]] std::string anomaly_in_words(std::string name);

/// "linearizable is violated: stale read", "serializable is violated: write skew (G2-item)".
[[nodiscard]] std::string violation_title(const History& history, const Model& model, const Counterexample& counterexample);

/// The chain of reasons, step by step: the lines of the proof or, if there is none, the edges of the cycle.
[[nodiscard]] std::vector<std::string> proof_steps(const History& history, const Counterexample& counterexample);

/// These operations and those of the cycle, sorted.
[[nodiscard]] std::vector<OpId> with_cycle(std::vector<OpId> operations, const Counterexample& counterexample);

/// What a figure shows of a counterexample.
struct DrawnOperations {
  std::vector<OpId> operations;  ///< sorted, with those of the cycle
  std::string left_out;          ///< "not drawn: 5 operations of the counterexample"; empty if all are drawn
};
/// All operations of a small cycle; otherwise those that the explanation is about. `size_max` is as in excerpt_of().
[[nodiscard]] DrawnOperations drawn_operations(const History& history, const Model& model, const Counterexample& counterexample,
                                               std::size_t size_max);

}  // namespace clio
