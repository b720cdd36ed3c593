// A program's view of one end of a Connection, or of a listener. Errors and poll bits are those of Linux.
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>

#include <algorithm>
#include <deque>
#include <utility>

#include "src/simulator/tracer/network/connection.hpp"
#include "src/simulator/tracer/network/internet_socket.hpp"
#include "src/simulator/tracer/network/raw_bytes.hpp"

namespace clio::tracer {
namespace {

class TcpSocket final : public InternetSocket {
 public:
  TcpSocket(Wire& wire, HostId host, int domain) : InternetSocket(wire, host, domain, SOCK_STREAM) {
    options_.set_default(SOL_SOCKET, SO_SNDBUF, static_cast<int>(Connection::kSendBuffer));
    options_.set_default(SOL_SOCKET, SO_RCVBUF, static_cast<int>(Connection::kReceiveBuffer));
  }
  ~TcpSocket() override {
    stop_listening();
    const auto lingering = from_raw_bytes<linger>(options_.get(SOL_SOCKET, SO_LINGER).value_or(""));
    detach(lingering.l_onoff != 0 && lingering.l_linger == 0);
  }

  [[nodiscard]] unsigned events() const override {
    constexpr unsigned kIn = POLLIN | POLLRDNORM, kOut = POLLOUT | POLLWRNORM;
    if (listens()) return waiting_.empty() ? 0 : kIn;
    if (end_ == nullptr) return kOut | POLLHUP;
    if (end_->state == State::connecting) return 0;
    unsigned bits = end_->unread().empty() ? 0 : kIn;
    if (end_->shut_for_reading) bits |= kIn | POLLRDHUP;
    if (end_->shut_for_writing || connection_->writable(*end_)) bits |= kOut;
    if (end_->shut_for_reading && end_->shut_for_writing) bits |= POLLHUP;
    if (end_->error != 0) bits |= POLLERR;
    return bits;
  }
  [[nodiscard]] std::size_t unread() const override { return end_ == nullptr ? 0 : end_->unread().size(); }
  [[nodiscard]] std::size_t unsent() const override { return end_ == nullptr ? 0 : end_->not_delivered(); }

  int connect(Call& call, std::string_view name) override {
    if (family_of(name) == AF_UNSPEC) {
      stop_listening();
      detach(true);
      return 0;
    }
    if (end_ != nullptr && connect_pending_) return result_of_connect();
    if (end_ != nullptr || listens()) return -EISCONN;
    const Endpoint to = reachable(call, destination(call, name));
    ensure_port(EADDRNOTAVAIL);
    const std::shared_ptr<Connection> connection = Connection::open(wire_, binding_.host, source(to), to);
    attach(connection, connection->client());
    connect_pending_ = true;
    watchers.wake();
    return -EINPROGRESS;
  }

  int listen(int backlog) override {
    if (end_ != nullptr) return -EINVAL;
    ensure_port(EADDRINUSE);
    if (ports_.in_use(binding_)) return -EADDRINUSE;
    binding_.admit = [this, places = places_for(backlog)](const std::shared_ptr<Connection>& connection) {
      if (waiting_.size() >= places) return false;
      configure(connection->server());
      waiting_.push_back(connection);
      watchers.wake(POLLIN | POLLRDNORM);
      return true;
    };
    return 0;
  }

  std::shared_ptr<Socket> accept() override {
    if (!listens()) throw Failure{EINVAL};
    if (waiting_.empty()) return nullptr;
    auto accepted = std::make_shared<TcpSocket>(wire_, binding_.host, domain_);
    accepted->options_ = options_;
    accepted->attach(waiting_.front(), waiting_.front()->server());
    waiting_.pop_front();
    return accepted;
  }

  int shutdown(bool reading, bool writing) override {
    if (listens()) {
      if (reading) stop_listening();
    } else if (end_ != nullptr && end_->state == State::connecting) {
      detach(true);
    } else if (!connected()) {
      return -ENOTCONN;
    } else {
      end_->shut_for_reading = end_->shut_for_reading || reading;
      if (writing) connection_->finish(*end_);
    }
    watchers.wake();
    return 0;
  }

  [[nodiscard]] std::string own_name() const override { return (end_ == nullptr ? binding_.at : end_->address).name(domain_); }
  [[nodiscard]] std::string peer_name() const override { return end_ == nullptr ? "" : connection_->peer_of(*end_).address.name(domain_); }
  [[nodiscard]] bool connected() const override {
    return end_ != nullptr && end_->state == State::open && !(end_->peer_finished && end_->shut_for_writing);
  }

