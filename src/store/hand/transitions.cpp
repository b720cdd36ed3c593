#include "src/store/hand/transitions.hpp"

#include <array>

#include "src/store/protocols/fingerprint.hpp"
#include "src/store/protocols/paxos.hpp"

namespace clio::store {
namespace {

/// Generous sizes of a host with its protocol and its fingerprint, and of an outcome with its lists.
constexpr std::size_t kHostBytes = 4096, kOutcomeBytes = 256;

Value decision_of(const Cluster::Host& host) {
  const auto* replica = dynamic_cast<const paxos::ConsensusReplica*>(host.protocol.get());
  return replica == nullptr || replica->decided().empty() ? Value() : replica->decided().begin()->second.value;
}

}  // namespace

class Transitions::Collector final : public Cluster::Listener {
 public:
  Collector(Transitions& transitions, Outcome& outcome, Step::Crash crash) : transitions_(transitions), outcome_(outcome), crash_(crash) {}

  void sent(Node from, const Send& message) override {
    const auto make = [&] { return Message{from, message.to, message.bytes, only_affects_timers(transitions_.entry_, message.bytes)}; };
    outcome_.sent.push_back(transitions_.messages_.number_of(bytes_of(from, message.to, message.bytes), make));
    has_acted_ = true;
  }
  void replied(Node from, const Reply& reply) override {
    outcome_.replies.emplace_back(from, reply);
    has_acted_ = true;
  }
  bool crashes_before_sync(Node node) override {
    if (index(node) >= transitions_.cluster_.replicas() || syncs_.at(index(node)) == UINT8_MAX) return false;
    const Step::Crash here{node, ++syncs_.at(index(node))};
    if (std::exchange(has_acted_, true) && crash_.sync == 0) outcome_.crashes.push_back(here);
    return here == crash_;
  }

 private:
  Transitions& transitions_;
  Outcome& outcome_;
  Step::Crash crash_;
  std::array<std::uint8_t, kHandNodesMax> syncs_{};
  bool has_acted_ = false;
};

Transitions::Shared::Shared(const Entry& protocol, const Options& options)
    : entry(protocol), first(protocol, options), invariants(protocol.script != nullptr ? protocol.invariants(options) : nullptr) {}

std::size_t Transitions::Shared::bytes() {
  return hosts.bytes(kHostBytes) + messages.bytes(sizeof(Message)) + outcomes.bytes(kOutcomeBytes) + waits_for_ever.bytes() +
         breaks_invariant.bytes();
}

Transitions::Transitions(Shared& shared) : shared_(shared) {
  for (const Node node : NodeSet::first(cluster_.size())) first_.push_back(number_of(node, cluster_.shared_hosts()[index(node)]));
}

std::uint32_t Transitions::number_of(Node node, const std::shared_ptr<const Cluster::Host>& host) {
  return hosts_.number_of(bytes_of(node) + host->fingerprint(true), [&] { return host; });
}

std::uint32_t Transitions::number_of(const ClientRequest& request) {
  return requests_.number_of(bytes_of(request), [&] { return request; });
}

const Cluster& Transitions::cluster(Hosts hosts) {
  for (std::size_t i = 0; i < hosts.size(); ++i) cluster_.shared_hosts()[i] = hosts_[hosts[i]];
  return cluster_;
}

const Transitions::Outcome& Transitions::outcome(Hosts hosts, Move move) {
  // Without a manager, a step touches one host.
  key_.assign({static_cast<std::uint32_t>(move.what), move.node, move.item,
               static_cast<std::uint32_t>(index(move.crash.node) << 8 | move.crash.sync)});
  if (entry_.managed)
    key_.insert(key_.end(), hosts.begin(), hosts.end());
  else
    key_.push_back(hosts[move.node]);
  return outcomes_.get(key_, [&] { return work_out(hosts, move); });
}

Transitions::Outcome Transitions::work_out(Hosts hosts, Move move) {
  static_cast<void>(cluster(hosts));
  Outcome outcome;
  outcome.number = shared_.outcomes_made++;
  Collector collector(*this, outcome, move.crash);
  const Node node = node_at(move.node);
  switch (move.what) {
    case Step::What::deliver: cluster_.hand(node, Received{messages_[move.item].from, messages_[move.item].bytes}, collector); break;
    case Step::What::write:
    case Step::What::propose:
    case Step::What::cas:
    case Step::What::read: cluster_.hand(node, requests_[move.item], collector); break;
    default: cluster_.take(move.what, node, collector, move.item + 1);
  }
  for (const Node one : NodeSet::first(hosts.size())) {
    const std::shared_ptr<const Cluster::Host>& host = cluster_.shared_hosts()[index(one)];
    const std::uint32_t before = hosts[index(one)], now = host == hosts_[before] ? before : number_of(one, host);
    if (now == before) continue;
    outcome.changed.emplace_back(one, now);
    outcome.only_clocks = outcome.only_clocks && host->fingerprint(false) == hosts_[before]->fingerprint(false);
    outcome.decided = decision_of(*host);
  }
  return outcome;
}

bool Transitions::is_spent(Hosts hosts, std::uint32_t message) {
  const Message& sent = messages_[message];
  const std::uint32_t receiver = hosts[index(sent.to)];
  if (entry_.managed || entry_.script != nullptr) return false;
  if (spent_.size() <= receiver) spent_.resize(receiver + 1);
  if (spent_[receiver].size() <= message) spent_[receiver].resize(message + 1);
  std::optional<bool>& spent = spent_[receiver][message];
  if (!spent) spent = hosts_[receiver]->protocol && ignores_for_good(*hosts_[receiver]->protocol, {sent.from, sent.bytes});
  return *spent;
}

bool Transitions::waits_for_ever(Hosts hosts, NodeSet nodes) {
  if (may_wait_for_one_node(entry_) || nodes.empty()) return false;
  key_.assign(hosts.begin(), hosts.end());
  key_.push_back(static_cast<std::uint32_t>(nodes.bits()));
  return waits_for_ever_.get(key_, [&] { return cluster(hosts).waits_for_ever(nodes); });
}

bool Transitions::breaks_invariant(Hosts hosts) {
  return shared_.invariants && breaks_invariant_.get(hosts, [&] { return !cluster(hosts).broken(*shared_.invariants, kNobody).empty(); });
}

}  // namespace clio::store
