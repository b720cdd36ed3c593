// The limits count steps and bytes, so the answer is the same on every machine.
//
// Tested by tests/analysis/stories/pictures_test.cpp.
#include "src/analysis/judgement/picture_check.hpp"

#include "checker/check.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/user_object.hpp"
#include "checker/validate/validate.hpp"

namespace clio {

bool also_shows(const History& history, const Counterexample& counterexample, const Model& model) try {
  constexpr std::size_t kDrawnMax = 16;
  constexpr std::uint64_t kStepsMax = 20'000;
  constexpr std::size_t kSearchBytesMax = std::size_t{1} << 20;
  const std::vector<OpId>& drawn = counterexample.shown.empty() ? counterexample.operations : counterexample.shown;
  if (drawn.size() > kDrawnMax) return false;
  const CheckOptions briefly{.limits = {.search_memory = kSearchBytesMax}, .explain = false};
  if (check(bare_part(history, drawn).history, model, briefly).answer != Answer::violated) return false;
  // The validator knows no asynchronous model.
  if (model.change != Change::none) return true;
  return validate_counterexample(history, model, counterexample.operations, kStepsMax) == Confirmation::confirmed;
} catch (const UserObjectError&) {  // the script fails without the operations that are not drawn
  return false;
}

}  // namespace clio
