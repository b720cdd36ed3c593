#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "src/simulator/run/network.hpp"
#include "src/simulator/run/trace.hpp"

namespace clio {

/// Stands before a port of somebody else's server and treats what others send there, and its answers, as the network of the run says. The
/// bytes are a stream in whatever protocol: none is lost or overtakes another. What a cut network holds back arrives once it has healed.
class StreamProxy {
 public:
  /// Stands for an opener that has closed its connection before anybody could tell who it is.
  static constexpr run::Endpoint kUnknown = ~run::Endpoint{0};

  struct Ways {
    std::uint16_t target = 0;  ///< the server's port
    run::Endpoint node = 0;    ///< the server's node
    /// The node that connects from this port; nothing: a client.
    std::function<std::optional<run::Endpoint>(std::uint16_t port)> who;
    std::function<run::Network::Fate(run::Endpoint from, run::Endpoint to)> fate;
    std::function<run::Network::Fate(bool to_node)> client_fate = {};  ///< empty: clients are served at once
    std::function<void(run::TraceEvent)> trace = {};                   ///< of what goes between nodes, without its time; may be empty
    std::function<void(std::span<char> bytes)> translate = {};         ///< may change what is sent to the server; may be empty
  };
  /// Listens on `port`; 0: on any.
  StreamProxy(boost::asio::io_context& io, Ways ways, std::uint16_t port = 0);
  [[nodiscard]] std::uint16_t port() const { return port_; }
  /// While it is closed, connecting is refused, as by a server that is down. Open connections stay.
  void set_open(bool open);
  /// Resets the connections between this node and others, at both ends.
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