  long try_send(Call& call, SocketMessage& message, std::size_t done) override {
    if (end_ == nullptr) return -EPIPE;
    if (end_->state == State::connecting) return -EAGAIN;
    if (end_->error != 0 && done == 0) return -take_error();
    if (end_->shut_for_writing) return -EPIPE;
    const std::string bytes = call.gather(message.buffers, done, connection_->room(*end_));
    connection_->write(*end_, bytes);
    return bytes.empty() && size_of(message.buffers) > 0 ? -EAGAIN : static_cast<long>(bytes.size());
  }

  long try_receive(Call& call, SocketMessage& message, std::size_t done) override {
    if (end_ == nullptr) return -ENOTCONN;
    const bool peeks = (message.flags & MSG_PEEK) != 0;
    const std::string_view available = end_->unread().substr(peeks ? std::min(done, unread()) : 0);
    if (available.empty()) {
      if (end_->error != 0 && !end_->peer_finished && done == 0) return -take_error();
      return end_->shut_for_reading ? 0 : -EAGAIN;
    }
    const std::string_view bytes = available.substr(0, size_of(message.buffers) - done);
    if ((message.flags & MSG_TRUNC) == 0) call.scatter(message.buffers, done, bytes);
    if (!peeks) connection_->consume(*end_, bytes.size());
    return static_cast<long>(bytes.size());
  }

  bool set_option(int level, int name, std::string_view value) override {
    if (!InternetSocket::set_option(level, name, value)) return false;
    if (end_ == nullptr) return true;
    const std::pair probes(end_->probes_after, end_->probes_for);
    configure(*end_);
    if (probes != std::pair(end_->probes_after, end_->probes_for)) connection_->keep_alive(*end_);
    return true;
  }

  std::optional<std::string> option(int level, int name) override {
    if (level != IPPROTO_TCP || name != TCP_INFO) return InternetSocket::option(level, name);
    tcp_info info{};
    info.tcpi_state = static_cast<std::uint8_t>(tcp_state());
    info.tcpi_snd_mss = info.tcpi_rcv_mss = static_cast<std::uint32_t>(options_.number(IPPROTO_TCP, TCP_MAXSEG));
    info.tcpi_snd_cwnd = 10, info.tcpi_rtt = 200, info.tcpi_rto = 200'000;  // segments, and microseconds
    return raw_bytes(info);
  }

 private:
  using State = Connection::State;

  [[nodiscard]] bool listens() const override { return static_cast<bool>(binding_.admit); }
  int take_error() override { return end_ == nullptr ? 0 : std::exchange(end_->error, 0); }

  [[nodiscard]] int tcp_state() const {
    if (listens()) return TCP_LISTEN;
    if (!connected()) return end_ != nullptr && end_->state == State::connecting ? TCP_SYN_SENT : TCP_CLOSE;
    return end_->peer_finished ? TCP_CLOSE_WAIT : end_->shut_for_writing ? TCP_FIN_WAIT2 : TCP_ESTABLISHED;
  }

  int result_of_connect() {
    if (end_->state == State::connecting) return -EALREADY;
    connect_pending_ = false;
    if (end_->state == State::open) return 0;
    const int error = take_error();
    detach(true);
    return error != 0 ? -error : -ECONNABORTED;
  }

  void configure(Connection::End& end) const {
    end.send_buffer = static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_SNDBUF));
    end.receive_buffer = static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_RCVBUF));
    end.user_timeout = options_.number(IPPROTO_TCP, TCP_USER_TIMEOUT) * kMillisecond;
    end.probes_after = options_.number(SOL_SOCKET, SO_KEEPALIVE) != 0 ? options_.number(IPPROTO_TCP, TCP_KEEPIDLE) * kSecond : kNever;
    end.probes_for = options_.number(IPPROTO_TCP, TCP_KEEPINTVL) * kSecond * std::min(options_.number(IPPROTO_TCP, TCP_KEEPCNT), 127);
  }

  void attach(const std::shared_ptr<Connection>& connection, Connection::End& end) {
    connection_ = connection;
    end_ = &end;
    end.watchers = &watchers;
    configure(end);
  }

  void detach(bool abortive) {
    if (end_ != nullptr) connection_->close(*std::exchange(end_, nullptr), abortive);
    connection_.reset();
  }

  void stop_listening() {
    binding_.admit = nullptr;
    for (const std::shared_ptr<Connection>& connection : std::exchange(waiting_, {})) connection->close(connection->server(), true);
  }

  std::shared_ptr<Connection> connection_;
  Connection::End* end_ = nullptr;                   ///< null exactly when connection_ is
  bool connect_pending_ = false;                     ///< connect(2) has not yet returned how it went
  std::deque<std::shared_ptr<Connection>> waiting_;  ///< for accept(2)
};

}  // namespace

std::shared_ptr<Socket> tcp_socket(Wire& wire, HostId host, int domain) { return std::make_shared<TcpSocket>(wire, host, domain); }

}  // namespace clio::tracer
