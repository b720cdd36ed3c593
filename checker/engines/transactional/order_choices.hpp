#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/engines/sat_solver.hpp"
#include "checker/engines/transactional/transactions.hpp"
#include "checker/limits.hpp"

namespace clio::transactional {

/// The decisions of a search for an order. Each decision orders a pair of transactions that write the same key or set element. A pair is
/// added only when the search needs to decide it. Lifetime: borrows the budget.
class OrderChoices {
 public:
  struct Choice {
    Node first, second;
  };
  explicit OrderChoices(Budget& budget) : budget_(&budget) {}

  /// The writers that must come before `writer`.
  [[nodiscard]] std::span<const Node> before(Node writer) const {
    const auto found = before_.find(writer);
    return found == before_.end() ? std::span<const Node>() : std::span<const Node>(found->second);
  }
  /// Records that the choices in `together` cannot all hold. Returns the choices that were added or reversed to avoid that combination.
  /// Returns `nullopt` if no consistent choices remain or a limit of the budget was reached. `placed` is the length of the order so far.
  [[nodiscard]] std::optional<std::vector<Choice>> rule_out(std::vector<Choice> together, std::size_t placed);
  /// After rule_out() has returned `nullopt`, returns the calls to rule_out() that caused the contradiction. Calls are numbered from 0.
  [[nodiscard]] std::vector<std::size_t> refutation() const;

 private:
  struct RuledOut {
    std::size_t number;
    std::vector<Choice> together;
  };
  void add(const RuledOut& ruled_out);
  [[nodiscard]] int literal(const Choice& choice);
  void start_afresh();

  Budget* budget_;
  std::optional<SatSolver> solver_;
  std::vector<RuledOut> ruled_out_;
  std::vector<std::vector<int>> clauses_;  // one for each entry of ruled_out_
  std::size_t number_ = 0, kept_ = 128;
  std::size_t longest_ = 0, longest_at_restart_ = 0;  // the largest `placed`
  std::vector<Choice> choices_;                       // the choice that each SAT variable stands for; variable 1 is at index 0
  std::unordered_map<std::uint64_t, int> variable_;
  std::unordered_map<Node, std::vector<Node>> before_;
};

}  // namespace clio::transactional
