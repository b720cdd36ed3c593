// AF_UNIX: streams, datagrams and sequenced packets within one host. A write goes straight into the peer's queue.
#include <poll.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <deque>
#include <utility>

#include "src/simulator/tracer/network/raw_bytes.hpp"
#include "src/simulator/tracer/network/socket.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

class UnixSocket final : public Socket {
 public:
  UnixSocket(Wire& wire, int style, ucred creator) : Socket(wire, AF_UNIX, style), creator_(creator) {}
  ~UnixSocket() override {
    senders_.wake();
    for (const std::shared_ptr<UnixSocket>& unaccepted : waiting_) unaccepted->resets_peer_ = true;
    const std::shared_ptr<UnixSocket> peer = peer_.lock();
    if (!peer || style_ == SOCK_DGRAM) return;
    peer->shut_for_reading_ = peer->shut_for_writing_ = true;
    if (!queue_.empty() || resets_peer_) peer->error_ = ECONNRESET;
    peer->watchers.wake();
  }

  static void pair(const std::shared_ptr<UnixSocket>& one, const std::shared_ptr<UnixSocket>& other) {
    one->set_peer(other);
    other->set_peer(one);
  }

  [[nodiscard]] unsigned events() const override {
    if (listens()) return waiting_.empty() && !shut_for_reading_ ? 0 : POLLIN | POLLRDNORM;
    unsigned bits = error_ != 0 ? POLLERR : 0;
    if (!queue_.empty() || shut_for_reading_) bits |= POLLIN | POLLRDNORM;
    if (shut_for_reading_) bits |= POLLRDHUP;
    if ((shut_for_reading_ && shut_for_writing_) || (style_ != SOCK_DGRAM && !connected())) bits |= POLLHUP;
    const std::shared_ptr<UnixSocket> peer = peer_.lock();
    if (!peer || has_room_in(*peer)) bits |= POLLOUT | POLLWRNORM | POLLWRBAND;
    return bits;
  }

  [[nodiscard]] std::size_t unread() const override {
    if (style_ == SOCK_DGRAM) return queue_.empty() ? 0 : queue_.front().bytes.size();
    return queued_ - queue_.size() * kOverhead;
  }

  int bind(Call& call, std::string_view name) override {
    if (!path_.empty()) return -EINVAL;
    path_ = wire_.unix_names.bind(call, path_in(name), self());
    return 0;
  }

  int connect(Call& call, std::string_view name) override {
    if (style_ == SOCK_DGRAM && family_of(name) == AF_UNSPEC) {
      peer_.reset();
      peer_name_.clear();
      return 0;
    }
    const std::shared_ptr<UnixSocket> target = find(call, name);
    if (style_ == SOCK_DGRAM) {
      set_peer(target);
      return 0;
    }
    if (!target->listens() || target->shut_for_reading_) return -ECONNREFUSED;
    if (connected() || listens()) return listens() ? -EINVAL : -EISCONN;
    if (target->waiting_.size() >= target->places_) return wait_for(call, *target);
    const auto accepted = std::make_shared<UnixSocket>(wire_, style_, target->creator_);
    accepted->path_ = target->path_;
    pair(self(), accepted);
    target->waiting_.push_back(accepted);
    target->watchers.wake(POLLIN | POLLRDNORM);
    return 0;
  }

  int listen(int backlog) override {
    if (style_ == SOCK_DGRAM) return -EOPNOTSUPP;
    if (path_.empty() || connected()) return -EINVAL;
    places_ = places_for(backlog);
    return 0;
  }

  std::shared_ptr<Socket> accept() override {
    if (style_ == SOCK_DGRAM) throw Failure{EOPNOTSUPP};
    if (!listens() || (waiting_.empty() && shut_for_reading_)) throw Failure{EINVAL};
    if (waiting_.empty()) return nullptr;
    std::shared_ptr<Socket> accepted = std::move(waiting_.front());
    waiting_.pop_front();
    senders_.wake();
    return accepted;
  }

  int shutdown(bool reading, bool writing) override {
    shut(reading, writing);
    if (const std::shared_ptr<UnixSocket> peer = peer_.lock(); peer && style_ != SOCK_DGRAM) peer->shut(writing, reading);
    return 0;
  }

