#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// One fault worth telling, and the models that its picture violates.
struct TellingViolation {
  const Counterexample* counterexample;  ///< that of the first verdict; borrowed from the judgement
  std::vector<const Verdict*> verdicts;  ///< their counterexamples are about the same fault, but may need other operations
  std::vector<const Model*> implied;     ///< violated because they imply one of these
  /// The model to name first: of those that the counterexample refutes, one that people know. If models were asked for, it is one of them.
  const Model* headline = nullptr;
  /// Owns `counterexample` if that is a copy with another name: an anomaly is not named after a session guarantee that holds.
  std::shared_ptr<const Counterexample> renamed = nullptr;

  /// The models of `verdicts` other than `headline`.
  [[nodiscard]] std::vector<const Model*> besides_headline() const;
};

/// The violations of a judgement without repetition. If models were asked for, verdicts that share a counterexample are told once.
/// Otherwise each fault that violates a weakest model is told once, in the words of linearizable where real time says more. It is told
/// again if a well-known model such as sequential or causal would be left without a picture. A lesser one may then be in no story.
/// In the order of the verdicts; but what violates `first` comes before everything else, in that model's own words.
[[nodiscard]] std::vector<TellingViolation> telling_violations(const Judgement& judgement, const Model* first = nullptr);

/// A violated verdict that implies no other violated one; of several, the last with a counterexample of its own. Null if none is violated.
[[nodiscard]] const Verdict* weakest_violated(const Judgement& judgement);

/// An anomaly's name for people: "stale read", "non-monotonic read", "own write missed".
[[nodiscard]] std::string anomaly_in_words(std::string name);

/// "linearizable is violated: stale read", "serializable is violated: write skew (G2-item)".
[[nodiscard]] std::string violation_title(const History& history, const Model& model, const Counterexample& counterexample);
/// The part of the title that says what went wrong: "write skew (G2-item)".
[[nodiscard]] std::string anomaly_title(const History& history, const Model& model, const Counterexample& counterexample);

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
