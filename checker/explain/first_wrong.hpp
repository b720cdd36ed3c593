#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "checker/explain/explain.hpp"

namespace clio {

/// True if the operation returned something that an order has to explain. That a lock or a user's operation completed is an answer too.
[[nodiscard]] bool has_answer(const History& history, OpId op);
/// True if the operation never changes its object.
[[nodiscard]] bool only_looks(const History& history, OpId op);
/// True if every order of the model has `a` before `b`, by real time or by session order.
[[nodiscard]] bool must_precede(const History& history, const Model& model, OpId a, OpId b);

/// Some operations of a history, and the weaker histories in which only their first answers count. Answers are in the order of their
/// responses, or in that of the file if it has no times. Borrows the history and the model.
class AnswerPrefixes {
 public:
  /// Changes an operation whose values are already those of the builder.
  using Edit = std::function<void(OpId op, Operation& row, HistoryBuilder& builder)>;

  /// Precondition: `operations` is sorted, closed (see Removal), and violates the model.
  AnswerPrefixes(const History& history, const Model& model, std::vector<OpId> operations);

  [[nodiscard]] const History& history() const { return *history_; }
  [[nodiscard]] const Model& model() const { return *model_; }
  [[nodiscard]] const std::vector<OpId>& operations() const { return operations_; }
  [[nodiscard]] const std::vector<OpId>& answers() const { return answers_; }

  /// The operations that matter to the first `count` answers, sorted. Precondition: 0 < count <= answers().size().
  [[nodiscard]] std::vector<OpId> members(std::size_t count) const;
  /// Their history. Later reads are left out, and other operations with a later answer have an unknown outcome.
  [[nodiscard]] SubHistory prefix(std::size_t count, Header header, const Edit& edit = {}) const;

 private:
  [[nodiscard]] bool counts(OpId op, std::size_t count) const;
  [[nodiscard]] bool becomes_unknown(TxnId transaction, std::size_t count) const;

  const History* history_;
  const Model* model_;
  std::vector<OpId> operations_, answers_;
};

/// Where the first answer is that no order explains along with the earlier ones.
struct FirstWrong {
  std::size_t fitting = 0;   ///< so many answers are known to fit an order
  std::size_t violated = 0;  ///< so many are known to fit none; 0 if there are no answers

  [[nodiscard]] bool found() const { return fitting + 1 == violated; }
};

/// Bisects until the answer is found, the budget is spent, or `decide` gives up. `hint` is Finding::first_wrong, or kNoOp. Under
/// linearizability it narrows the range; under other models it only says where to begin.
[[nodiscard]] FirstWrong find_first_wrong(const AnswerPrefixes& prefixes, OpId hint, const Decide& decide, Budget& budget);

/// Decides a history within the time that `budget` has left, divided by `share`.
[[nodiscard]] Finding decide_within(const History& history, const Model& model, const Decide& decide, Budget& budget, int share = 1);

}  // namespace clio
