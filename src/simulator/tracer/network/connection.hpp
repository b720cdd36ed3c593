#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>

#include "src/simulator/tracer/network/wire.hpp"
#include "src/simulator/tracer/wait_list.hpp"

namespace clio::tracer {

/// Both ends of a TCP connection, and the packets between them. Its sockets and its packets keep it alive.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  // What Linux reports for a connection over loopback.
  static constexpr std::size_t kSendBuffer = 2'626'560, kReceiveBuffer = 131'072;

  enum class State : std::uint8_t { connecting, open, dead };
  struct Segment {
    Packet::Kind kind = Packet::Kind::data;
    std::string bytes;
    Fate fate;
  };
  struct End {
    HostId host = 0;
    Endpoint address;
    State state = State::connecting;
    int error = 0;  ///< of SO_ERROR
    bool shut_for_reading = false, shut_for_writing = false;
    bool peer_finished = false;  ///< the peer's FIN has come
    bool closed = false;         ///< no program has it any more

    // Set by the socket.
    const WaitList* watchers = nullptr;
    std::size_t send_buffer = kSendBuffer, receive_buffer = kReceiveBuffer;
    Nanos user_timeout = 0;
    Nanos probes_after = kNever, probes_for = 0;  ///< of SO_KEEPALIVE

    [[nodiscard]] std::string_view unread() const { return std::string_view(received).substr(consumed); }
    [[nodiscard]] std::size_t not_delivered() const { return undelivered; }

   private:
    friend class Connection;

    std::string received;
    std::size_t consumed = 0;
    std::deque<Segment> unsent, under_way;
    std::size_t undelivered = 0;  ///< the bytes of both
    Nanos last_arrival = 0;
    Nanos backoff = 0, lost_since = 0;  ///< backoff is 0 unless the first unsent segment was lost
    bool waits_to_send = false;         ///< the agenda will call transmit()
    bool needs_room = false;
    bool sent_reset = false;
    bool lost_peer = false;  ///< by forget_if_of()
    int probe_round = 0;     ///< only the timers of the latest count
  };

  explicit Connection(Wire& wire) : wire_(wire) {}
  /// Sends the SYN. Within one host the answer is there when this returns.
  [[nodiscard]] static std::shared_ptr<Connection> open(Wire& wire, HostId host, const Endpoint& from, const Endpoint& to);

  [[nodiscard]] End& client() { return ends_[0]; }
  [[nodiscard]] End& server() { return ends_[1]; }
  [[nodiscard]] End& peer_of(const End& end) { return &end == &client() ? server() : client(); }

  /// How many bytes write() takes now.
  [[nodiscard]] std::size_t room(const End& end);
  /// If not, its watchers are woken once it is.
  [[nodiscard]] bool writable(End& end);
  void write(End& end, std::string_view bytes);
  /// Drops the beginning of unread().
  void consume(End& end, std::size_t count);
  /// Sends the FIN.
  void finish(End& end);
  /// Resets the connection if `abortive` or if bytes are unread, else finishes it. It runs no callback of Options, so destructors may
  /// call it.
  void close(End& end, bool abortive);
  /// Resets both ends at once, if it is established between this host and another.
  void reset_if_of(HostId host);
  /// Ends this host's end without a packet. The peer finds out when it sends something, or by its keepalive.
  void forget_if_of(HostId host);
  /// Call it when the end's keepalive has changed.
  void keep_alive(End& end);

 private:
  [[nodiscard]] Packet packet(const End& from, const Segment& segment);
  void send(End& from, Packet::Kind kind, std::string_view bytes = {});
  void send_reset(End& from);
  void transmit(End& from);
  void transmit_at(End& from, Nanos when);
  void retry_later(End& from);
  void arrive(End& from);
  void deliver(End& from, const Segment& segment);
  void deliver_syn();
  void take_reset(End& end);
  void kill(End& end, int error);
  void offer_room(End& end);

  Wire& wire_;
  std::array<End, 2> ends_;
  Nanos opened_ = 0;
};

}  // namespace clio::tracer
