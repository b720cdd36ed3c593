// From the history of other people's servers back to a plan.
//
// The history's process n is the plan's session n, until its client is lost. The session then goes on as a process with a new number, which
// is recognised by its keys. A wrong guess only costs a try, because the shrinker runs every plan that it considers.
//
// Tested by tests/gate/shrink_servers_test.cpp.
#include "src/gate/replayed.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

namespace clio::gate {
namespace {

store::Time in_microseconds(const History& history, Time time) {
  if (time == kNever) return Replayed::kEnd;
  for (int exponent = history.header().time_unit.exponent.value_or(-6); exponent < -6; ++exponent) time /= 10;
  return time;
}

/// The 3 of "k3". Nothing if the object has no such keys.
std::optional<store::Key> planned_key(const History& history, OpId op) {
  const Value& name = history.key_name(history.key(op));
  const std::string* const text = name.as_string();
  store::Key key = 0;
  if (text == nullptr || !text->starts_with('k')) return std::nullopt;
  if (std::from_chars(text->data() + 1, text->data() + text->size(), key).ec != std::errc()) return std::nullopt;
  return key;
}

/// The session that a new process goes on with: the one whose remaining plan fits best, and of these the one that fell silent first.
std::optional<std::size_t> continued_session(const store::Plan& plan, const std::vector<std::vector<OpId>>& sessions,
                                             const History& history, const std::vector<OpId>& process) {
  std::optional<std::size_t> best;
  std::pair<std::size_t, Time> best_fit;
  for (std::size_t session = 0; session < plan.size(); ++session) {
    const std::size_t done = sessions[session].size();
    const Time last = done == 0 ? 0 : history.call(sessions[session].back());
    const std::size_t planned = std::min(process.size(), plan[session].size() - std::min(done, plan[session].size()));
    bool fits = last <= history.call(process.front());
    for (std::size_t i = 0; fits && i < planned; ++i) {
      const store::Key key = plan[session][done + i].key;
      fits = planned_key(history, process[i]).value_or(key) == key;
    }
    const std::pair fit(planned, -last);
    if (fits && (!best || fit > best_fit)) best = session, best_fit = fit;
  }
  return best;
}

std::vector<std::vector<OpId>> operations_by_session(const store::Plan& plan, const History& history) {
  std::map<std::int64_t, std::vector<OpId>> processes;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const auto op = static_cast<OpId>(i);
    const Value& name = history.process_name(history.process(op));
    if (name.as_int()) processes[*name.as_int()].push_back(op);
  }
  std::vector<std::vector<OpId>> sessions(plan.size());
  for (const auto& [name, process] : processes) {
    const auto number = static_cast<std::size_t>(name);
    const std::optional<std::size_t> session = number < plan.size() ? number : continued_session(plan, sessions, history, process);
    if (session) sessions[*session].insert(sessions[*session].end(), process.begin(), process.end());
  }
  return sessions;
}

void take_last_as_core(Replayed& run) {
  Invoked* last = nullptr;
  for (Invoked& one : run.operations) {
    if (!one.final_read && one.planned.at <= run.failed_at && (last == nullptr || one.planned.at > last->planned.at)) last = &one;
  }
  if (last != nullptr) last->in_core = true;
}

}  // namespace

Replayed failing_run(const store::RunConfig& config, const History& history, std::span<const OpId> core, store::Time failed_at) {
  Replayed run{.outcome = Replayed::Outcome::fails, .failed_at = core.empty() ? failed_at : 0, .healed_at = 0};
  for (const Annotation& fault : history.header().annotations) run.healed_at = std::max(run.healed_at, in_microseconds(history, fault.end));
  for (const OpId op : core) {
    const Time over = history.status(op) == Status::ok ? history.response(op) : history.call(op);
    run.failed_at = std::max(run.failed_at, in_microseconds(history, over));
  }
  const store::Plan& plan = config.plan.value();
  const std::vector<std::vector<OpId>> sessions = operations_by_session(plan, history);
  for (std::size_t session = 0; session < plan.size(); ++session) {
    Status before = Status::ok;
    for (std::size_t i = 0; i < sessions[session].size(); ++i) {
      const OpId op = sessions[session][i];
      Invoked one{.session = session, .planned = {.key = planned_key(history, op).value_or(0)}, .final_read = i >= plan[session].size()};
      if (!one.final_read) one.planned = plan[session][i];
      one.planned.at = in_microseconds(history, history.call(op));
      one.planned.think = 0;
      one.in_core = std::find(core.begin(), core.end(), op) != core.end();
      one.turning = std::exchange(before, history.status(op)) != history.status(op);
      run.operations.push_back(one);
    }
  }
  if (core.empty()) take_last_as_core(run);
  return run;
}

std::vector<store::Fault> faults_as_they_were(std::vector<store::Fault> schedule, const Replayed& run) {
  std::erase_if(schedule, [&](const store::Fault& fault) { return fault.at > std::min(run.healed_at, run.failed_at); });
  for (store::Fault& fault : schedule) fault.until = std::max(fault.at + 1, std::min(fault.until, run.healed_at));
  return schedule;
}

store::RunConfig focused(store::RunConfig config, const Replayed& run, Focus focus) {
  std::map<std::size_t, store::Time> last_in_core;  // by session
  std::set<store::Key> keys;
  for (const Invoked& one : run.operations) {
    if (one.in_core) last_in_core[one.session] = one.planned.at, keys.insert(one.planned.key);
  }
  const auto is_kept = [&](const Invoked& one) {
    if (one.in_core) return true;
    if (focus == Focus::everything) return one.planned.at <= run.failed_at && (!one.final_read || run.failed_at != Replayed::kEnd);
    const auto last = last_in_core.find(one.session);
    if (focus == Focus::core || last == last_in_core.end() || one.planned.at > last->second) return false;
    return one.turning || (focus == Focus::neighbourhood && keys.contains(one.planned.key));
  };
  store::Plan plan(config.workload.sessions);
  for (const Invoked& one : run.operations) {
    if (is_kept(one)) plan[one.session].push_back(one.planned);
  }
  config.plan = std::move(plan);
  config.schedule = faults_as_they_were(config.schedule.value(), run);
  return config;
}

}  // namespace clio::gate
