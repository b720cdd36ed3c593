// Tested by tests/simulator/tracer/network_test.cpp.
#include "src/simulator/tracer/network/kept_packets.hpp"

#include <utility>

namespace clio::tracer {

void KeptPackets::arrive(const void* stream, const Packet& packet, Deliver deliver) {
  Kept kept{{packet.kind, packet.from, packet.to, packet.from_port, packet.to_port, packet.bytes.size(), agenda_.now()},
            std::move(deliver)};
  const Key key{stream, packet.from, packet.to};
  auto place = places_.find(key);
  const bool has_queue = place != places_.end() && !place->second->packets.empty();
  const bool is_behind = has_queue && (stream != nullptr || lets_in_(place->second->packets.front().arrival));
  if (!is_behind && (!lets_in_ || lets_in_(kept.arrival))) return void(hand_over(kept));
  if (place == places_.end()) place = places_.emplace(key, queues_.insert(queues_.end(), Queue{key})).first;
  place->second->packets.push_back(std::move(kept));
}

void KeptPackets::ask_again() {
  if (queues_.empty()) return;
  agenda_.at(agenda_.now(), [this] {
    for (auto next = queues_.begin(); next != queues_.end();) {
      const auto queue = next++;
      if (queue->is_refused) drain(queue);
    }
  });
}

void KeptPackets::drop_datagrams(HostId one, HostId other) {
  for (const Key& key : {Key{nullptr, one, other}, Key{nullptr, other, one}}) {
    if (const auto place = places_.find(key); place != places_.end()) place->second->packets.clear();
  }
}

bool KeptPackets::hand_over(const Kept& kept) const {
  const bool is_taken = kept.deliver();
  if (is_taken && taken_) taken_(kept.arrival);
  return is_taken;
}

void KeptPackets::drain(Place queue) {
  constexpr std::size_t kPausesMax = 16;  // a long queue passes several packets at a time, so that it catches up with its sender
  const std::size_t at_a_time = 1 + queue->packets.size() / kPausesMax;
  for (std::size_t taken = 0; !queue->packets.empty();) {
    const std::optional<Nanos> pause = lets_in_(queue->packets.front().arrival);
    queue->is_refused = !pause;
    if (!pause) return;
    if (*pause > 0 && taken >= at_a_time) return void(agenda_.at(agenda_.now() + *pause, [this, queue] { drain(queue); }));
    const Kept kept = std::move(queue->packets.front());
    queue->packets.pop_front();
    taken += hand_over(kept) ? 1 : 0;
  }
  places_.erase(queue->key);
  queues_.erase(queue);
}

}  // namespace clio::tracer
