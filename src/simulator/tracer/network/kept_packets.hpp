#pragma once

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <tuple>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// Queues the packets that have arrived at their destination host but whose delivery the callback Options::lets_in does not yet allow.
class KeptPackets {
 public:
  /// Delivers a packet. Returns true if it brought data to a socket.
  using Deliver = std::function<bool()>;

  KeptPackets(Agenda& agenda, const Options& options) : agenda_(agenda), lets_in_(options.lets_in), taken_(options.taken) {}

  /// Delivers the packet now, or queues it. `stream` identifies one direction of a connection, and the packets of a stream stay in order.
  /// For a datagram, `stream` is null. A new datagram may overtake queued datagrams, but only while Options::lets_in still blocks the
  /// queued ones.
  void arrive(const void* stream, const Packet& packet, Deliver deliver);
  /// Calls Options::lets_in again for the queued packets; see Simulator::ask_again().
  void ask_again();
  /// Drops the datagrams that are queued between these hosts.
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
  std::list<Queue> queues_;  ///< in order of creation; the order of `places_` depends on pointers and is not deterministic
  std::map<Key, Place> places_;
};

}  // namespace clio::tracer
