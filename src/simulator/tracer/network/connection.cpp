// TCP as programs can see it. There are no sequence numbers and no acknowledgements: the sender learns a packet's fate when it leaves.
// A lost packet stays at the head of its queue and holds back the rest, so a cut link costs one retransmission for each direction, and
// bytes arrive once and in order. A reset is sent again like any other packet; in real TCP the peer's retransmissions would provoke it
// again. Within one host a packet arrives inside the call that sends it, as it does on Linux's loopback interface.
// Tested by tests/simulator/tracer/network_test.cpp.
#include "src/simulator/tracer/network/connection.hpp"

#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace clio::tracer {
namespace {

constexpr std::size_t kLargestSegment = 65'536;
constexpr Nanos kBetweenPieces = 200 * kMicrosecond;  // long enough for the receiver to read the first
constexpr Nanos kFirstBackoff = 200 * kMillisecond, kFirstSynBackoff = kSecond;
constexpr Nanos kLongestBackoff = 2 * kSecond;  // Linux goes up to 120 s, which would hide for long that a link has healed
// The times that tcp(7) gives for tcp_syn_retries and tcp_retries2.
constexpr Nanos kConnectTimeout = 127 * kSecond, kRetransmissionTimeout = 924 * kSecond;

void wake_end(const Connection::End& end, unsigned events = WaitList::kAnything) {
  if (end.watchers != nullptr) end.watchers->wake(events);
}

}  // namespace

std::shared_ptr<Connection> Connection::open(Wire& wire, HostId host, const Endpoint& from, const Endpoint& to) {
  auto connection = std::make_shared<Connection>(wire);
  auto& all = wire.connections;
  if (all.size() == all.capacity()) {
    std::erase_if(all, [](const std::weak_ptr<Connection>& one) { return one.expired(); });
    all.reserve(2 * all.size());
  }
  all.push_back(connection);
  connection->opened_ = wire.agenda.now();
  connection->client().host = host;
  connection->client().address = from;
  connection->server().address = to;
  connection->send(connection->client(), Packet::Kind::connect);
  return connection;
}

std::size_t Connection::room(const End& end) {
  const End& peer = peer_of(end);
  const std::size_t used = end.undelivered + std::max(peer.unread().size(), peer.receive_buffer) - peer.receive_buffer;
  return end.send_buffer - std::min(used, end.send_buffer);
}

bool Connection::writable(End& end) {
  const bool has_room = 3 * room(end) >= end.send_buffer;
  if (!has_room) end.needs_room = true;
  return has_room;
}

void Connection::write(End& end, std::string_view bytes) {
  for (std::size_t done = 0; done < bytes.size() && end.state == State::open; done += kLargestSegment) {
    send(end, Packet::Kind::data, bytes.substr(done, kLargestSegment));
  }
  static_cast<void>(writable(end));
}

void Connection::consume(End& end, std::size_t count) {
  end.consumed += count;
  if (2 * end.consumed >= end.received.size()) end.received.erase(0, std::exchange(end.consumed, 0));
  offer_room(peer_of(end));
}

void Connection::finish(End& end) {
  if (end.state != State::open || std::exchange(end.shut_for_writing, true)) return;
  send(end, Packet::Kind::close);
}

void Connection::close(End& end, bool abortive) {
  end.watchers = nullptr;
  end.closed = true;
  if (end.state == State::connecting) {
    kill(end, 0);
  } else if (end.state == State::open) {
    if (end.host != peer_of(end).host) transmit_at(end, wire_.agenda.now());
    if (abortive || !end.unread().empty()) {
      send_reset(end);
    } else {
      finish(end);
    }
  }
}

void Connection::reset_if_of(HostId host) {
  if ((client().host == host) == (server().host == host) || client().state == State::connecting) return;
  for (End& end : ends_) take_reset(end);
}

