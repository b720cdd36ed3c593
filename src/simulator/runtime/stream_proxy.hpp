#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "src/simulator/faults/network.hpp"
#include "src/simulator/run/trace.hpp"

namespace clio {

/// A TCP proxy in front of a server's port that applies the run's network faults to requests and responses. It treats the bytes as an
/// opaque stream and never loses or reorders them. Bytes blocked by a partition are delivered once the partition has healed.
class StreamProxy {
 public:
  /// The endpoint that stands for a peer whose connection closed before the proxy could identify the peer.
  static constexpr run::Endpoint kUnknown = ~run::Endpoint{0};

  struct Ways {
    std::uint16_t target = 0;  ///< the server's port
    run::Endpoint node = 0;    ///< the server's node
    /// Given the source port of a connection, returns the node that opened the connection, or nullopt if a client opened it.
    std::function<std::optional<run::Endpoint>(std::uint16_t port)> who;
    std::function<run::Network::Fate(run::Endpoint from, run::Endpoint to)> fate;
    std::function<run::Network::Fate(bool to_node)> client_fate = {};  ///< like `fate`, for traffic with clients; may be empty
    std::function<void(run::TraceEvent)> trace = {};  ///< receives trace events of traffic between nodes, with no time set; may be empty
    std::function<void(std::span<char> bytes)> translate = {};  ///< may change what is sent to the server; may be empty
  };
  /// Listens on `port`, or on any free port if `port` is 0.
  StreamProxy(boost::asio::io_context& io, Ways ways, std::uint16_t port = 0);
  [[nodiscard]] std::uint16_t port() const { return port_; }
  /// While the proxy is closed, new connections are refused as if the server were down. Existing connections stay open.
  void set_open(bool open);
  /// Resets, at both ends, the proxied connections between `node` and any other endpoint.
  void reset_connections(run::Endpoint node);

 private:
  struct Link;
  void accept();

  boost::asio::io_context& io_;
  Ways ways_;
  boost::asio::ip::tcp::acceptor acceptor_;
  std::uint16_t port_;
  std::vector<std::weak_ptr<Link>> links_;
};

}  // namespace clio
