#include "checker/engines/linearizable/foresight.hpp"

#include <algorithm>

#include "checker/objects/object_state.hpp"

namespace clio::linearizable {
namespace {

class RunningSum {
 public:
  explicit RunningSum(const ObjectProblem& problem) : space_(problem.space()), sum_(space_->initial()) {}

  void add(const ObjectProblem::Item& item) {
    if (item.observes) return;
    sum_ = space_->step(sum_, item.op).value_or(sum_);
    if (space_->bytes() > kForgetAt) sum_ = space_->compact(sum_);
  }
  [[nodiscard]] bool exceeds(OpId read) const { return space_->exceeds(sum_, read); }
  [[nodiscard]] bool falls_short_of(OpId read) const { return !exceeds(read) && !space_->step(sum_, read); }

 private:
  static constexpr std::size_t kForgetAt = 1 << 16;
  std::unique_ptr<ObjectSpace> space_;
  StateId sum_;
};

}  // namespace

Foresight::Foresight(const ObjectProblem& problem, const Timeline& times) {
  const History& history = problem.relations->history();
  if (history.object() != Object::counter) return;
  const auto value = [&](std::uint32_t item) { return history.value_at(history.value(problem.items[item].op)); };
  for (std::uint32_t i = 0; i < problem.items.size(); ++i) {
    if (!problem.items[i].observes && value(i) < Value(0)) return;
  }
  least_reads_.assign(times.by_call.size() + 1, kNoRead);
  for (std::size_t p = times.by_call.size(); p-- > 0;) {
    const std::uint32_t i = times.by_call[p], least = least_reads_[p + 1];
    least_reads_[p] = problem.items[i].observes && (least == kNoRead || value(i) < value(least)) ? i : least;
  }
  RunningSum least(problem), most(problem);  // of what was certainly added, and of what can have been
  std::uint32_t arrived = 0;
  for (std::uint32_t layer = 0; layer < times.layers() && contradicting_.empty(); ++layer) {
    const std::uint32_t i = times.leaving[layer], later = least_reads_[times.arrived[layer]];
    for (; arrived < times.arrived[layer]; ++arrived) most.add(problem.items[times.by_call[arrived]]);
    least.add(problem.items[i]);
    if (problem.items[i].observes && most.falls_short_of(problem.items[i].op)) contradicting_ = {i};
    else if (later != kNoRead && least.exceeds(problem.items[later].op)) contradicting_ = {later};
    else if (later != kNoRead && problem.items[i].observes && value(later) < value(i)) contradicting_ = {i, later};
  }
}

}  // namespace clio::linearizable
