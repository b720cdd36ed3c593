#pragma once

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <tuple>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// Queues packets at their destination host until the callback Options::lets_in allows their delivery.
class KeptPackets {
 public:
  /// Delivers a packet. Returns true if it brought data to a socket.
  using Deliver = std::function<bool()>;

  KeptPackets(Agenda& agenda, const Options& options) : agenda_(agenda), lets_in_(options.lets_in), taken_(options.taken) {}

  /// Delivers the packet now, or queues it. `stream` identifies one direction of a connection, and is null for a datagram. The packets of a
  /// stream stay in order. A datagram may overtake earlier datagrams that Options::lets_in still blocks.
  void arrive(const void* stream, const Packet& packet, Deliver deliver);
  /// Retries the delivery of the packets that Options::lets_in has blocked. The retry runs after the callbacks that are already due.
  void ask_again();
  void drop_datagrams(HostId one, HostId other);

 private:
  using Key = std::tuple<const void*, HostId, HostId>;
  struct Kept {
    Arrival arrival;
    Deliver deliver;
  };
  struct Queue {
    Key key;
    std::deque<Kept> packets = {};
    bool is_refused = true;  ///< true while Options::lets_in blocks this queue; false once a call to drain() is scheduled
  };
  using Place = std::list<Queue>::iterator;

  bool hand_over(const Kept& kept) const;
  void drain(Place queue);

  Agenda& agenda_;
  decltype(Options::lets_in) lets_in_;
  decltype(Options::taken) taken_;
  std::list<Queue> queues_;  ///< oldest first; iterate over this list and not over `places_`, whose order is not deterministic
  std::map<Key, Place> places_;
};

}  // namespace clio::tracer
