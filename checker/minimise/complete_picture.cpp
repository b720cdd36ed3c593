// Tested by tests/analysis/stories/pictures_test.cpp.
#include "checker/minimise/complete_picture.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "checker/history/bare_part.hpp"
#include "checker/history/user_object.hpp"

namespace clio {
namespace {

bool allows_alone(const History& history, const Model& model, std::span<const OpId> operations, const Decide& decide,
                  const Limits& limits) try {
  constexpr std::uint64_t kStepsMax = 50'000;
  Budget whole(limits);
  Budget turn(whole, kStepsMax);
  return decide(bare_part(history, operations).history, model, turn).answer == Answer::satisfied;
} catch (const UserObjectError&) {  // the script fails without the other operations
  return false;
}

}  // namespace

void complete_picture(const History& history, const Model& model, const Decide& decide, const Limits& limits,
                      Counterexample& counterexample) {
  constexpr std::size_t kDrawnMax = 16;
  std::vector<OpId>& shown = counterexample.shown;
  const std::vector<OpId>& core = counterexample.operations;
  if (shown.empty() || std::ranges::includes(shown, core)) return;
  if (!allows_alone(history, model, shown, decide, limits)) return;
  std::vector<OpId> all;
  std::ranges::set_union(shown, core, std::back_inserter(all));
  if (all.size() <= kDrawnMax) {
    shown = std::move(all);
  } else {
    counterexample.remarks.emplace_back("The violation involves more operations than the picture shows.");
  }
}

}  // namespace clio
