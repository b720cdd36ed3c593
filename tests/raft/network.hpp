// A node sends messages to each peer over an outgoing connection, and responds to a client over the client's connection.
#pragma once

#include <poll.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "tests/raft/options.hpp"

namespace raftkv {

class Network {
 public:
  Network(Number id, const Numbers& ports) : ports_(ports), peers_(ports.size()) {
    const int on = 1;
    const sockaddr_in address = loopback(ports.at(id));
    setsockopt(listener_, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(listener_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 || listen(listener_, 128) != 0)
      fatal("cannot listen");
  }

  /// Queues a message for a peer. Drops the message if there is no connection and it is too early to reconnect.
  void tell(Number peer, const Numbers& message) {
    Link& link = peers_[peer];
    if (link.connecting && now() >= link.dialled + kConnectMax) link.drop();
    if (link.socket < 0 && now() >= link.dialled + kReconnectAfter) {
      link.socket = dial(ports_[peer], SOCK_NONBLOCK);
      link.connecting = link.socket >= 0;
      link.dialled = now();
    }
    if (link.socket >= 0) link.out += line_of(message);
  }

  void answer(Number caller, const Numbers& message) {
    if (const auto found = callers_.find(caller); found != callers_.end()) found->second.out += line_of(message);
  }

  void flush() {
    for (Link& link : peers_) link.flush();
    for (auto& [caller, link] : callers_) link.flush();
  }

  /// Waits for input until the time `until`, and calls handle(caller, message) for each message received.
  template <class Handle>
  void receive(Number until, Handle handle) {
    std::vector<pollfd> watched{{listener_, POLLIN, 0}};
    for (const Link& link : peers_) watched.push_back(link.watch());
    for (const auto& [caller, link] : callers_) watched.push_back(link.watch());
    if (poll(watched.data(), watched.size(), static_cast<int>(std::max<Number>(0, until - now()))) <= 0) return;

    auto seen = watched.begin() + 1;
    for (Link& link : peers_) {
      const int events = seen++->revents;
      if (events != 0) link.connecting = false;
      if ((events & ~POLLOUT) != 0) link.drop();
    }
    for (auto& [caller, link] : callers_) {
      if ((seen++->revents & ~POLLOUT) != 0 && !read_more(link.socket, link.in) && errno != EAGAIN) link.drop();
      for (std::string line; take_line(link.in, line);) handle(caller, Reader{numbers_of(line)});
    }
    std::erase_if(callers_, [](const auto& caller) { return caller.second.socket < 0; });
    if (watched[0].revents != 0) callers_[++accepted_].socket = accept4(listener_, nullptr, nullptr, SOCK_NONBLOCK);
  }

 private:
  static constexpr Number kReconnectAfter = 20, kConnectMax = 300;

  struct Link {
    int socket = -1;
    bool connecting = false;
    Number dialled = -kReconnectAfter;
    std::string in, out;

    [[nodiscard]] pollfd watch() const { return {socket, static_cast<short>(connecting || !out.empty() ? POLLIN | POLLOUT : POLLIN), 0}; }
    void drop() {
      close(socket);
      *this = {-1, false, dialled, {}, {}};
    }
    void flush() {
      if (socket < 0 || connecting || out.empty()) return;
      const ssize_t count = send(socket, out.data(), out.size(), MSG_NOSIGNAL);
      if (count >= 0) out.erase(0, count);
      if (count < 0 && errno != EAGAIN) drop();
    }
  };

  Numbers ports_;
  int listener_ = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  std::vector<Link> peers_;
  std::map<Number, Link> callers_;
  Number accepted_ = 0;
};

}  // namespace raftkv
