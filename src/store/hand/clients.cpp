#include "src/store/hand/clients.hpp"

#include <algorithm>

#include "src/store/protocols/fingerprint.hpp"
#include "src/store/protocols/paxos.hpp"

namespace clio::store {

Step::What storing_step(const Entry& protocol) { return &protocol == &paxos_entry() ? Step::What::propose : Step::What::write; }

Key hand_keys(const Entry& protocol) { return protocol.by_hand.value_or(ByHand()).keys; }

bool clients_stay(const RunConfig& config) {
  return never_fails_over(config) || (config.protocol->any_writer && config.reads == Reads::sticky);
}

HandClients::HandClients(const RunConfig& config)
    : clients_(config.workload.sessions),
      reads_(config.reads),
      stay_(clients_stay(config)),
      writes_stay_(config.protocol->any_writer),
      follows_redirects_(never_fails_over(config)),
      nodes_(config.nodes) {}

std::optional<Node> HandClients::home(const Step& request) const {
  return request.what == Step::What::read || writes_stay_ ? clients_[index(request.client)].home : std::nullopt;
}

ClientRequest HandClients::begin(const Step& step, Time now) {
  Command command;
  if (step.what != Step::What::read)
    command = {
        .operation = step.what == Step::What::write ? Operation::write : Operation::cas, .value = step.value, .expected = step.expected};
  command.key = step.key;
  Client& client = clients_[index(step.client)];
  client.operation = operations_.size();
  client.at = step.node;
  if (stay_ && (step.what == Step::What::read || writes_stay_)) client.home = step.node;
  ++client.requests;
  operations_.push_back({.session = step.client, .command = command, .call = now});
  return {.token = token(step.client), .command = command, .reads = reads_, .context = client.context};
}

bool HandClients::hear(Node from, const Reply& reply, Time now) {
  if (!waiting(reply.token.session) || token(reply.token.session) != reply.token) return false;
  Client& client = clients_[index(reply.token.session)];
  Recorded& operation = operations_[client.operation.value_or(0)];
  const Answer& answer = reply.answer;
  client.operation.reset();
  operation.response = now;
  client.redirects = answer.outcome == Outcome::redirected ? (client.redirects + 1) % nodes_ : 0;
  if (client.redirects == 0) client.succeeded.push_back(answer.outcome == Outcome::ok);
  if (answer.outcome == Outcome::uncertain) return true;
  const bool was_at_home = operation.command.operation == Operation::read || writes_stay_;
  if (answer.outcome == Outcome::redirected && was_at_home && follows_redirects_)
    client.home = answer.redirect != kNobody ? answer.redirect : node_at((index(client.at) + 1) % nodes_);
  operation.node = from;
  operation.status = answer.outcome == Outcome::ok ? Completed::Status::ok : Completed::Status::fail;
  if (answer.outcome != Outcome::ok) return true;
  operation.success = answer.success;
  operation.version = answer.version;
  if (operation.command.operation == Operation::read) operation.value = answer.value;
  client.context.resize(std::max(client.context.size(), answer.context.size()));
  for (std::size_t i = 0; i < answer.context.size(); ++i) client.context[i] = std::max(client.context[i], answer.context[i]);
  return true;
}

void HandClients::give_up(Session client, Time now) { hear(kNobody, {token(client), {.outcome = Outcome::uncertain}}, now); }

std::vector<Session> HandClients::waiting_at(Node node) const {
  std::vector<Session> sessions;
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    if (clients_[i].operation && clients_[i].at == node) sessions.push_back(session_at(i));
  }
  return sessions;
}

std::string HandClients::fingerprint(Ordering ordering) const {
  std::string bytes;
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    const Client& client = clients_[i];
    bytes += bytes_of(client.requests, client.redirects, client.succeeded.size(), client.operation ? client.at : kNobody,
                      client.home.value_or(kNobody), client.context);
    for (const Recorded& one : operations_) {
      if (index(one.session) != i) continue;
      bytes += bytes_of(one.command, one.status, one.success, one.value);
      if (ordering == Ordering::session) continue;
      std::vector<std::size_t> ended_before(clients_.size());
      for (const Recorded& other : operations_) {
        if (other.status != Completed::Status::unknown && other.response < one.call) ++ended_before[index(other.session)];
      }
      bytes += bytes_of(ended_before);
    }
  }
  return bytes;
}

NodeSet HandClients::awaited() const {
  NodeSet nodes;
  for (const Client& client : clients_) {
    if (client.operation) nodes.insert(client.at);
  }
  return nodes;
}

}  // namespace clio::store
