#pragma once

#include <cadical.hpp>

#include "checker/limits.hpp"

namespace clio {

/// Lets a budget end a run of the solver. To be disconnected before either of the two goes. Lifetime: borrows the budget.
class BudgetTerminator final : public CaDiCaL::Terminator {
 public:
  explicit BudgetTerminator(Budget& budget) : budget_(&budget) {}
  bool terminate() override { return budget_->spent(); }

 private:
  Budget* budget_;
};

/// Keeps the solver from printing, and from adding variables of its own (CaDiCaL 3), which the caller's next ones would collide with.
inline void set_usual_options(CaDiCaL::Solver& solver) {
  solver.set("quiet", 1);
  solver.set("profile", 0);  // a system call at each change of phase
  solver.set("factor", 0);
}

}  // namespace clio
