#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "src/tracer/agenda.hpp"
#include "src/tracer/network/ports.hpp"
#include "src/tracer/network/unix_names.hpp"

namespace clio::tracer {

class Connection;

/// What all sockets of a run share.
struct Wire {
  Agenda& agenda;
  std::function<Fate(const Packet&)> fate;  ///< of Options, but never empty; so are the next two
  std::function<void(const Packet&, const Fate&)> arrived;
  std::function<void(const Packet&)> stays;
  Ports tcp_ports, udp_ports;
  std::vector<std::weak_ptr<Connection>> connections;  ///< oldest first
  UnixNames unix_names;
};

}  // namespace clio::tracer
