#include "src/simulator/tracer/network/network.hpp"

#include <algorithm>
#include <set>

#include "src/simulator/tracer/network/connection.hpp"
#include "src/simulator/tracer/network/socket_calls.hpp"

namespace clio::tracer {
namespace {

class SimulatedNetwork final : public Network {
 public:
  SimulatedNetwork(Agenda& agenda, const Options& options)
      : wire_{agenda, options, {}, options.arrived, options.stays, KeptPackets(agenda, options), !options.host_names.empty()} {
    wire_.fate = [this, of_network = options.fate](const Packet& packet) {
      if (silent_.contains(packet.from)) return Fate{.lost = true};
      if (!packet.bytes.empty()) senders_.insert(packet.from);
      Fate fate = of_network ? of_network(packet) : Fate{};
      fate.lost = fate.lost || silent_.contains(packet.to);
      return fate;
    };
    if (!wire_.arrived) wire_.arrived = [](const Packet&, const Fate&) {};
    wire_.old_datagrams.select_with(options.repeats_old);
    if (!wire_.stays) wire_.stays = [](const Packet&) {};
  }

  void add_calls(CallTable& table) override {
    add_socket_calls(table, wire_);
    add_message_calls(table);
  }

  void assign_port(std::uint16_t port, HostId host) override {
    if (wire_.has_named_hosts) return;
    wire_.ports_of(host).tcp.assign(port, host);
    wire_.ports_of(host).udp.assign(port, host);
  }

  [[nodiscard]] bool listening(std::uint16_t port) const override {
    return std::ranges::any_of(wire_.port_spaces,
                               [&](const auto& entry) { return entry.second.tcp.listening(port) || entry.second.udp.listening(port); });
  }
  [[nodiscard]] std::vector<Listener> listeners(HostId host) const override {
    std::vector<Listener> all;
    for (const auto& [owner, ports] : wire_.port_spaces) {
      ports.tcp.add_listeners(host, all);
      ports.udp.add_listeners(host, all);
    }
    return all;
  }

  void reset_connections(HostId host) override {
    for (const std::weak_ptr<Connection>& one : wire_.connections) {
      if (const std::shared_ptr<Connection> connection = one.lock()) connection->reset_if_of(host);
    }
  }

  void reset_link(HostId one, HostId other) override {
    for (const std::weak_ptr<Connection>& each : wire_.connections) {
      const std::shared_ptr<Connection> connection = each.lock();
      if (connection && (connection->client().host == other || connection->server().host == other)) connection->reset_if_of(one);
    }
    wire_.kept.drop_datagrams(one, other);
  }

  void repeat_old_datagrams(HostId host) override { wire_.old_datagrams.restarts(host); }
  void lose_in_flight(HostId from, HostId to) override { ++wire_.link_epochs[{from, to}]; }
  void ask_again() override { wire_.kept.ask_again(); }

  [[nodiscard]] bool has_sent(HostId host) const override { return senders_.contains(host); }

  void set_silent(HostId host, bool silent) override {
    senders_.erase(host);
    if (!silent) return void(silent_.erase(host));
    silent_.insert(host);
    for (const std::weak_ptr<Connection>& one : wire_.connections) {
      if (const std::shared_ptr<Connection> connection = one.lock()) connection->forget_if_of(host);
    }
  }

 private:
  std::set<HostId> silent_, senders_;
  Wire wire_;
};

}  // namespace

std::unique_ptr<Network> Network::make(Agenda& agenda, const Options& options) {
  return std::make_unique<SimulatedNetwork>(agenda, options);
}

}  // namespace clio::tracer
