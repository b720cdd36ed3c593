#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "checker/minimise/decide.hpp"

namespace clio {

/// True if the operation has a result that an order must explain. For a lock or a user-defined operation, completion counts as a result.
[[nodiscard]] bool has_answer(const History& history, OpId op);
/// True if the operation never changes its object.
[[nodiscard]] bool only_looks(const History& history, OpId op);
/// True if the model requires `a` to come before `b`, because of real time or session order.
[[nodiscard]] bool must_precede(const History& history, const Model& model, OpId a, OpId b);

/// Builds *prefixes* of a set of operations. A prefix is a weaker history in which only the first n results ("answers") are checked.
/// find_first_wrong() uses prefixes to locate the result at which a violation begins. Results are ordered by response time, or by file
/// order if the history has no times. Borrows the history and the model.
class AnswerPrefixes {
 public:
  /// A callback that modifies an operation while prefix() copies it. The value ids in `row` already belong to `builder`.
  using Edit = std::function<void(OpId op, Operation& row, HistoryBuilder& builder)>;

  /// Precondition: `operations` is sorted, includes every possible source of its reads, and violates the model.
  AnswerPrefixes(const History& history, const Model& model, std::vector<OpId> operations);

  [[nodiscard]] const History& history() const { return *history_; }
  [[nodiscard]] const Model& model() const { return *model_; }
  [[nodiscard]] const std::vector<OpId>& operations() const { return operations_; }
  [[nodiscard]] const std::vector<OpId>& answers() const { return answers_; }

  /// Returns the sorted operations that can affect the first `count` results. Precondition: 0 < count <= answers().size().
  [[nodiscard]] std::vector<OpId> members(std::size_t count) const;
  /// Returns the history of members(count). Only the first `count` results are checked: later reads are omitted, and later updates that
  /// have a result get an unknown outcome.
  [[nodiscard]] SubHistory prefix(std::size_t count, Header header, const Edit& edit = {}) const;

 private:
  [[nodiscard]] bool counts(OpId op, std::size_t count) const;
  [[nodiscard]] bool becomes_unknown(TxnId transaction, std::size_t count) const;

  const History* history_;
  const Model* model_;
  std::vector<OpId> operations_, answers_;
};

/// Bounds on the position of the first wrong result. A result is wrong if no order explains both it and all earlier results.
struct FirstWrong {
  std::size_t fitting = 0;   ///< the length of the longest prefix that is known to have a valid order
  std::size_t violated = 0;  ///< the length of the shortest prefix that is known to have no valid order; 0 if there are no results

  [[nodiscard]] bool found() const { return fitting + 1 == violated; }
};

/// Searches for the first wrong result by bisection. Stops early if the budget runs out or `decide` gives up. `hint` is the operation that
/// the engine blamed (Finding::first_wrong), or kNoOp. The search starts at the hint. For linearizability, the hint also narrows the range.
[[nodiscard]] FirstWrong find_first_wrong(const AnswerPrefixes& prefixes, OpId hint, const Decide& decide, Budget& budget);

/// Decides a history, using at most 1 / `share` of the time that is left in `budget`.
[[nodiscard]] Finding decide_within(const History& history, const Model& model, const Decide& decide, Budget& budget, int share = 1);

}  // namespace clio
