// A run has three parts for its clients: the plan under faults; then everything heals (when the plan is over, or earlier) and what is left of the
// plan must be answered; then, after a time to settle, each session reads each key until it is answered. Once healed, a client that gets no
// certain answer for `liveness` makes the run unavailable and stops.
//
// Sessions move away from replicas that fail, and a replica that lags behind a session's context sends it elsewhere. So the workload's final
// reads may miss the very replica that has not converged. Extra sessions, which carry no context, make up for the reads that are missing.
//
// Tested by tests/store/simulation_test.cpp.

#include "src/store/client/driver.hpp"

#include <algorithm>

#include "checker/support/assert.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/store/run/settling.hpp"

namespace clio::store {
namespace {

SessionPolicy policy_of(const RunConfig& config) {
  SessionPolicy policy = config.policy;
  policy.reads = config.reads;
  policy.nodes = config.nodes;
  policy.deadline = config.deadline;
  policy.any_writer = config.protocol->any_writer;
  policy.write_retries = config.protocol->write_retries;
  policy.any_node_answers = config.protocol->script != nullptr;
  policy.stays = never_fails_over(config);
  return policy;
}

std::string text_of(const Value& value) { return value ? std::to_string(*value) : "null"; }

}  // namespace

std::string text_of(const Command& command) {
  std::string text = std::string(name_of(command.operation)) + " k" + std::to_string(command.key);
  if (command.operation == Operation::cas) text += " " + text_of(command.expected) + " ->";
  if (command.operation != Operation::read) text += " " + text_of(command.value);
  return text;
}

std::string text_of(const Answer& answer) {
  std::string text(name_of(answer.outcome));
  if (answer.outcome == Outcome::redirected && answer.redirect != kNobody) text += " to n" + std::to_string(index(answer.redirect));
  if (answer.outcome == Outcome::ok) text += " " + text_of(answer.value) + (answer.success ? "" : " no success") + " at version " + std::to_string(answer.version);
  return text;
}

std::string_view name_of(Completed::Status status) {
  switch (status) {
    case Completed::Status::ok: return "ok";
    case Completed::Status::fail: return "fail";
    case Completed::Status::unknown: return "unknown";
  }
  return "";
}

Driver::Driver(const RunConfig& config, RunResult& run, World& world)
    : config_(config), run_(run), world_(world), read_finally_at_(config.workload.keys), plans_(config, run.plan, *this) {
  for (std::size_t i = 0; i < config.workload.sessions; ++i)
    clients_.push_back({.session = ClientSession(session_at(i), policy_of(config)), .seen = std::vector<Value>(config.workload.keys)});
}

void Driver::start(Time now) { plans_.start(now); }

void Driver::next_operation(Time now, Session session) { plans_.next(now, session); }

void Driver::begin_planned(Time now, Session session, const Call& planned) {
  Client& client = clients_[index(session)];
  Command command{.operation = planned.operation, .key = planned.key};
  if (planned.operation != Operation::read) command.value = planned.value;
  if (planned.operation == Operation::cas) command.expected = client.seen[planned.key];
  if (planned.node) client.session.move_to(node_at(*planned.node % config_.nodes));
  begin(client, session, command, now);
}

void Driver::allow_healing(Time now) {
  postpones_healing_ = false;
  if (plans_.plans_are_over()) heal(now);
}

void Driver::heal(Time now) {
  if (postpones_healing_) return;
  world_.plan_is_over();
  plans_.healed(now);
}

bool Driver::begin_final_read(Time now, Session session, Key key, int tries) {
  Client& client = clients_[index(session)];
  if (tries > 0 && run_.operations[client.operation].status != Completed::Status::unknown) return false;
  if (is_extra(session) && read_finally_at_[key].contains(node_at(index(session) % config_.nodes))) return false;
  begin(client, session, {.operation = Operation::read, .key = key}, now);
  return true;
}

/// Starts the extra sessions. That invalidates references to clients.
void Driver::all_ended(Time now) {
  if (!run_.unavailable.empty()) return;
  if (!reads_are_local(config_.reads) || !has_final_reads(config_)) return;
  const auto read_everywhere = [&](NodeSet replicas) { return replicas.size() == config_.nodes; };
  if (std::all_of(read_finally_at_.begin(), read_finally_at_.end(), read_everywhere)) return;
  run_.before_extra_reads = RunResult::BeforeExtraReads{.operations = run_.operations.size(), .count = run_.count};
  SessionPolicy policy = policy_of(config_);
  policy.reads = Reads::sticky;
  policy.returns_home = true;
  for (std::size_t i = clients_.size(); i < sessions_max(config_); ++i) {
    clients_.push_back({.session = ClientSession(session_at(i), policy), .seen = std::vector<Value>(config_.workload.keys), .answered_at = now});
    plans_.add_session(now);
  }
}

void Driver::begin(Client& client, Session session, const Command& command, Time now) {
  client.operation = run_.operations.size();
  run_.operations.push_back({.session = session, .command = command, .call = now, .final_read = plans_.reading_finally()});
  const bool elsewhere = std::find(config_.replay.at_primary.begin(), config_.replay.at_primary.end(), client.operation) != config_.replay.at_primary.end();
  const ClientSession::Step step = elsewhere ? client.session.start(now, command, Reads::primary) : client.session.start(now, command);
  world_.invoked(client.operation, client.session.token());
  follow(client, session, step, now);
}

void Driver::woken(Time now, Session session, std::uint64_t number) {
  Client& client = clients_[index(session)];
  if (client.wake == number && client.session.busy()) follow(client, session, client.session.woken(now), now);
}

void Driver::answered(Time now, Node from, const Token& token, const Answer& answer) {
  if (index(token.session) >= clients_.size()) return;
  Client& client = clients_[index(token.session)];
  follow(client, token.session, client.session.answered(now, from, token, answer), now);
}

void Driver::follow(Client& client, Session session, const ClientSession::Step& step, Time now) {
  if (step.ask) world_.ask(session, step.ask->to, step.ask->request);
  if (step.wake_at) world_.wake(session, *step.wake_at, ++client.wake);
  if (!step.completed) return;
  record(client, *step.completed, now);
  const Recorded& operation = run_.operations[client.operation];
  const bool answered = operation.status != Completed::Status::unknown;
  if (answered || !healed_) client.answered_at = now;
  if (healed_ && !answered && now - std::max(client.answered_at, healed_at_) > config_.liveness) return give_up(client, session, now);
  plans_.completed(now, session);
}

void Driver::record(Client& client, const Completed& completed, Time now) {
  Recorded& operation = run_.operations[client.operation];
  const Answer& answer = completed.answer;
  operation.response = now;
  operation.status = completed.status;
  operation.node = completed.node;
  if (operation.status == Completed::Status::ok) {
    operation.success = answer.success;
    operation.version = answer.version;
    const bool read = operation.command.operation == Operation::read;
    if (read) operation.value = answer.value;
    if (operation.final_read) read_finally_at_[operation.command.key].insert(completed.node);
    const bool wrote = operation.command.operation == Operation::write || (!read && answer.success);
    client.seen[operation.command.key] = wrote ? operation.command.value : answer.value;
  }
  world_.completed(client.operation, client.session.token());
}

void Driver::give_up(Client& client, Session session, Time now) {
  if (run_.unavailable.empty()) {
    run_.unavailable = "session " + std::to_string(index(session)) + " got no answer for " + in_seconds(config_.liveness) +
                       " after everything had healed at " + in_seconds(healed_at_) + "; last asked: " +
                       text_of(run_.operations[client.operation].command);
  }
  plans_.abandon(now, session);
}

}  // namespace clio::store
