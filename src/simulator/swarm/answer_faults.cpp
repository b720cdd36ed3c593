// A program asks whether it holds a lock or owns a job, and then acts on the answer. Less than a millisecond may lie between, so no clock
// hits that moment. Here the answer itself sets the fault off. One fault comes at a time, so that the other nodes can take over.
//
// Tested by tests/testing/search/focus_test.cpp.
#include "src/simulator/swarm/answer_faults.hpp"

#include <bit>
#include <utility>

namespace clio::run {
namespace {

// Some protocols answer on a connection of their own, and some run in the clients. So other packets count too, but far less.
constexpr double kWeightOfOthers = 0.1;

/// Linux gives the higher ports to those who connect.
bool comes_from_listener(const Arrival& arrival) {
  constexpr std::uint32_t kFirstEphemeralPort = 32'768;
  return arrival.ports >> 16U < kFirstEphemeralPort;
}

/// It keeps the three highest bits, because keys and values differ in length.
std::size_t rough_size(std::size_t bytes) { return bytes - bytes % std::bit_ceil(1 + bytes / 8); }

}  // namespace

AnswerFaults::AnswerFaults(const Scenario& scenario, const Membership& members, FaultRunner& runner, RoundFaults::Due due)
    : scenario_(scenario),
      focus_(scenario.faults.focus.value()),
      cluster_(scenario.cluster()),
      faults_(scenario, members, runner, std::move(due)),
      random_(Random(scenario.seed).fork(kRounds)),
      rests_until_(scenario.faults.calm) {}

void AnswerFaults::taken(Time now, const Arrival& arrival) {
  last_sizes_[{arrival.from, arrival.to}] = arrival.bytes;
  if (!cluster_.targets().contains(arrival.to)) return;
  // Many commands get the same short answer, so the request says more.
  const std::size_t size = comes_from_listener(arrival) ? rough_size(last_sizes_[{arrival.to, arrival.from}]) : 0;
  const Sort sort{cluster_.place_of(arrival.from), cluster_.place_of(arrival.to), size};
  if (!is_chosen(now, sort, comes_from_listener(arrival) ? 1 : kWeightOfOthers)) return;
  Fault fault{.kind = random_.one_of(focus_.by), .nodes = {arrival.to}};
  // A paused node may notice that its time is up. A held message was sent in time.
  if (fault.kind == Fault::Kind::hold) fault.side = NodeSet::first(scenario_.nodes).without(arrival.to);
  if (fault.kind != Fault::Kind::crash) return begin(now, focus_.length, std::move(fault));
  if (now > scenario_.faults.calm + focus_.run_length / 2) return;  // others repeat its work only after a lease
  fault.kill = random_.chance(scenario_.faults.kills);
  begin(now, random_.across(1 + focus_.length / 20, focus_.length), std::move(fault));
}

void AnswerFaults::sent_to_client(Time now, Node from, Node home) {
  const Swarm& swarm = scenario_.faults.swarm.value();
  if (!swarm.allows("partition") || !swarm.allows("with-clients") || scenario_.faults.with_clients == 0 || from == home ||
      !cluster_.targets().contains(home))
    return;
  if (is_chosen(now, {cluster_.place_of(from), cluster_.groups().size(), 0}, kWeightOfOthers))
    begin(now, focus_.length, {.kind = Fault::Kind::partition, .side = NodeSet().with(home), .with_clients = true});
}

/// Each sort of packet is chosen as often as its weight says, however rare it is. Else heartbeats would get most faults.
bool AnswerFaults::is_chosen(Time now, const Sort& sort, double weight) {
  constexpr double kPacketsUntilFault = 20;  // more than an operation has, or its first packets would be preferred
  const std::size_t packets = ++packets_[sort];
  ++all_packets_;
  if (packets == 1) all_weights_ += weight;
  if (now < rests_until_ || now + 2 >= scenario_.duration || faults_.healed()) return false;
  return random_.chance(weight / all_weights_ * static_cast<double>(all_packets_) / static_cast<double>(packets) / kPacketsUntilFault);
}

void AnswerFaults::begin(Time now, Time length, Fault fault) {
  faults_.run_for(now, length, std::move(fault));
  // What was held up must arrive, and clients must see what it has done.
  rests_until_ = now + length + focus_.length / 4 + scenario_.faults.swarm.value().scale;
}

}  // namespace clio::run
