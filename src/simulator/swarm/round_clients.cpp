// Tested by tests/testing/search/rounds_test.cpp.
#include "src/simulator/swarm/round_clients.hpp"

#include <numeric>
#include <utility>

namespace clio::run {

RoundClients::RoundClients(const Workload& workload, Random random, Time pause, Send send)
    : workload_(workload), draw_(workload), random_(random), pause_(pause), send_(std::move(send)), sessions_(workload.sessions) {}

void RoundClients::burst(Time now) {
  const bool reads = random_.chance(workload_.reads);
  for (const std::size_t session : some_sessions(1 + random_.below(sessions_.size()))) ask(now + 1, session, reads);
}

std::optional<Call> RoundClients::ask_once(Time now) {
  for (const std::size_t session : some_sessions(sessions_.size())) {
    if (sessions_[session].is_busy) continue;
    Call call = draw_.next(session, random_.chance(workload_.reads), random_);
    send(now + 1, call);
    return call;
  }
  return std::nullopt;
}

bool RoundClients::read_from_former_leader(Time now, Node node, double probability) {
  const std::size_t before = sent_;
  for (std::size_t session = 0; session < sessions_.size() && workload_.reads > 0; ++session) {
    if (sessions_[session].heard.contains(node) && random_.chance(probability)) send(now + 1, {.session = session, .key = newest_});
  }
  return sent_ > before;
}

void RoundClients::keep_asking(Time now) {
  give(now, Task::ask, some_sessions(static_cast<std::size_t>(random_.across(1, static_cast<Time>(sessions_.size())))));
}

void RoundClients::keep_updating(Time now) { give(now, Task::update, {first_idle(random_.below(sessions_.size()))}); }

void RoundClients::read_all(Time now, Node node) {
  to_read_ = written_;
  give(now, Task::read_all, {first_idle(index(node))});
}

void RoundClients::ended(Time now, const Call& call, bool succeeded, NodeSet heard) {
  SessionState& state = sessions_[call.session];
  state.is_busy = false;
  state.heard = heard;
  if (succeeded && call.operation != Operation::read) {
    newest_ = call.key;
    if (workload_.has_registers()) unread_.insert(call.key);
  } else if (succeeded) {
    unread_.erase(call.key);
  }
  if (!state.has_task) return;
  if (succeeded) to_read_.erase(call.key);
  // A client may know only a node that cannot serve.
  const std::size_t next = succeeded || task_ == Task::ask ? call.session : first_idle(call.session + 1);
  state.has_task = false;
  sessions_[next].has_task = true;
  go_on(now + (succeeded ? 1 : pause_), next);
}

void RoundClients::give(Time now, Task task, const std::vector<std::size_t>& sessions) {
  task_ = task;
  for (SessionState& state : sessions_) state.has_task = false;
  for (const std::size_t session : sessions) {
    sessions_[session].has_task = true;
    go_on(now + 1, session);
  }
}

void RoundClients::go_on(Time at, std::size_t session) {
  if (task_ == Task::ask) ask(at, session, random_.chance(workload_.reads));
  if (task_ == Task::update) ask(at, session, workload_.reads == 1);
  if (task_ == Task::read_all && !to_read_.empty()) send(at, {.session = session, .key = *to_read_.begin()});
}

void RoundClients::ask(Time at, std::size_t session, bool reads) {
  if (sessions_[session].is_busy) return;
  // The next update of a register would hide whether the one before was lost.
  const bool looks_first = !reads && workload_.rotates && workload_.reads > 0 && unread_.contains(draw_.next_in_turn());
  send(at, looks_first ? Call{.session = session, .key = draw_.next_in_turn()} : draw_.next(session, reads, random_));
}

void RoundClients::send(Time at, Call call) {
  if (!can_ask() || std::exchange(sessions_[call.session].is_busy, true)) return;
  if (call.operation != Operation::read) written_.insert(call.key);
  call.at = at;
  ++sent_;
  send_(call);
}

std::vector<std::size_t> RoundClients::some_sessions(std::size_t count) {
  std::vector<std::size_t> all(sessions_.size());
  std::iota(all.begin(), all.end(), 0);  // NOLINT(modernize-use-ranges)
  for (std::size_t i = 0; i < count; ++i) std::swap(all[i], all[i + random_.below(all.size() - i)]);
  all.resize(count);
  return all;
}

/// Any session if all are busy.
std::size_t RoundClients::first_idle(std::size_t from) const {
  for (std::size_t i = 0; i < sessions_.size(); ++i) {
    if (const std::size_t session = (from + i) % sessions_.size(); !sessions_[session].is_busy) return session;
  }
  return from % sessions_.size();
}

}  // namespace clio::run
