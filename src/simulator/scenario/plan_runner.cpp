// The sessions of the included store (driver.cpp) and the user's clients (src/simulator/clients/client_run.cpp) both follow this.
//
// Tested by tests/store/simulation_test.cpp and client_plan_test.cpp.
#include "src/simulator/scenario/plan_runner.hpp"

#include <algorithm>
#include <utility>

namespace clio::run {

PlanRunner::PlanRunner(const Scenario& scenario, const Plan& plan, Sessions& sessions)
    : scenario_(scenario), sessions_(sessions), positions_(scenario.workload.sessions) {
  take_calls(plan);
}

void PlanRunner::take_calls(const Plan& plan) {
  for (Position& position : positions_) position.calls.clear();
  for (auto call = plan.rbegin(); call != plan.rend(); ++call) positions_.at(call->session).calls.push_back(&*call);
  for (Position& position : positions_) position.calls.resize(position.calls.size() - position.begun);
}

void PlanRunner::replan(const Plan& plan) {
  take_calls(plan);
  plans_over_ = 0;  // those sessions are idle, and are counted again
  for (std::size_t i = 0; i < positions_.size(); ++i) {
    if (const std::optional<Time> since = positions_[i].idle_since) completed(*since, session_at(i));
  }
}

void PlanRunner::add(Time now, const Call& call) {
  Position& position = positions_[call.session];
  position.calls.push_back(&call);
  if (std::exchange(position.is_over, false)) --plans_over_;
  completed(now, session_at(call.session));
}

void PlanRunner::start(Time now) {
  for (std::size_t i = 0; i < positions_.size(); ++i) completed(now, session_at(i));
}

const Call* PlanRunner::upcoming(Session session) const {
  const std::vector<const Call*>& calls = positions_[index(session)].calls;
  return calls.empty() ? nullptr : calls.back();
}

void PlanRunner::completed(Time now, Session session, Time pause) {
  positions_[index(session)].idle_since = now;
  // Intervals are closed, so an operation that began right now would be concurrent with the one before it.
  Time at = now + std::max<Time>(1, pause);
  if (const Call* planned = upcoming(session)) at = std::max({at, now + planned->think, planned->at});
  sessions_.call_next_at(session, at);
}

void PlanRunner::next(Time now, Session session) {
  Position& position = positions_[index(session)];
  if (position.ended) return;
  if (const Call* planned = upcoming(session)) {
    position.calls.pop_back();
    ++position.begun, position.idle_since.reset();
    return sessions_.begin_planned(now, session, *planned);
  }
  if (!reading_finally_) return sessions_.begin_unplanned(now, session) ? void() : end_plan(now, session);
  for (; scenario_.workload.final_reads && position.key < scenario_.workload.keys; ++position.key, position.tries = 0) {
    if (sessions_.begin_final_read(now, session, position.key, position.tries++)) return;
  }
  end(now, session);
}

void PlanRunner::abandon(Time now, Session session) {
  end(now, session);
  if (!reading_finally_) end_plan(now, session);
}

void PlanRunner::end_plan(Time now, Session session) {
  positions_[index(session)].is_over = true;
  ++plans_over_;
  if (plans_are_over()) sessions_.heal(now);
}

void PlanRunner::go_on(Time now) {
  plans_over_ = ended_;
  start(now);
}

void PlanRunner::healed(Time now) {
  reading_finally_ = true;
  for (std::size_t i = 0; i < positions_.size(); ++i) sessions_.call_next_at(session_at(i), now + scenario_.settle);
}

void PlanRunner::read_again(Time at) {
  ended_ = 0;
  for (std::size_t i = 0; i < positions_.size(); ++i) {
    positions_[i].ended = false;
    positions_[i].key = 0;
    sessions_.call_next_at(session_at(i), at);
  }
}

void PlanRunner::end(Time now, Session session) {
  positions_[index(session)].ended = true;
  if (++ended_ == scenario_.workload.sessions) sessions_.all_ended(now);
}

void PlanRunner::add_session(Time now) {
  positions_.emplace_back();
  completed(now, session_at(positions_.size() - 1));
}

}  // namespace clio::run
