// Tested by tests/store/stream_proxy_test.cpp.
#include "src/simulator/runtime/stream_proxy.hpp"

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <utility>

#include "src/simulator/runtime/traffic_text.hpp"

namespace clio {

using boost::asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr auto kLookAgainAfter = std::chrono::milliseconds(5);  // whether the network is still cut

}  // namespace

/// A connection through the proxy. Its handlers keep it alive, so it ends when both directions have.
struct StreamProxy::Link : std::enable_shared_from_this<StreamProxy::Link> {
  using What = run::TraceEvent::What;

  /// One of its two directions. A part of the stream is read only when the one before has arrived.
  struct Way {
    Way(boost::asio::io_context& io, tcp::socket& source, tcp::socket& sink) : in(source), out(sink), timer(io) {}
    tcp::socket &in, &out;
    boost::asio::steady_timer timer;
    run::Endpoint from = 0, to = 0;
    std::array<char, 65536> bytes{};
    std::size_t size = 0;    ///< 0: the end of the stream
    bool held_back = false;  ///< whether a cut has stopped this part
  };

  Link(boost::asio::io_context& io, const Ways& its_ways, tcp::socket accepted)
      : ways(its_ways), opener(std::move(accepted)), server(io), there(io, opener, server), back(io, server, opener) {}

  void open() {
    error_code gone;
    const tcp::endpoint peer = opener.remote_endpoint(gone);
    if (gone) return;
    node = ways.who(peer.port());
    there.from = back.to = node.value_or(0);
    there.to = back.from = ways.node;
    server.async_connect({boost::asio::ip::address_v4::loopback(), ways.target}, [self = shared_from_this()](error_code error) {
      if (error) return self->reset();
      error_code ignored;
      self->opener.set_option(tcp::no_delay(true), ignored);
      self->server.set_option(tcp::no_delay(true), ignored);
      self->read(self->there);
      self->read(self->back);
    });
  }
  void read(Way& way) {
    way.in.async_read_some(boost::asio::buffer(way.bytes), [self = shared_from_this(), &way](error_code error, std::size_t size) {
      if (error && error != boost::asio::error::eof) return self->reset();
      way.size = size;
      way.held_back = false;
      if (&way == &self->there && self->ways.translate) self->ways.translate({way.bytes.data(), size});
      self->pass(way);
    });
  }
  void pass(Way& way) {
    if (!opener.is_open()) return;
    run::Network::Fate fate;
    if (node) fate = ways.fate(way.from, way.to);
    if (!node && ways.client_fate) fate = ways.client_fate(&way == &there);
    const bool cut = fate.loss != run::Network::Loss::none;
    if (!cut || !way.held_back) trace(What::sent, way, fate.number);
    if (cut && !std::exchange(way.held_back, true)) trace(What::dropped, way, fate.number);
    if (!cut && fate.delay == 0) return write(way, fate.number);
    way.timer.expires_after(cut ? std::chrono::steady_clock::duration(kLookAgainAfter) : std::chrono::microseconds(fate.delay));
    way.timer.async_wait([self = shared_from_this(), &way, cut, number = fate.number](error_code error) {
      if (error) return;
      if (cut)
        self->pass(way);
      else
        self->write(way, number);
    });
  }
  void write(Way& way, std::uint64_t number) {
    trace(What::delivered, way, number);
    if (way.size == 0) {  // the other direction goes on
      error_code ignored;
      way.out.shutdown(tcp::socket::shutdown_send, ignored);
      return;
    }
    boost::asio::async_write(way.out, boost::asio::buffer(way.bytes.data(), way.size),
                             [self = shared_from_this(), &way](error_code error, std::size_t) {
                               if (!error) self->read(way);  // else the other direction delivers what it has, and then ends too
                             });
  }
  void trace(What what, const Way& way, std::uint64_t number) const {
    if (!node || node == kUnknown || way.from == way.to || !ways.trace) return;
    const bool arrives = what == What::delivered;
    ways.trace({.what = what,
                .node = run::node_at(arrives ? way.to : way.from),
                .peer = run::node_at(arrives ? way.from : way.to),
                .message = number,
                .text = what == What::dropped ? "the network is partitioned"
                        : way.size == 0       ? "close"
                                              : traffic_text({way.bytes.data(), way.size}),
                .bytes = std::string(way.bytes.data(), what == What::sent ? way.size : 0),
                .label = what == What::sent && way.size > 0 ? size_of_traffic(way.size) : ""});
  }
  void reset() {
    error_code ignored;
    for (tcp::socket* socket : {&opener, &server}) {
      socket->set_option(tcp::socket::linger(true, 0), ignored);
      socket->close(ignored);
    }
    there.timer.cancel(), back.timer.cancel();
  }

  const Ways& ways;
  std::optional<run::Endpoint> node;  ///< who opened it, if that is a node
  tcp::socket opener, server;
  Way there, back;
};

StreamProxy::StreamProxy(boost::asio::io_context& io, Ways ways, std::uint16_t port)
    : io_(io),
      ways_(std::move(ways)),
      acceptor_(io, tcp::endpoint(boost::asio::ip::address_v4::loopback(), port)),
      port_(acceptor_.local_endpoint().port()) {
  accept();
}

void StreamProxy::set_open(bool open) {
  if (open == acceptor_.is_open()) return;
  if (!open) return acceptor_.close();
  acceptor_ = tcp::acceptor(io_, tcp::endpoint(boost::asio::ip::address_v4::loopback(), port_));
  accept();
}

void StreamProxy::reset_connections(run::Endpoint node) {
  for (const std::weak_ptr<Link>& known : links_) {
    const std::shared_ptr<Link> link = known.lock();
    if (link && (link->node == node) != (ways_.node == node)) link->reset();
  }
}

void StreamProxy::accept() {
  acceptor_.async_accept([this](error_code error, tcp::socket socket) {
    if (error == boost::asio::error::operation_aborted) return;
    if (!error) {
      const auto link = std::make_shared<Link>(io_, ways_, std::move(socket));
      std::erase_if(links_, [](const std::weak_ptr<Link>& old) { return old.expired(); });
      links_.push_back(link);
      link->open();
    }
    if (acceptor_.is_open()) accept();
  });
}

}  // namespace clio
