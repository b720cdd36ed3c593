// Tested by tests/checker/evidence/explaining_time_test.cpp.

#include "checker/minimise/explaining_time.hpp"

#include <algorithm>

#include "checker/models/judged_as.hpp"

namespace clio {
namespace {

constexpr ExplainingTime::Duration kTellingTime = std::chrono::seconds(1);
constexpr std::size_t kAlwaysShrunkMax = 64;  // operations; the counterexamples of such histories do not depend on the machine's load

bool told_by_cycle(const History& history, const Model& model) {
  if (history.object() != Object::list && history.object() != Object::set) return history.object() == Object::register_;
  return history.transactional() || model.unit == Unit::transaction;
}

}  // namespace

ExplainingTime::ExplainingTime(const History& history, const Model& model, const Limits& limits, Duration verdict_time)
    : brief_(history.size() > kAlwaysShrunkMax && !told_by_cycle(history, model) && limits.explain_briefly && limits.explain_time),
      whole_(limits.explain_time),
      telling_(std::max(kTellingTime, verdict_time)),
      sweeping_(4 * telling_) {
  if (!whole_) return;
  const Duration most = std::max(*whole_, kStepMin);
  if (brief_) whole_ = std::min(*whole_, telling_);
  sweeping_ = limits.explain_briefly ? std::min(sweeping_, most) : most;
  telling_ = limits.explain_briefly ? std::min(telling_, most) : most;
  // Shrinking may use up a timeout. The story and the validation must fit into a second one.
  if (limits.explain_briefly && limits.time && *limits.time <= most) telling_ = std::min(telling_, std::max(most / 2, kStepMin));
}

}  // namespace clio
