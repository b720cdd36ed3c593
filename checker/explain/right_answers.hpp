#pragma once

#include <cstddef>
#include <vector>

#include "checker/explain/first_wrong.hpp"

namespace clio {

/// The maximum number of alternative results that a sentence lists.
inline constexpr std::size_t kRightAnswersMax = 3;

/// The results that an operation could have returned instead of its wrong result. For `cas` and `contains`, a result is true or false.
struct RightAnswers {
  std::vector<Value> fitting;    ///< consistent with the earlier results; the most similar to the wrong result first
  std::vector<Value> undecided;  ///< candidates that were neither confirmed nor refuted, sorted the same way
  bool complete = false;         ///< true if no result outside these two lists is valid
  /// For a PredicateObject, which cannot list results: some states in which the object rejects the operation. If `complete` is true, the
  /// object cannot have been in any other state.
  std::vector<std::string> rejecting_states = {};
};

/// Returns the operation's result in the form that RightAnswers uses.
[[nodiscard]] Value answer_of(const History& history, OpId op);

/// Finds valid results for `op`. It replaces the result of `op` with each candidate in turn, and checks `prefixes.prefix(count)`. Stops
/// when it has found more than kRightAnswersMax, or when the budget runs out.
/// Precondition: that prefix violates the model and includes the result of `op`.
[[nodiscard]] RightAnswers right_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide, Budget& budget);

/// Returns unconfirmed candidates for the result of a user-defined operation: every result that the object produces for `op` while `decide`
/// searches the prefix.
[[nodiscard]] RightAnswers offered_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide,
                                           Budget& budget);

}  // namespace clio
