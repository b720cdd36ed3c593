// UDP. A datagram to another host may be lost, late or doubled. One that finds no socket is answered with a packet of kind `reset`,
// which stands for ICMP's "port unreachable".
#include <poll.h>

#include <deque>
#include <memory>
#include <utility>

#include "src/simulator/tracer/network/internet_socket.hpp"
#include "src/simulator/tracer/network/name_server.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kLargestDatagramV4 = 65'507, kLargestDatagramV6 = 65'527;
constexpr std::size_t kDatagramOverhead = 832;  // Linux counts its own bookkeeping against the receive buffer

/// Calls `arrive` for each copy of the packet that gets through.
void carry_datagram(Wire& wire, const Packet& packet, const std::function<void(std::string_view bytes)>& arrive) {
  if (packet.from == packet.to) return wire.stays(packet), arrive(packet.bytes);
  const Fate fate = wire.fate(packet);
  if (fate.lost) return;
  struct InFlight {
    std::string bytes;
    std::uint32_t epoch;
    bool has_arrived = false;  // then its other copies are in the network, and no longer depend on the sender
  };
  const auto datagram = std::make_shared<InFlight>(InFlight{std::string(packet.bytes), wire.epoch_of(packet)});
  const auto deliver = [&wire, packet, fate, arrive, datagram] {
    Packet copy = packet;
    copy.bytes = datagram->bytes;
    wire.kept.arrive(nullptr, copy, [&wire, copy, fate, arrive, datagram] {
      Fate outcome = fate;
      outcome.is_copy = datagram->has_arrived;
      datagram->has_arrived = datagram->has_arrived || datagram->epoch == wire.epoch_of(copy);
      outcome.lost = !datagram->has_arrived;
      wire.arrived(copy, outcome);
      if (outcome.lost) return false;
      arrive(datagram->bytes);
      return !datagram->bytes.empty();
    });
  };
  wire.agenda.at(wire.agenda.now() + fate.delay, deliver);
  if (packet.kind != Packet::Kind::datagram) return;
  if (fate.second_delay > 0) wire.agenda.at(wire.agenda.now() + fate.second_delay, deliver);
  if (fate.may_come_again) wire.old_datagrams.remember(packet.from, packet.to, deliver);
  wire.old_datagrams.sends(packet.from, packet.to);
}