  [[nodiscard]] std::string own_name() const override {
    return raw_bytes<sa_family_t>(AF_UNIX) + path_ + std::string(path_.empty() || UnixNames::is_abstract(path_) ? 0 : 1, '\0');
  }
  [[nodiscard]] std::string peer_name() const override { return peer_name_; }
  [[nodiscard]] bool connected() const override { return !peer_name_.empty(); }

  long try_send(Call& call, SocketMessage& message, std::size_t done) override {
    if (is_stream() && !message.name.empty()) return connected() ? -EISCONN : -EOPNOTSUPP;
    const bool is_addressed = style_ == SOCK_DGRAM && !message.name.empty();
    if (!is_addressed && !connected()) return -ENOTCONN;
    if (!is_stream() && error_ != 0) return -take_error();
    if (shut_for_writing_) return -EPIPE;
    const std::shared_ptr<UnixSocket> target = is_addressed ? find(call, message.name) : peer_.lock();
    if (!target) {
      peer_name_.clear();
      return -ECONNREFUSED;
    }
    if (target->shut_for_reading_) return -EPIPE;
    const std::size_t size = size_of(message.buffers) - done;
    if (is_stream() && size == 0) return 0;
    if (!is_stream() && size > send_buffer()) return -EMSGSIZE;
    if (target->queued_ >= send_buffer()) return wait_for(call, *target);
    Piece piece{call.gather(message.buffers, done, is_stream() ? send_buffer() - target->queued_ : size), path_.empty() ? "" : own_name()};
    if (done == 0) piece.rights = message.rights;
    const std::size_t sent = piece.bytes.size();
    target->queued_ += sent + kOverhead;
    target->queue_.push_back(std::move(piece));
    target->watchers.wake(POLLIN | POLLRDNORM);
    return static_cast<long>(sent);
  }

  long try_receive(Call& call, SocketMessage& message, std::size_t done) override {
    if (style_ != SOCK_DGRAM && !connected()) return is_stream() ? -EINVAL : -ENOTCONN;
    const bool peeks = (message.flags & MSG_PEEK) != 0;
    if (unread() <= (peeks ? done : 0) && (is_stream() || queue_.empty())) {
      if (error_ != 0 && done == 0) return -take_error();
      return shut_for_reading_ && (style_ != SOCK_DGRAM || may_wait(message.flags)) ? 0 : -EAGAIN;
    }
    message.name = queue_.front().sender;
    if (is_stream()) return receive_stream(call, message, done);
    message.rights = queue_.front().rights;
    const long result = hand_over(call, message, queue_.front().bytes);
    if (!peeks) consume(queue_.front().bytes.size());
    return result;
  }

  std::optional<std::string> option(int level, int name) override {
    if (level == SOL_SOCKET && name == SO_PEERCRED) return raw_bytes(peer_creator_);
    return Socket::option(level, name);
  }

 private:
  struct Piece {
    std::string bytes, sender;
    std::vector<std::shared_ptr<Description>> rights;
  };
  static constexpr std::size_t kOverhead = 768;  // Linux counts its own bookkeeping against the send buffer

  static std::string path_in(std::string_view name) {
    if (family_of(name) != AF_UNIX || name.size() > sizeof(sockaddr_un)) throw Failure{EINVAL};
    const std::string_view path = name.substr(sizeof(sa_family_t));
    return std::string(UnixNames::is_abstract(path) ? path : path.substr(0, path.find('\0')));
  }

  [[nodiscard]] std::shared_ptr<UnixSocket> find(Call& call, std::string_view name) const {
    const std::string path = path_in(name);
    if (path.empty()) throw Failure{EINVAL};
    auto target = std::static_pointer_cast<UnixSocket>(wire_.unix_names.find(call, path));
    if (target->style_ != style_) throw Failure{EPROTOTYPE};
    return target;
  }