void Connection::forget_if_of(HostId host) {
  for (End& end : ends_) {
    const bool exists = &end == &client() || end.state != State::connecting;
    if (end.host != host || !exists) continue;
    kill(end, 0);
    end.sent_reset = false;
    peer_of(end).lost_peer = peer_of(end).host != host;
    keep_alive(peer_of(end));
    // The client would repeat its SYN, and be refused once the host is back.
    if (&end == &server() && client().state == State::connecting && end.under_way.empty()) send_reset(end);
  }
}

/// A probe is a packet without bytes. Probes of a peer that lives would change nothing, so they are left out.
void Connection::keep_alive(End& end) {
  const int round = ++end.probe_round;
  if (!end.lost_peer || end.probes_after == kNever) return;
  const Nanos first = wire_.agenda.now() + end.probes_after;
  wire_.agenda.at(first, [self = shared_from_this(), &end, round] {
    if (round == end.probe_round && end.state == State::open && end.unsent.empty()) self->send(end, Packet::Kind::data);
  });
  wire_.agenda.at(first + end.probes_for, [self = shared_from_this(), &end, round] {
    if (round == end.probe_round && end.state == State::open) self->kill(end, ETIMEDOUT);
  });
}

Packet Connection::packet(const End& from, const Segment& segment) {
  const End& to = peer_of(from);
  return {segment.kind, from.host, to.host, from.address.port, to.address.port, segment.bytes};
}

void Connection::send(End& from, Packet::Kind kind, std::string_view bytes) {
  from.undelivered += bytes.size();
  const bool joins_last = kind == Packet::Kind::data && !from.unsent.empty() && from.unsent.back().kind == kind &&
                          from.unsent.back().bytes.size() + bytes.size() <= kLargestSegment;
  if (joins_last) {
    from.unsent.back().bytes += bytes;
  } else {
    from.unsent.push_back({kind, std::string(bytes)});
  }
  if (!from.waits_to_send) transmit(from);
}

void Connection::send_reset(End& from) {
  if (std::exchange(from.sent_reset, true)) return;
  if (from.state != State::dead) kill(from, 0);
  send(from, Packet::Kind::reset);
}

void Connection::transmit(End& from) {
  End& to = peer_of(from);
  while (!from.unsent.empty() && !from.waits_to_send) {
    Segment& segment = from.unsent.front();
    const bool is_syn = segment.kind == Packet::Kind::connect;
    if (is_syn)
      to.host = host_at(wire_.options, to.address).value_or(wire_.ports_of(from.host).tcp.host_of(from.address, to.address, from.host));
    if (from.host == to.host) {
      const Segment prompt = std::move(segment);
      from.unsent.pop_front();
      if (prompt.kind == Packet::Kind::data) wire_.stays(packet(from, prompt));
      deliver(from, prompt);
      continue;
    }
    segment.fate = wire_.fate(packet(from, segment));
    if (segment.fate.lost) return retry_later(from);
    segment.epoch = wire_.epoch_of(packet(from, segment));
    if (!is_syn) from.backoff = 0;  // a full backlog may still drop a SYN
    from.last_arrival = std::max(from.last_arrival, wire_.agenda.now() + segment.fate.delay);
    wire_.agenda.at(from.last_arrival, [self = shared_from_this(), &from] { self->arrive(from); });
    if (const std::size_t first = segment.fate.split_at; first > 0 && first < segment.bytes.size()) {
      from.under_way.push_back({segment.kind, segment.bytes.substr(0, first), segment.fate, segment.epoch});
      segment.bytes.erase(0, first);
      from.last_arrival += kBetweenPieces;
      continue;
    }
    from.under_way.push_back(std::move(segment));
    from.unsent.pop_front();
  }
}

void Connection::transmit_at(End& from, Nanos when) {
  if (std::exchange(from.waits_to_send, true)) return;
  wire_.agenda.at(when, [self = shared_from_this(), &from] {
    from.waits_to_send = false;
    self->transmit(from);
  });
}

