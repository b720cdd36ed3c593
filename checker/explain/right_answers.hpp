#pragma once

#include <cstddef>
#include <vector>

#include "checker/explain/first_wrong.hpp"

namespace clio {

/// A sentence lists at most so many answers.
inline constexpr std::size_t kRightAnswersMax = 3;

/// What an operation could have answered in place of its wrong answer. For `cas` and `contains` an answer is true or false.
struct RightAnswers {
  std::vector<Value> fitting;    ///< an order explains each along with the earlier answers; the nearest to the wrong answer first
  std::vector<Value> undecided;  ///< candidates that were neither confirmed nor refuted, likewise
  bool complete = false;         ///< no answer outside of these two lists fits
  /// For a PredicateObject, in place of answers: some states that reject the operation. If `complete`, no other state fits there.
  std::vector<std::string> rejecting_states = {};
};

/// The answer as RightAnswers has it.
[[nodiscard]] Value answer_of(const History& history, OpId op);

/// Tries other answers for `op` in the prefix of `count` answers, until more than kRightAnswersMax fit or the budget is spent.
/// Precondition: that prefix is violated, and it checks the answer of `op`.
[[nodiscard]] RightAnswers right_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide, Budget& budget);

/// Candidates for the answer of a user's operation: all that its object offers while `decide` searches the prefix. None is confirmed.
[[nodiscard]] RightAnswers offered_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide,
                                           Budget& budget);

}  // namespace clio
