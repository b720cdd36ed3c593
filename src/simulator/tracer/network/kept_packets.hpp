#pragma once

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <tuple>

#include "src/simulator/tracer/agenda.hpp"

namespace clio::tracer {

/// The packets that have reached another host, and wait there because Options::lets_in says so.
class KeptPackets {
 public:
  /// Says whether the packet brought data to a socket.
  using Deliver = std::function<bool()>;

  KeptPackets(Agenda& agenda, const Options& options) : agenda_(agenda), lets_in_(options.lets_in), taken_(options.taken) {}

  /// Delivers the packet now or later. `stream` names one direction of a connection, whose packets keep their order. It is null for a
  /// datagram, which overtakes only those that are refused.
  void arrive(const void* stream, const Packet& packet, Deliver deliver);
  /// As in Simulator.
  void ask_again();
  /// Drops the datagrams that wait between these hosts.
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
    bool is_refused = true;  ///< else the agenda will call drain()
  };
  using Place = std::list<Queue>::iterator;

  bool hand_over(const Kept& kept) const;
  void drain(Place queue);

  Agenda& agenda_;
  decltype(Options::lets_in) lets_in_;
  decltype(Options::taken) taken_;
  std::list<Queue> queues_;  ///< the oldest first, because addresses must not decide any order
  std::map<Key, Place> places_;
};

}  // namespace clio::tracer