class UdpSocket final : public InternetSocket {
 public:
  UdpSocket(Wire& wire, HostId host, int domain) : InternetSocket(wire, host, domain, SOCK_DGRAM) {
    binding_.take = [this](const Endpoint& from, std::string_view bytes) {
      if (queued_ >= static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_RCVBUF))) return;
      queued_ += bytes.size() + kDatagramOverhead;
      queue_.push_back({from, std::string(bytes)});
      watchers.wake(POLLIN | POLLRDNORM);
    };
  }

  [[nodiscard]] unsigned events() const override {
    unsigned bits = POLLOUT | POLLWRNORM | POLLWRBAND;
    if (!queue_.empty() || shut_for_reading_) bits |= POLLIN | POLLRDNORM;
    if (shut_for_reading_) bits |= shut_for_writing_ ? POLLRDHUP | POLLHUP : POLLRDHUP;
    if (error_ != 0) bits |= POLLERR;
    return bits;
  }
  [[nodiscard]] std::size_t unread() const override { return queue_.empty() ? 0 : queue_.front().bytes.size(); }

  int connect(Call& call, std::string_view name) override {
    if (family_of(name) == AF_UNSPEC) {
      binding_.peer.reset();
    } else {
      binding_.peer = destination(call, name);  // it sends nothing, and programs do it to learn their own address
      ensure_port(EAGAIN);
    }
    return 0;
  }

  int shutdown(bool reading, bool writing) override {
    shut_for_reading_ = shut_for_reading_ || reading;
    shut_for_writing_ = shut_for_writing_ || writing;
    watchers.wake();
    return connected() ? 0 : -ENOTCONN;  // it takes effect all the same
  }

  [[nodiscard]] std::string own_name() const override { return (binding_.peer ? source(*binding_.peer) : binding_.at).name(domain_); }
  [[nodiscard]] std::string peer_name() const override { return binding_.peer ? binding_.peer->name(domain_) : ""; }
  [[nodiscard]] bool connected() const override { return binding_.peer.has_value(); }

  long try_send(Call& call, SocketMessage& message, std::size_t /*done*/) override {
    std::optional<Endpoint> to = message.name.empty() ? binding_.peer : destination(call, message.name);
    if (to) to = reachable(call, *to);
    ensure_port(EAGAIN);
    if (!to) return -EDESTADDRREQ;
    if (to->port == 0) return -EINVAL;
    const std::size_t size = size_of(message.buffers);
    if (size > (to->is_v4() ? kLargestDatagramV4 : kLargestDatagramV6)) return -EMSGSIZE;
    if (error_ != 0) return -take_error();
    if (shut_for_writing_) return -EPIPE;
    const std::string bytes = call.gather(message.buffers, 0, size);
    const bool asks_dns = to->port == kDnsPort && to->is_local() && ports_.receiver(source(*to), *to) == nullptr;
    if (const std::optional<std::string> response = asks_dns ? reject_dns_query(call, bytes) : std::nullopt) {
      binding_.take(*to, *response);
    } else {
      send_datagram(source(*to), *to, bytes);
    }
    return static_cast<long>(size);
  }

  long try_receive(Call& call, SocketMessage& message, std::size_t /*done*/) override {
    if (error_ != 0) return -take_error();
    if (queue_.empty()) return shut_for_reading_ && may_wait(message.flags) ? 0 : -EAGAIN;
    message.name = queue_.front().from.name(domain_);
    const long result = hand_over(call, message, queue_.front().bytes);
    if ((message.flags & MSG_PEEK) == 0) {
      queued_ -= queue_.front().bytes.size() + kDatagramOverhead;
      queue_.pop_front();
    }
    return result;
  }

 private:
  struct Datagram {
    Endpoint from;
    std::string bytes;
  };

  int take_error() override { return std::exchange(error_, 0); }

  void send_datagram(const Endpoint& from, const Endpoint& to, std::string_view bytes) {
    const HostId here = binding_.host, there = host_at(wire_.options, to).value_or(ports_.host_of(from, to, here));
    const auto arrive = [&wire = wire_, sender = weak_from_this(), from, to, here, there](std::string_view arrived) {
      if (const Binding* receiver = wire.ports_of(there).udp.receiver(from, to)) {
        if (receiver->host == there) receiver->take(from, arrived);
      } else if (connected_to(sender, to)) {
        carry_datagram(wire, {Packet::Kind::reset, there, here, to.port, from.port}, [sender, to](std::string_view) {
          if (const std::shared_ptr<UdpSocket> socket = connected_to(sender, to)) {
            socket->error_ = ECONNREFUSED;
            socket->watchers.wake(POLLERR);
          }
        });
      }
    };
    carry_datagram(wire_, {Packet::Kind::datagram, here, there, from.port, to.port, bytes}, arrive);
  }

  /// The sender, if it is still open and connected to this peer. No other socket hears of a refusal.
  static std::shared_ptr<UdpSocket> connected_to(const std::weak_ptr<Description>& sender, const Endpoint& peer) {
    const auto socket = std::static_pointer_cast<UdpSocket>(sender.lock());
    return socket && socket->binding_.peer == peer ? socket : nullptr;
  }

  std::deque<Datagram> queue_;
  std::size_t queued_ = 0;
  int error_ = 0;
  bool shut_for_reading_ = false, shut_for_writing_ = false;
};

}  // namespace

std::shared_ptr<Socket> udp_socket(Wire& wire, HostId host, int domain) { return std::make_shared<UdpSocket>(wire, host, domain); }

}  // namespace clio::tracer
