#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "src/tracer/agenda.hpp"
#include "src/tracer/network/ports.hpp"

namespace clio::tracer {

class Connection;
class UnixSocket;

/// What all sockets of a run share.
struct Wire {
  Agenda& agenda;
  std::function<Fate(const Packet&)> fate;  ///< of Options, but never empty; so is `arrived`
  std::function<void(const Packet&, const Fate&)> arrived;
  Ports tcp_ports, udp_ports;
  std::vector<std::weak_ptr<Connection>> connections;  ///< oldest first
  std::map<std::pair<HostId, std::string>, std::weak_ptr<UnixSocket>> unix_names;
};

}  // namespace clio::tracer
