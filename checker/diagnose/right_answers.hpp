#pragma once

#include <cstddef>
#include <vector>

#include "checker/minimise/first_wrong.hpp"

namespace clio {

/// The maximum number of alternative results that a sentence lists.
inline constexpr std::size_t kRightAnswersMax = 3;

/// The results that an operation could have returned instead of its wrong result. For `cas` and `contains`, a result is true or false.
struct RightAnswers {
  std::vector<Value> fitting;    ///< consistent with all earlier results; sorted by similarity to the wrong result, closest first
  std::vector<Value> undecided;  ///< candidates that were neither confirmed nor refuted, sorted the same way
  bool complete = false;         ///< true if every valid result is in `fitting` or `undecided`
  /// Set only for a PredicateObject, which cannot list valid results. An explanation instead shows these states, in which the object
  /// rejects the operation. If `complete` is true, the object cannot have been in any other state.
  std::vector<std::string> rejecting_states = {};
};

/// Returns the operation's recorded result. For `cas` and `contains`, that is true or false. A set's elements are sorted.
[[nodiscard]] Value answer_of(const History& history, OpId op);

/// Finds results that `op` could have returned. It guesses candidates, and tries each as the result of `op` in `prefixes.prefix(count)`,
/// the history up to result number `count`. Stops when more than kRightAnswersMax candidates fit, or when the budget runs out.
/// Precondition: that prefix violates the model and includes the result of `op`.
[[nodiscard]] RightAnswers right_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide, Budget& budget);

/// Collects the candidates for right_answers() if `op` is user-defined. It checks `prefixes.prefix(count)` with `decide`, and records each
/// result that the object computes for `op` along the way. It returns them in `undecided`, because they may not fit.
[[nodiscard]] RightAnswers offered_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide,
                                           Budget& budget);

}  // namespace clio
