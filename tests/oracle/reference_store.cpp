// Tested by tests/oracle/no_op_updates_test.cpp.
#include "tests/oracle/reference_store.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace clio::oracle {
namespace {

class StoreSearch {
 public:
  StoreSearch(const Plan& plan, Numbering numbering) : plan_(plan), numbering_(numbering) {
    for (std::span<const Step> rest = plan.steps; !rest.empty(); rest = rest.subspan(transactions_.back().size())) {
      const auto is_another = [&](const Step& step) { return step.txn < 0 || step.txn != rest.front().txn; };
      transactions_.emplace_back(rest.begin(), std::find_if(rest.begin() + 1, rest.end(), is_another));
    }
    for (const Step& step : plan.steps) highest_ = std::max(highest_, step.version.value_or(0));
  }

  bool run() { return continues({.is_done = std::vector<bool>(transactions_.size())}); }

 private:
  struct State {
    std::vector<bool> is_done;
    std::int64_t revision = 0;
    std::map<int, std::pair<int, std::int64_t>> keys = {};  // the value and the version

    friend bool operator<(const State& a, const State& b) {
      return std::tie(a.is_done, a.revision, a.keys) < std::tie(b.is_done, b.revision, b.keys);
    }
  };
  /// A transaction that is being executed.
  struct Running {
    std::int64_t before, after;  // the store's revisions
    bool has_changed = false;
  };

  [[nodiscard]] bool precedes(std::size_t a, std::size_t b) const {
    const Step &first = transactions_[a].front(), &second = transactions_[b].front();
    return (first.process == second.process && a < b) || (plan_.timed && first.response + plan_.uncertainty < second.call);
  }

  bool continues(const State& state) {
    if (!visited_.insert(state).second) return false;
    std::vector<std::size_t> required;
    for (std::size_t t = 0; t < transactions_.size(); ++t) {
      if (!state.is_done[t] && transactions_[t].front().status == Status::ok) required.push_back(t);
    }
    for (std::size_t t = 0; t < transactions_.size() && !required.empty(); ++t) {
      if (state.is_done[t] || transactions_[t].front().status == Status::fail) continue;
      if (std::ranges::any_of(required, [&](std::size_t other) { return precedes(other, t); })) continue;
      State next = state;
      next.is_done[t] = true;
      const std::int64_t last = numbering_ == Numbering::revisions ? std::max(highest_, state.revision + 1) : 0;
      for (std::int64_t after = state.revision; after <= last; ++after) {
        if (executes(transactions_[t], next, {state.revision, after})) return true;
      }
    }
    return required.empty();
  }

  [[nodiscard]] bool may_report(const Step& step, std::int64_t of_key, const Running& running, bool is_update) const {
    if (!step.version || step.version == of_key) return true;
    return numbering_ == Numbering::revisions && (step.version == running.after || (!is_update && step.version == running.before));
  }

  bool executes(std::span<const Step> steps, State state, Running running) {
    if (steps.empty()) {
      state.revision = running.after;
      return (numbering_ == Numbering::counters || running.has_changed == (running.after > running.before)) && continues(state);
    }
    const Step& step = steps.front();
    const bool is_answered = step.status == Status::ok;
    const auto [value, version] = state.keys.try_emplace(step.key, plan_.initial, 0).first->second;
    const bool is_update = step.kind != Kind::read && (step.kind != Kind::cas || step.expected == value);
    if (is_answered && step.kind == Kind::read && step.value != value) return false;
    if (is_answered && step.kind == Kind::cas && step.success != is_update) return false;
    const bool may_leave_key = !is_update || step.value == value;
    if (may_leave_key && may_report(step, version, running, is_update) && executes(steps.subspan(1), state, running)) return true;
    if (!is_update) return false;

    const std::int64_t counted = step.value == 0 ? 0 : version + 1;
    const std::int64_t created = numbering_ == Numbering::revisions ? running.after : counted;
    state.keys[step.key] = {step.value, created};
    running.has_changed = true;
    return step.version.value_or(created) == created && executes(steps.subspan(1), std::move(state), running);
  }

  const Plan& plan_;
  Numbering numbering_;
  std::vector<std::span<const Step>> transactions_;
  std::int64_t highest_ = 0;
  std::set<State> visited_;
};

}  // namespace

bool some_store_explains(const Plan& plan, Numbering numbering) { return StoreSearch(plan, numbering).run(); }

}  // namespace clio::oracle
