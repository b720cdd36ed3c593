// Choices are variables, and what does not go together is a clause. Whoever makes a long order meets thousands of such clauses, but only
// the latest matter: what lies far back is done. So the solver starts afresh with these now and then; earlier choices stay as they are.
// If the order has hardly grown since the last time, it keeps more, so that nothing is forgotten and learnt again for ever.
// Tested by tests/checker/transactional/orders_test.cpp.

#include "checker/engines/transactional/order_choices.hpp"

#include <algorithm>

namespace clio::transactional {

int OrderChoices::literal(const Choice& choice) {
  const auto [a, b] = std::minmax(choice.first, choice.second);
  int& variable = variable_[std::uint64_t{a} << 32 | b];
  if (variable == 0) {
    variable = solver_->new_variable();
    choices_.push_back({a, b});
    solver_->prefer(choice.first == a ? variable : -variable);
  }
  return choice.first == a ? variable : -variable;
}

void OrderChoices::add(const RuledOut& ruled_out) {
  std::vector<int>& clause = clauses_.emplace_back();
  for (const Choice& choice : ruled_out.together) clause.push_back(-literal(choice));
  solver_->add(clause);
}

void OrderChoices::start_afresh() {
  if (ruled_out_.size() > kept_) ruled_out_.erase(ruled_out_.begin(), ruled_out_.end() - static_cast<std::ptrdiff_t>(kept_));
  if (longest_ < longest_at_restart_ + kept_) kept_ += kept_ / 8;
  longest_at_restart_ = longest_;
  choices_.clear();
  variable_.clear();
  clauses_.clear();
  solver_.emplace(*budget_, SatSolver::First::preferences);
  for (const RuledOut& earlier : ruled_out_) add(earlier);
}

std::optional<std::vector<OrderChoices::Choice>> OrderChoices::rule_out(std::vector<Choice> together, std::size_t placed) {
  longest_ = std::max(longest_, placed);
  ruled_out_.push_back({number_++, std::move(together)});
  if (!solver_ || ruled_out_.size() > 4 * kept_)
    start_afresh();
  else
    add(ruled_out_.back());
  if (solver_->solve() != SatSolver::Answer::possible) return std::nullopt;
  std::vector<Choice> turned;
  for (std::size_t i = 0; i < choices_.size(); ++i) {
    Choice choice = choices_[i];
    if (!solver_->holds(static_cast<int>(i) + 1)) std::swap(choice.first, choice.second);
    std::vector<Node>& before = before_[choice.second];
    if (std::ranges::contains(before, choice.first)) continue;
    before.push_back(choice.first);
    std::erase(before_[choice.first], choice.second);
    turned.push_back(choice);
  }
  return turned;
}

std::vector<std::size_t> OrderChoices::refutation() const {
  std::vector<std::size_t> all(ruled_out_.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = i;
  // A refutation stands, and is not to be lost for want of memory to make it smaller.
  for (std::size_t before = all.size() + 1; all.size() < before && solver_->has_room_for_another(all.size());) {
    before = all.size();
    SatSolver solver(*budget_, SatSolver::First::all_alike);
    solver.take_variables_of(*solver_);
    std::vector<int> switches;
    for (const std::size_t i : all) {
      std::vector<int> clause = clauses_[i];
      clause.push_back(-switches.emplace_back(solver.new_variable()));
      solver.add(clause);
    }
    for (const int literal : switches) solver.assume(literal);
    if (solver.solve() != SatSolver::Answer::impossible) break;
    std::vector<std::size_t> fewer;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (solver.blames(switches[i])) fewer.push_back(all[i]);
    }
    all = std::move(fewer);
  }
  for (std::size_t& i : all) i = ruled_out_[i].number;
  return all;
}

}  // namespace clio::transactional
