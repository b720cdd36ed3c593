// Maelstrom's network. The fate of a link's n-th message depends on the seed, the link and n alone, so a run with one operation less
// differs little.
//
// Tested by tests/testing/maelstrom/network_test.cpp.

#include "src/testing/maelstrom/network.hpp"

#include <algorithm>
#include <cmath>
#include <ostream>
#include <utility>

#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/mistakes.hpp"

namespace clio::maelstrom {
namespace {

/// What pipes and threads cost a message in real time. Without it, simulated nodes would answer before anything else could happen.
constexpr Micros kTransitMin = 100, kTransitMax = 400;

bool involves_client(const Network& network, const Message& message) {
  return network.is_client(message.from) || network.is_client(message.to);
}

bool blocks(const Fault& fault, const Message& message) {
  return std::ranges::binary_search(fault.blocked, std::pair(run::node_at(message.from), run::node_at(message.to)));
}

}  // namespace

Network::Network(Runtime& runtime, const Test& test, Journal& journal, Echo echo)
    : runtime_(runtime), test_(test), journal_(journal), echo_(echo) {
  for (const std::string& node : test.nodes) journal_.of_node(Journal::What::named, add(node, {}), node);
  for (const std::string_view service : kServiceNames) journal_.of_node(Journal::What::named, add(std::string(service), {}), service);
}

Address Network::add(std::string name, Receiver receiver) {
  addresses_.emplace(name, endpoints_.size());
  endpoints_.push_back({std::move(name), std::move(receiver)});
  return endpoints_.size() - 1;
}

void Network::listen(Address address, Receiver receiver) { endpoints_[address].receiver = std::move(receiver); }

Address Network::open_client(Receiver receiver) {
  return add("c" + std::to_string(endpoints_.size() - test_.nodes.size() - std::size(kServiceNames)), std::move(receiver));
}

std::optional<Address> Network::find(std::string_view name) const {
  const auto found = addresses_.find(name);
  return found == addresses_.end() ? std::nullopt : std::optional(found->second);
}

std::string Network::envelope(const Message& message) const {
  return "{\"id\":" + std::to_string(message.id) + ",\"src\":" + string_literal(name(message.from)) +
         ",\"dest\":" + string_literal(name(message.to)) + ",\"body\":" + message.body + "}";
}

void Network::send(Message message) {
  message.id = next_id_++;
  const bool of_client = involves_client(*this, message);
  ++(of_client ? traffic_.clients : traffic_.servers).sent;
  if (!of_client) ++sent_by_type_[message.type];
  if (echo_.sent != nullptr) *echo_.sent << ":send " << envelope(message) << '\n';
  if (watcher_) watcher_(message);
  carry(std::move(message), false);
}

void Network::begin(const Fault& fault) {
  if (fault.kind == Fault::Kind::hold) return holds_.push_back({.fault = &fault, .first_later_id = next_id_});
  faults_.push_back(&fault);
}

void Network::end(const Fault& fault) {
  std::erase(faults_, &fault);
  const auto hold = std::ranges::find(holds_, &fault, &Hold::fault);
  if (hold == holds_.end()) return;
  const auto waiting = std::move(hold->waiting);
  holds_.erase(hold);
  for (const auto& [message, traced] : waiting) arrive(message, traced);
}

std::string Network::commonest_type() const {
  const auto most = std::ranges::max_element(sent_by_type_, [](const auto& a, const auto& b) { return a.second < b.second; });
  if (most == sent_by_type_.end()) return "";
  return ", " + std::to_string(100 * most->second / traffic_.servers.sent) + " % " +
         (most->first.empty() ? "without a type" : "of type " + string_literal(excerpt(most->first)));
}

void Network::carry(Message message, bool duplicate) {
  const Address writer = message.writer();
  Link& link = links_[{writer, message.to}];
  run::Random random = chance_.fork(writer).fork(message.to).fork(++link.sent);
  const bool of_client = involves_client(*this, message);
  const bool between_nodes = is_node(message.from) && is_node(message.to) && message.from != message.to;
  nodes_have_talked_ = nodes_have_talked_ || between_nodes;

  std::optional<Journal::Link> traced;
  if (!is_client(writer) && !is_client(message.to)) {
    traced = {.from = writer, .to = message.to, .number = link.sent};
    journal_.of_link(Journal::What::sent, *traced, message.type, message.body);
  }
  if (between_nodes && !duplicate && happens(Fault::Kind::loss, random.fork(1))) {
    if (traced) journal_.of_link(Journal::What::dropped, *traced, "loss");
    return;
  }
  const bool again = between_nodes && !duplicate && happens(Fault::Kind::duplication, random.fork(2));

  Micros due = runtime_.now() + (runtime_.kind() == RuntimeKind::sim ? random.between(kTransitMin, kTransitMax) : 0);
  if (!of_client) due += latency(random);
  if (duplicate) {
    // Most copies follow at once, and a few come much later.
    due += random.between(0, kMillisecond << random.below(10));
  } else if (of_client || test_.latency == 0 || test_.latency_distribution == LatencyDistribution::constant) {
    due = link.last_due = std::max(due, link.last_due);
  }
  if (again) {
    runtime_.at(due, [this, message, traced] { arrive(message, traced); });
    return carry(std::move(message), true);
  }
  runtime_.at(due, [this, message = std::move(message), traced] { arrive(message, traced); });
}

Micros Network::latency(run::Random& random) const {
  const Micros mean_ms = test_.latency / kMillisecond;
  switch (test_.latency_distribution) {
    case LatencyDistribution::constant: break;
    case LatencyDistribution::uniform: return random.between(0, std::max<Micros>(0, 2 * mean_ms - 1)) * kMillisecond;
    case LatencyDistribution::exponential:
      return static_cast<Micros>(-std::log1p(-random.fraction()) * static_cast<double>(mean_ms)) * kMillisecond;
  }
  return test_.latency;
}

bool Network::happens(Fault::Kind kind, run::Random random) {
  const auto found = std::ranges::find_if(faults_, [&](const Fault* fault) { return fault->kind == kind && random.chance(fault->ratio); });
  if (found != faults_.end()) count_hit(**found);
  return found != faults_.end();
}

bool Network::blocked(const Message& message) {
  const auto found = std::ranges::find_if(faults_, [&](const Fault* fault) { return blocks(*fault, message); });
  if (found != faults_.end()) count_hit(**found);
  return found != faults_.end();
}

Network::Hold* Network::hold_of(const Message& message) {
  for (Hold& hold : holds_) {
    const bool overtakes = hold.fault->overtaken && message.id >= hold.first_later_id;
    if (blocks(*hold.fault, message) && !overtakes) return &hold;
  }
  return nullptr;
}

void Network::arrive(const Message& message, const std::optional<Journal::Link>& traced) {
  if (Hold* const hold = hold_of(message)) {
    count_hit(*hold->fault);
    hold->waiting.emplace_back(message, traced);
    return;
  }
  const Receiver& receiver = endpoints_[message.to].receiver;
  if (blocked(message) || !receiver) {
    if (traced) journal_.of_link(Journal::What::dropped, *traced, receiver ? "partition" : "the node is down");
    return;
  }
  if (echo_.received != nullptr) *echo_.received << ":recv " << envelope(message) << '\n';
  const bool taken = receiver(message);
  if (traced)
    taken ? journal_.of_link(Journal::What::delivered, *traced) : journal_.of_link(Journal::What::dropped, *traced, "the node is down");
  if (taken) ++(involves_client(*this, message) ? traffic_.clients : traffic_.servers).received;
}

}  // namespace clio::maelstrom
