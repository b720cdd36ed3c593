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
    const auto [known, fresh] =
        transitions_.message_numbers_.try_emplace(bytes_of(from, message.to, message.bytes), transitions_.messages_.size());
    if (fresh) transitions_.messages_.push_back({from, message.to, message.bytes, only_affects_timers(transitions_.entry_, message.bytes)});
    if (fresh) transitions_.content_bytes_ += 2 * known->first.size();
    outcome_.sent.push_back(known->second);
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

Transitions::Transitions(const Entry& entry, const Options& options) : entry_(entry), cluster_(entry, options) {
  if (entry.script != nullptr) invariants_ = entry.invariants(options);
  for (const Node node : NodeSet::first(cluster_.size())) first_.push_back(number_of(node, cluster_.shared_hosts()[index(node)]));
}

std::uint32_t Transitions::number_of(Node node, const std::shared_ptr<const Cluster::Host>& host) {
  const auto [known, fresh] = host_numbers_.try_emplace(bytes_of(node) + host->fingerprint(true), hosts_.size());
  if (fresh) hosts_.push_back(host);
  if (fresh) content_bytes_ += 2 * known->first.size();
  return known->second;
}

std::uint32_t Transitions::number_of(const ClientRequest& request) {
  const auto [known, fresh] = request_numbers_.try_emplace(bytes_of(request), requests_.size());
  if (fresh) requests_.push_back(request);
  return known->second;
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
  const auto [number, fresh] = moves_.add(key_);
  if (fresh) outcomes_.emplace_back(work_out(hosts, move)).number = number;
  return outcomes_[number];
}

Transitions::Outcome Transitions::work_out(Hosts hosts, Move move) {
  static_cast<void>(cluster(hosts));
  Outcome outcome;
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
  if (entry_.managed || !hosts_[receiver]->protocol) return false;
  if (spent_.size() <= receiver) spent_.resize(hosts_.size());
  if (spent_[receiver].size() <= message) spent_[receiver].resize(messages_.size());
  std::optional<bool>& spent = spent_[receiver][message];
  if (!spent) spent = ignores_for_good(*hosts_[receiver]->protocol, {sent.from, sent.bytes});
  return *spent;
}

bool Transitions::waits_for_ever(Hosts hosts, NodeSet nodes) {
  if (may_wait_for_one_node(entry_) || nodes.empty()) return false;
  key_.assign(hosts.begin(), hosts.end());
  key_.push_back(static_cast<std::uint32_t>(nodes.bits()));
  const auto [number, fresh] = waits_.add(key_);
  if (fresh) for_ever_.push_back(cluster(hosts).waits_for_ever(nodes));
  return for_ever_[number];
}

bool Transitions::breaks_invariant(Hosts hosts) {
  if (!invariants_) return false;
  key_.assign(hosts.begin(), hosts.end());
  const auto [number, fresh] = checked_.add(key_);
  if (fresh) broken_.push_back(!cluster(hosts).broken(*invariants_, kNobody).empty());
  return broken_[number];
}

std::size_t Transitions::bytes() const {
  return content_bytes_ + checked_.bytes() + hosts_.size() * kHostBytes + outcomes_.size() * kOutcomeBytes + moves_.bytes() +
         waits_.bytes();
}

}  // namespace clio::store
