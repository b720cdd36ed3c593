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

/// Both ends of a TCP connection, and the packets between them. The sockets and the packets in flight share ownership of this object.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  // The buffer sizes that Linux reports for a loopback connection.
  static constexpr std::size_t kSendBuffer = 2'626'560, kReceiveBuffer = 131'072;

  enum class State : std::uint8_t { connecting, open, dead };
  struct Segment {
    Packet::Kind kind = Packet::Kind::data;
    std::string bytes;
    Fate fate;
    std::uint32_t epoch = 0;  ///< Wire::epoch_of() when it was sent
  };
  struct End {
    HostId host = 0;
    Endpoint address;
    State state = State::connecting;
    int error = 0;  ///< the value of SO_ERROR
    bool shut_for_reading = false, shut_for_writing = false;
    bool peer_finished = false;  ///< the peer's FIN has arrived
    bool closed = false;         ///< no program has this end open any more

    // The socket that owns this end sets the following fields.
    const WaitList* watchers = nullptr;
    std::size_t send_buffer = kSendBuffer, receive_buffer = kReceiveBuffer;
    Nanos user_timeout = 0;
    Nanos probes_after = kNever, probes_for = 0;  ///< the idle time before keepalive probes begin, and how long they continue

    [[nodiscard]] std::string_view unread() const { return std::string_view(received).substr(consumed); }
    [[nodiscard]] std::size_t not_delivered() const { return undelivered; }

   private:
    friend class Connection;

    std::string received;
    std::size_t consumed = 0;
    std::deque<Segment> unsent, under_way;
    std::size_t undelivered = 0;  ///< the total bytes in `unsent` and `under_way`
    Nanos last_arrival = 0;
    Nanos backoff = 0, lost_since = 0;  ///< the retransmission delay (0 if nothing is lost), and when the current packet loss began
    bool waits_to_send = false;         ///< a call to transmit() is scheduled
    bool needs_room = false;
    bool sent_reset = false;
    bool lost_peer = false;  ///< the peer's host has lost power; set by forget_if_of()
    int probe_round = 0;     ///< incremented whenever the keepalive timers restart, so that older timers are ignored
  };

  explicit Connection(Wire& wire) : wire_(wire) {}
  /// Opens a connection by sending a SYN. If both ends are on the same host, the reply arrives before this function returns.
  [[nodiscard]] static std::shared_ptr<Connection> open(Wire& wire, HostId host, const Endpoint& from, const Endpoint& to);

  [[nodiscard]] End& client() { return ends_[0]; }
  [[nodiscard]] End& server() { return ends_[1]; }
  [[nodiscard]] End& peer_of(const End& end) { return &end == &client() ? server() : client(); }

  /// Returns the number of bytes that write() can accept now.
  [[nodiscard]] std::size_t room(const End& end);
  /// True if the end is writable. If it is not, its watchers are woken once it becomes writable.
  [[nodiscard]] bool writable(End& end);
  void write(End& end, std::string_view bytes);
  /// Removes the first `count` bytes of unread().
  void consume(End& end, std::size_t count);
  /// Sends the FIN.
  void finish(End& end);
  /// Closes one end. Sends a reset if `abortive` is true or there are unread bytes, and a FIN otherwise. Safe to call from a destructor,
  /// because it runs none of the callbacks in Options.
  void close(End& end, bool abortive);
  /// Resets both ends immediately if exactly one of them is on `host`. Does nothing while the client is still connecting.
  void reset_if_of(HostId host);
  /// Closes the end on `host` without sending a packet, as in a power failure. The peer notices only when it sends data or a keepalive
  /// probe.
  void forget_if_of(HostId host);
  /// Call this when the end's keepalive settings have changed.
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