void Connection::retry_later(End& from) {
  End& to = peer_of(from);
  const Nanos now = wire_.agenda.now();
  const bool in_handshake = client().state == State::connecting;
  if (from.backoff == 0) from.lost_since = in_handshake ? opened_ : now;
  const Nanos usual_timeout = in_handshake ? kConnectTimeout : kRetransmissionTimeout;
  const Nanos deadline = from.lost_since + (from.user_timeout > 0 ? from.user_timeout : usual_timeout);
  const bool nobody_waits = from.closed && (to.closed || to.state == State::dead);
  if (now >= deadline || nobody_waits) {
    kill(from, from.state == State::dead ? from.error : ETIMEDOUT);
    from.backoff = 0;
    from.sent_reset = false;
    if (client().state == State::connecting) kill(client(), ETIMEDOUT);
    return;
  }
  from.backoff = from.backoff != 0 ? std::min(2 * from.backoff, kLongestBackoff) : in_handshake ? kFirstSynBackoff : kFirstBackoff;
  transmit_at(from, std::min(now + from.backoff, deadline));
}

void Connection::arrive(End& from) {
  const auto segment = std::make_shared<const Segment>(std::move(from.under_way.front()));
  from.under_way.pop_front();
  wire_.kept.arrive(&from, packet(from, *segment), [self = shared_from_this(), &from, segment] {
    const End& to = self->peer_of(from);
    const std::size_t unread = to.unread().size();
    const Packet arriving = self->packet(from, *segment);
    // A handshake is not sent again here, so it is never lost. A FIN after lost data would look like the end of the stream.
    const bool is_in_stream = segment->kind == Packet::Kind::data || segment->kind == Packet::Kind::close;
    Fate outcome = segment->fate;
    outcome.lost = is_in_stream && segment->epoch != self->wire_.epoch_of(arriving);
    outcome.is_discarded = segment->kind == Packet::Kind::data && to.state == State::dead;
    self->wire_.arrived(arriving, outcome);
    if (!outcome.lost) self->deliver(from, *segment);
    return to.unread().size() > unread;
  });
}

void Connection::deliver(End& from, const Segment& segment) {
  End& to = peer_of(from);
  from.undelivered -= segment.bytes.size();
  if (segment.kind == Packet::Kind::connect) return deliver_syn();
  if (segment.kind == Packet::Kind::reset) return take_reset(to);
  if (to.state == State::dead) {
    if (from.state != State::dead) send_reset(to);
  } else if (segment.kind == Packet::Kind::accept) {
    to.state = State::open;
    to.backoff = 0;
    wake_end(to);
  } else if (segment.kind == Packet::Kind::close) {
    to.peer_finished = to.shut_for_reading = true;
    wake_end(to);
  } else if (to.closed || (to.shut_for_reading && to.shut_for_writing)) {
    send_reset(to);
    to.error = ECONNRESET;
  } else {
    to.received += segment.bytes;
    wake_end(to, POLLIN | POLLRDNORM);
    offer_room(from);
  }
}

void Connection::deliver_syn() {
  if (client().state == State::dead) return;
  const Binding* listener = wire_.ports_of(server().host).tcp.receiver(client().address, server().address);
  if (listener == nullptr) {
    server().closed = true;
    return send_reset(server());
  }
  // If another host has bound the port while the SYN travelled, the next SYN goes there.
  if (listener->host == server().host && listener->admit(shared_from_this())) {
    server().state = State::open;
    return send(server(), Packet::Kind::accept);
  }
  client().unsent.push_back({Packet::Kind::connect});
  retry_later(client());
}

void Connection::take_reset(End& end) {
  if (end.state == State::dead) return;
  if (end.state == State::connecting) return kill(end, ECONNREFUSED);
  if (!end.peer_finished) return kill(end, ECONNRESET);
  kill(end, end.shut_for_writing ? 0 : EPIPE);
}

void Connection::kill(End& end, int error) {
  for (const Segment& segment : end.unsent) end.undelivered -= segment.bytes.size();
  end.unsent.clear();
  end.state = State::dead;
  end.error = error;
  end.shut_for_reading = end.shut_for_writing = true;
  wake_end(end);
}

void Connection::offer_room(End& end) {
  if (!end.needs_room || !writable(end)) return;
  end.needs_room = false;
  wake_end(end, POLLOUT | POLLWRNORM);
}

}  // namespace clio::tracer