  [[nodiscard]] bool listens() const override { return places_ > 0; }
  int take_error() override { return std::exchange(error_, 0); }
  [[nodiscard]] std::shared_ptr<UnixSocket> self() { return std::static_pointer_cast<UnixSocket>(shared_from_this()); }
  [[nodiscard]] std::size_t send_buffer() const { return static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_SNDBUF)); }
  [[nodiscard]] bool has_room_in(const UnixSocket& target) const { return 4 * target.queued_ <= send_buffer(); }

  int wait_for(Call& call, UnixSocket& target) const {
    if (blocks()) call.watch(target.senders_);
    return -EAGAIN;
  }

  void set_peer(const std::shared_ptr<UnixSocket>& peer) {
    peer_ = peer;
    peer_creator_ = peer->creator_;
    peer_name_ = peer->own_name();
    peer->senders_.add(relay_);
  }

  void shut(bool reading, bool writing) {
    shut_for_reading_ = shut_for_reading_ || reading;
    shut_for_writing_ = shut_for_writing_ || writing;
    watchers.wake();
  }

  /// Reads across pieces, but not past one that carries descriptors.
  long receive_stream(Call& call, SocketMessage& message, std::size_t done) {
    const bool peeks = (message.flags & MSG_PEEK) != 0;
    const std::size_t skip = peeks ? done : 0, wanted = skip + size_of(message.buffers) - done;
    std::string bytes;
    for (auto piece = queue_.begin(); piece != queue_.end() && bytes.size() < wanted && message.rights.empty(); ++piece) {
      bytes.append(piece->bytes, 0, wanted - bytes.size());
      if (bytes.size() > skip) message.rights = piece->rights;
    }
    call.scatter(message.buffers, done, std::string_view(bytes).substr(skip));
    for (std::size_t left = peeks ? 0 : bytes.size(); left > 0;) left -= consume(left);
    return static_cast<long>(bytes.size() - skip);
  }

  /// Drops at most so much of the first piece, and returns how much that was.
  std::size_t consume(std::size_t most) {
    Piece& piece = queue_.front();
    const std::size_t count = std::min(most, piece.bytes.size());
    piece.bytes.erase(0, count);
    piece.rights.clear();
    queued_ -= count;
    if (piece.bytes.empty()) {
      queued_ -= kOverhead;
      queue_.pop_front();
      senders_.wake();
    }
    return count;
  }

  /// Tells this socket's watchers when its peer has made room.
  struct Relay final : Watcher {
    explicit Relay(UnixSocket& of) : socket(of) {}
    void notice(unsigned /*events*/) override {
      const std::shared_ptr<UnixSocket> peer = socket.peer_.lock();
      if (!peer || socket.has_room_in(*peer)) socket.watchers.wake(POLLOUT | POLLWRNORM | POLLWRBAND);
    }
    UnixSocket& socket;
  };

  std::string path_;
  ucred creator_, peer_creator_{0, creator_.uid, creator_.gid};  ///< who made the socket, for SO_PEERCRED
  std::weak_ptr<UnixSocket> peer_;
  std::string peer_name_;
  std::shared_ptr<Watcher> relay_ = std::make_shared<Relay>(*this);
  WaitList senders_;  ///< who waits for room in queue_ or waiting_
  std::deque<Piece> queue_;
  std::size_t queued_ = 0;                           ///< bytes and overhead
  std::deque<std::shared_ptr<UnixSocket>> waiting_;  ///< for accept(2)
  std::size_t places_ = 0;
  int error_ = 0;
  bool shut_for_reading_ = false, shut_for_writing_ = false, resets_peer_ = false;
};

ucred identity_of(const Process& process) {
  if (!process.credentials) return {process.id, geteuid(), getegid()};
  return {process.id, process.credentials->user.effective, process.credentials->group.effective};
}

}  // namespace

std::shared_ptr<Socket> unix_socket(Wire& wire, int style, const Process& process) {
  return std::make_shared<UnixSocket>(wire, style, identity_of(process));
}

std::array<std::shared_ptr<Socket>, 2> unix_socket_pair(Wire& wire, int style, const Process& process) {
  const auto one = std::make_shared<UnixSocket>(wire, style, identity_of(process));
  const auto other = std::make_shared<UnixSocket>(wire, style, identity_of(process));
  UnixSocket::pair(one, other);
  return {one, other};
}

}  // namespace clio::tracer
