#pragma once

#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "src/simulator/tracer/agenda.hpp"
#include "src/simulator/tracer/network/addresses.hpp"
#include "src/simulator/tracer/network/kept_packets.hpp"
#include "src/simulator/tracer/network/old_datagrams.hpp"
#include "src/simulator/tracer/network/ports.hpp"
#include "src/simulator/tracer/network/unix_names.hpp"

namespace clio::tracer {

class Connection;

struct PortSpace {
  Ports tcp, udp;
};

/// The state shared by all sockets of a run.
struct Wire {
  Agenda& agenda;
  const Options& options;
  std::function<Fate(const Packet&)> fate;  ///< `fate`, `arrived` and `stays` call the callbacks in Options; always safe to call
  std::function<void(const Packet&, const Fate&)> arrived;
  std::function<void(const Packet&)> stays;
  KeptPackets kept;
  bool has_named_hosts = false;
  std::map<HostId, PortSpace> port_spaces;             ///< unless `has_named_hosts` is true, all hosts use the entry of host 0
  std::vector<std::weak_ptr<Connection>> connections;  ///< oldest first
  UnixNames unix_names;
  OldDatagrams old_datagrams{agenda};
  /// How often each link has lost its packets in flight. A packet is lost if this number has changed since the packet was sent.
  std::map<std::pair<HostId, HostId>, std::uint32_t> link_epochs = {};

  [[nodiscard]] std::uint32_t epoch_of(const Packet& packet) const {
    const auto found = link_epochs.find({packet.from, packet.to});
    return found == link_epochs.end() ? 0 : found->second;
  }
  [[nodiscard]] PortSpace& ports_of(HostId host) { return port_spaces[has_named_hosts ? host : 0]; }
};

}  // namespace clio::tracer
