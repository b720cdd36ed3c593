// The simulated network: delay, loss, duplication, reordering, partitions, clogs.
//
// Links between nodes do everything that an unreliable datagram network does. Links between clients and nodes are connections: they
// delay and lose (a connection breaks), but do not duplicate or reorder, for a client that is told "not done" has to be able to believe it.
// Every session sits beside a replica. Every second one shares its links and is cut off with it; the others reach everybody. Who sits beside whom
// also says who is near: what goes from one place to another takes the way between places (Faults::far_min) on top, healed or not.

#include "src/simulator/faults/network.hpp"

#include <algorithm>

namespace clio::run {

Network::Network(const Faults& faults, std::size_t nodes, std::size_t homes, std::size_t sessions, Random random)
    : faults_(faults), nodes_(nodes), homes_(homes), endpoints_(nodes + sessions), random_(random), sent_(endpoints_ * endpoints_ + 2 * homes * nodes) {}

std::size_t Network::link_of(Endpoint from, Endpoint to) const {
  if (from < endpoints_ && to < endpoints_) return from * endpoints_ + to;
  const std::size_t extra = std::max(from, to) - endpoints_;
  return endpoints_ * endpoints_ + 2 * (extra * nodes_ + std::min(from, to)) + (node(from) ? 1 : 0);
}

Node Network::shares_links_of(Endpoint endpoint) const {
  return node(endpoint) || (endpoint - nodes_) % 2 == 1 ? place(endpoint) : kNobody;
}

bool cuts(const Fault& fault, std::size_t nodes, Node from, Node to, Time now) {
  if (fault.kind != Fault::Kind::partition || from == to || from == kNobody || to == kNobody) return false;
  const bool from_side = fault.side.contains(from);
  const bool across = from_side != fault.side.contains(to) && (fault.other_side.empty() || fault.other_side.contains(from_side ? to : from));
  switch (fault.cut) {
    case Cut::symmetric: return across;
    case Cut::one_way: return across && fault.side.contains(from);
    case Cut::bridge: return across && from != fault.node() && to != fault.node();
    case Cut::flapping: return across && ((now - fault.at) / std::max<Time>(1, fault.amount)) % 2 == 0;
    case Cut::ring: {
      const std::size_t apart = index(from) > index(to) ? index(from) - index(to) : index(to) - index(from);
      return std::min(apart, nodes - apart) > majority(nodes) / 2;
    }
  }
  return false;
}

std::optional<Time> Network::lets_in(const Arrival& arrival, Time now) {
  const auto keeps = [&](const Fault& fault) {
    if (fault.connects && arrival.is_handshake) return false;
    if (fault.kind == Fault::Kind::round) return !(fault.side.contains(arrival.from) && fault.side.contains(arrival.to));
    return fault.kind == Fault::Kind::hold && fault.amount == 0 && fault.node() == arrival.from && fault.side.contains(arrival.to) &&
           (!fault.overtaken || arrival.at < fault.at);
  };
  Time pause = 0;
  for (const Fault* fault : active_) {
    if (fault->kind == Fault::Kind::round) pause = std::max(pause, fault->amount);
    if (!keeps(*fault)) continue;
    if (arrival.at == now || hits(*fault) == 0) count_hit(*fault);  // a packet that waits is asked about again and again
    return std::nullopt;
  }
  return pause;
}

bool Network::cuts_client(Node from, Node to, Time now) {
  const auto found = std::find_if(active_.begin(), active_.end(), [&](const Fault* fault) { return fault->with_clients && cuts(*fault, nodes_, from, to, now); });
  if (found != active_.end()) count_hit(**found);
  return found != active_.end();
}

void Network::add_effects(FaultEffects& effects) const {
  if (faults_.loss > 0) effects["loss"].count(lost_);
  if (faults_.duplication > 0) effects["duplication"].count(duplicated_);
  if (faults_.reordering > 0) effects["reordering"].count(reordered_);
  if (faults_.split > 0) effects["split"].count(split_);
}

void Network::end(const Fault& fault) { std::erase(active_, &fault); }

std::size_t Network::split_at(Endpoint from, Endpoint to, const Fate& fate, std::size_t bytes) {
  Random draw = random_.fork(from).fork(to).fork(fate.number);
  if (healed_ || dormant_ || fate.loss != Loss::none || bytes < 2 || !draw.chance(faults_.split)) return 0;
  ++split_;
  return 1 + draw.below(bytes - 1);
}

Network::Fate Network::fate(Endpoint from, Endpoint to, Time now) {
  const std::size_t link = link_of(from, to);
  Fate fate{.number = ++sent_[link]};
  Random draw = random_.fork((static_cast<std::uint64_t>(link) << 32) | fate.number);
  const double chance = draw.fraction();  // one draw decides between loss, duplication and reordering
  fate.delay = dormant_ ? Faults().delay_min + draw.waiting(Faults().delay_mean) : faults_.delay_min + draw.waiting(faults_.delay_mean);
  if (place(from) != place(to)) fate.delay += faults_.far_min + draw.waiting(faults_.far_mean);
  if (dormant_) return fate;
  for (const Fault* fault : active_) {
    if (cuts(*fault, nodes_, shares_links_of(from), shares_links_of(to), now)) fate.loss = Loss::cut, count_hit(*fault);
  }
  if (fate.loss == Loss::cut || healed_) return fate;
  fate.delay += draw.waiting(faults_.lag);
  for (const Fault* fault : active_) {
    if (fault->kind == Fault::Kind::hold && fault->amount > 0 && node(from) && node(to) && index(fault->node()) == from && fault->side.contains(node_at(to))) fate.delay += fault->amount, count_hit(*fault);
    if (fault->kind == Fault::Kind::clog && (index(fault->node()) == from || index(fault->node()) == to)) fate.delay += draw.between(0, fault->amount), count_hit(*fault);
  }
  const MessageFaultLog::Link ends{node(from) ? node_at(from) : kNobody, node(to) ? node_at(to) : kNobody};
  log_.sent(ends, now);
  apply_chance(fate, chance, draw, ends);
  apply_message_faults(fate, ends);
  return fate;
}

void Network::apply_chance(Fate& fate, double chance, Random& draw, MessageFaultLog::Link link) {
  const double rest = chance - faults_.loss;
  if (chance < faults_.loss) {
    fate.loss = Loss::chance;
    ++lost_;
    log_.add(Fault::Kind::loss, link, 0);
  } else if (link.first == kNobody || link.second == kNobody) {
    return;
  } else if (rest < faults_.duplication) {
    fate.second_delay = fate.delay + 1 + draw.waiting(faults_.delay_mean * 4);
    ++duplicated_;
    log_.add(Fault::Kind::duplication, link, fate.second_delay);
  } else if (rest < faults_.duplication + faults_.reordering) {
    const Time extra = draw.between(0, faults_.reordering_max);
    fate.delay += extra;
    ++reordered_;
    if (extra > 0) log_.add(Fault::Kind::reordering, link, extra);
  }
}

void Network::apply_message_faults(Fate& fate, MessageFaultLog::Link link) {
  for (const Fault* fault : active_) {
    if (!fault->is_message_fault() || fault->repeats_old_datagrams() || link != std::pair(fault->node(), fault->receiver())) continue;
    const std::uint32_t nth = ++seen_[fault];
    if ((fault->skip != 0 && fault->skip != nth) || fate.loss != Loss::none) continue;
    if (fault->kind == Fault::Kind::loss) fate.loss = Loss::chance;
    if (fault->kind == Fault::Kind::duplication) fate.second_delay = fault->amount;
    if (fault->kind == Fault::Kind::reordering) fate.delay += fault->amount;
    count_hit(*fault);
    log_.add(fault->kind, link, fault->amount);
  }
}

bool Network::repeats_old_datagram(Node from, Node to, std::uint32_t nth, Time now) {
  if (faults_.old_duplicates != 0) {
    if (nth == 1) log_.add_old_datagram({from, to}, now, 0);  // one fault for each would be too many
    return true;
  }
  const auto repeats_it = [&](const Fault* fault) {
    return fault->repeats_old_datagrams() && fault->node() == from && fault->receiver() == to && (fault->skip == 0 || fault->skip == nth);
  };
  const auto found = std::find_if(active_.begin(), active_.end(), repeats_it);
  if (found == active_.end()) return false;
  count_hit(**found);
  log_.add_old_datagram({from, to}, now, nth);
  return true;
}

}  // namespace clio::run
