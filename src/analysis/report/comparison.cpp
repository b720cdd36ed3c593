// How two models relate: by the lattice, or by the first example that one allows and the other does not.
//
// Tested by tests/analysis/report/comparison_test.cpp, which also holds the examples against histories/classics/separates_*.
#include "src/analysis/report/comparison.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/schedule/schedule.hpp"
#include "checker/check.hpp"
#include "checker/support/assert.hpp"
#include "checker/textbook/textbook.hpp"

namespace clio {
namespace {

/// The different histories of reads and writes in histories/classics/separates_*, the shortest first.
/// clio-find-separations has searched for them.
constexpr std::array kShortestSeparations{
    "P1: W(x)1 R(x)-\n",
    "P1: R(x)1\nP2:       W(x)1\n",
    "P1: [R(x)1] [W(x)1]\n",
    "P1: [W(x)1] [R(x)-]\n",
    "P1: [R(x)1]\nP2:         [W(x)1]\n",
    "P1: W(x)1 R(x)1 R(x)-\n",
    "P1:       R(x)1 R(x)-\nP2: W(x)1\n",
    "P1: W(x)1\nP2: [R(x)- R(x)1]\n",
    "P1: W(x)1\nP2: [R(x)1 R(x)-]\n",
    "P1: [W(x)1] [R(x)1] [R(x)-]\n",
    "P1:         [R(x)1] [R(x)-]\nP2: [W(x)1]\n",
    "P1: W(x)1 W(x)2 R(x)2 R(x)-\n",
    "P1: W(x)1 W(y)1 R(y)1 R(x)-\n",
    "P1: R(x)1 W(x)2\nP2:             R(x)2 W(x)1\n",
    "P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1\n",
    "P1: W(x)1 R(x)2 R(x)1\nP2: W(x)2\n",
    "P1: W(x)1 R(y)-\nP2: W(y)1 R(x)-\n",
    "P1:             R(x)1 R(x)-\nP2: W(x)2 W(x)1\n",
    "P1:             R(x)1 R(y)-\nP2: W(y)1 W(x)1\n",
    "P1: W(x)1 W(x)2 [R(x)- R(x)2]\n",
    "P1: W(x)1 W(y)1\nP2:             [R(x)- R(y)1]\n",
    "P1: [R(x)- W(x)1]\nP2: [R(x)- W(x)2]\n",
    "P1: [R(x)- W(y)1]\nP2: [W(x)1 R(y)-]\n",
    "P1: [R(x)1 W(x)2]\nP2: [R(x)2 W(x)1]\n",
    "P1: [W(x)1] [R(y)-]\nP2: [W(y)1] [R(x)-]\n",
    "P1: R(x)1 R(y)- W(y)1\nP2:                   R(y)1 W(x)1\n",
    "P1: R(x)1 W(x)2 R(x)2\nP2:             R(x)2 W(x)1\n",
    "P1: W(x)1 R(x)1 R(x)2 R(x)1\nP2: W(x)2\n",
    "P1:       R(x)1 W(x)2 R(x)2 R(x)-\nP2: W(x)1\n",
    "P1:       R(x)1 W(y)1 R(y)1 R(x)-\nP2: W(x)1\n",
    "P1: W(x)1\nP2:       R(x)1 W(y)1\nP3:                   [R(y)1 R(x)-]\n",
    "P1: W(x)1 R(y)-       R(y)1 R(x)1\nP2: W(y)2 W(x)2 W(y)1\n",
    "P1: W(x)1 R(x)1 R(x)2 W(y)1 R(y)1 R(x)1 R(x)2\nP2: W(x)2\n",
    "P1: W(x)1 W(y)1\nP2: W(x)2 W(y)2\nP3:             R(y)1 R(x)2 R(y)2 R(x)1\n",
    "P1: W(x)1 W(y)1\nP2: W(y)2 W(x)2\nP3:             R(x)2 R(x)1 R(y)1 R(y)2\n",
};

/// Written by hand, for the pairs that the search does not cover.
constexpr std::array kOtherSeparations{
    "P1: W(x)1\nP2:          R(x)-\n",
    "P1: W(x)1\nP2:       R(x)-:final\n",
    "P1: W(x)1---------\nP2:    R(x)1 R(x)-\n",
    "P1: W(x)1 R(x)- R(x)1:final\n",
    "P1: W(x)1 W(x)2\nP2:             R(x)1:final\n",
    "P1: W(x)1\nP2:       R(x)1 R(x)- R(x)1:final\n",
    "P1: W(x)1 W(y)1\nP2:             R(y)1 R(x)- R(x)1:final R(y)1:final\n",
    "P1: W(x)1\nP2:       R(x)1 W(y)1\nP3:                   R(y)1 R(x)- R(x)1:final R(y)1:final\n",
    "P1: W(x)1--------------------\nP2:   R(x)1 W(y)1\nP3:               R(y)1 R(x)-\n",
    "P1: R(x)1\nP1:     W(y)1\nP2: R(y)1\nP2:     W(x)1\n",
    "P1: W(x)1\nP2: W(x)2\nP3:       R(x)1:final\nP4:       R(x)2:final\n",
    "P1: C(x)null>1\nP2: C(x)null>2\n",
    "P1: C(x)1>2\nP2: C(x)2>1\n",
    "P1: C(x)1>2\nP2: C(x)2>1\nP3:         R(x)1:final\n",
    "# object: set\nP1: A(s)1----\nP2: A(s)2----\nP3:  R(s)[1]\nP4:  R(s)[2]\n",
};

bool is_among(std::span<const Model* const> models, const Model& model) {
  return std::ranges::any_of(models, [&](const Model* other) { return *other == model; });
}

/// The lattice, and what joins its two halves on a history without transactions: there, serializable is sequential, and
/// strict-serializable is linearizable.
bool implies_where_both_judge(const Model& from, const Model& to) {
  if (implies(from, to)) return true;
  if (textbook::is_schedule_model(from) || textbook::is_schedule_model(to)) return false;
  if (from.unit == Unit::operation && to.unit == Unit::transaction) {
    const bool orders_each_key = from == kBoundedStaleness || implies(from, kCache);
    if (orders_each_key && implies(kAdyaSerializable, to)) return true;          // one key after the other, since sessions do not count
    if (implies(from, kWeakCausal) && implies(kReadCommitted, to)) return true;  // it only asks that causality has no cycle
    return (implies(from, kSequential) && implies(kSerializable, to)) || from == kLinearizable;
  }
  if (from.unit != Unit::transaction || to.unit != Unit::operation) return false;
  return (implies(from, kSerializable) && implies(kSequential, to)) || (from == kStrictSerializable && implies(kLinearizable, to));
}

std::optional<SeparatingHistory> separating(std::string text, const Model& from, const Model& to, bool gaps) {
  HistoryOrErrors history = recognises_schedule(text) ? read_schedule(text) : read_lecture(text);
  CLIO_ASSERT(history.has_value());
  if (BaseRelations(*history).gaps() != gaps || check(*history, from, {.explain = false}).answer != Answer::satisfied) return std::nullopt;
  Verdict verdict = check(*history, to);
  if (!verdict.counterexample) return std::nullopt;
  return SeparatingHistory{std::move(text), std::move(history).value(), *std::move(verdict.counterexample), {}};
}

/// `gaps`: whether the operations of each process lie apart in time.
std::optional<SeparatingHistory> first_separating(const Model& from, const Model& to, bool gaps) {
  if (from == kViewSerializable && to == kConflictSerializable) return separating("r1(A) w2(A) w1(A) w3(A)\n", from, to, gaps);
  const bool of_operations = is_among(operation_models(), from) && is_among(operation_models(), to);
  const bool of_transactions = is_among(transaction_models(), from) && is_among(transaction_models(), to);
  const std::string header = from == kBoundedStaleness ? "# staleness: 100\n" : to == kBoundedStaleness ? "# staleness: 1\n" : "";
  const auto first_of = [&](std::span<const char* const> texts) -> std::optional<SeparatingHistory> {
    for (const std::string_view text : texts) {
      if (of_operations && text.contains('[')) continue;
      if (std::optional<SeparatingHistory> found = separating(header + std::string(text), from, to, gaps)) return found;
    }
    return std::nullopt;
  };
  std::optional<SeparatingHistory> found;
  if (from.change != Change::none || to.change != Change::none) found = first_of(kOtherSeparations);  // these show what the model is for
  if (!found) found = first_of(kShortestSeparations);
  if (!found) return first_of(kOtherSeparations);
  if (of_transactions) found->smallest_among = "reads and writes in up to three transactions on two keys";
  if (of_operations) found->smallest_among = "plain reads and writes on two keys";
  return found;
}

}  // namespace

ModelRelation relation_between(const Model& from, const Model& to) {
  if (implies_where_both_judge(from, to)) return {.from = &from, .to = &to, .implies = Implies::always};
  std::optional<SeparatingHistory> example = first_separating(from, to, true);
  if (!example) example = first_separating(from, to, false);
  const Implies answer = example ? Implies::no : Implies::unknown;
  return {&from, &to, answer, std::move(example)};
}

}  // namespace clio
