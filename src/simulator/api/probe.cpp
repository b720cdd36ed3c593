// Tested by tests/simulator/api/try_test.py.
#include "src/simulator/api/probe.hpp"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <ostream>
#include <thread>

#include "src/simulator/api/exchange.hpp"
#include "src/simulator/api/resemblance.hpp"
#include "src/support/text/regex.hpp"

namespace clio::api {
namespace {

using namespace std::chrono_literals;
using Effect = Observation::Effect;
using Phase = Observation::Phase;

/// Reserves a local port on which nothing listens.
class ClosedPort {
 public:
  ClosedPort() : socket_(socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in name{};
    name.sin_family = AF_INET;
    name.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof name;
    auto* const generic = reinterpret_cast<sockaddr*>(&name);
    if (bind(socket_, generic, size) == 0 && getsockname(socket_, generic, &size) == 0) port_ = ntohs(name.sin_port);
  }
  ~ClosedPort() { close(socket_); }
  ClosedPort(const ClosedPort&) = delete;
  ClosedPort& operator=(const ClosedPort&) = delete;

  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(port_); }

 private:
  int socket_;
  std::uint16_t port_ = 0;
};

class Probe {
 public:
  Probe(const Api& api, const std::vector<std::string>& addresses) : api_(api), addresses_(addresses) {}

  Samples run(std::chrono::milliseconds warm_up, std::ostream& progress) {
    const Clock::time_point begin = Clock::now();
    progress << "waiting for the cluster to form" << std::endl;
    if (!warms_up(warm_up)) return {std::move(seen_)};
    const auto formed_after = std::chrono::ceil<std::chrono::milliseconds>(await_last_nodes() - begin);
    context_.phase = Phase::main;
    silence_ = std::max(50ms, 3 * longest_gap_);
    const std::size_t keys = std::max<std::size_t>(8, 3 * addresses_.size());
    for (std::size_t key = 0; key < keys; ++key) {
      progress << "key " << key + 1 << " of " << keys << std::endl;
      try_key(key % addresses_.size(), key < addresses_.size() ? 5 : 2);
    }
    if (api_.protocol == Protocol::command) try_without_server();
    return {std::move(seen_), formed_after};
  }

 private:
  using Clock = std::chrono::steady_clock;

  bool warms_up(std::chrono::milliseconds limit) {
    const Clock::time_point end = Clock::now() + limit;
    int successes = 0;
    for (std::size_t turn = 0; successes < 2 && (Clock::now() < end || turn < 2 * addresses_.size()); ++turn) {
      if (turn % addresses_.size() == 0) begin_key();
      const std::size_t place = seen_.size();
      const bool has_effect = update(Kind::write, turn % addresses_.size());
      // The store may only be slow. In the first turn, it may still be electing a leader.
      const bool has_timed_out = seen_[place].took >= timeout_ && (has_effect || turn >= addresses_.size());
      if (has_timed_out && timeout_ < kLongestTimeout) {
        timeout_ *= 3;
      } else if (has_effect) {
        ++successes;
        writer_ = turn % addresses_.size();
        if (successes == 2) timeout_ = std::clamp(2 * seen_[place].took, kTimeout, timeout_);
      }
      std::this_thread::sleep_for(100ms);
    }
    return successes == 2;
  }

  /// Waits until no node misses a new write, and returns the time of that write. A store may also be broken, or have slow replicas, so the
  /// wait is limited.
  Clock::time_point await_last_nodes() {
    const Clock::time_point first = Clock::now() + 3s;
    for (const auto delay : {0s, 3s, 7s, 12s}) {
      std::this_thread::sleep_until(first + delay);
      const Clock::time_point now = Clock::now();
      if (addresses_.size() == 1 || !some_node_misses_write()) return now;
    }
    return first;
  }

  bool some_node_misses_write() {
    begin_key();
    const std::string missing = ask({Kind::read, key_}, writer_).text;
    if (!update(Kind::write, writer_)) return false;
    std::this_thread::sleep_for(500ms);
    const auto outline = [](const std::string& text) { return Regex("[0-9]+").replaced_in(text, "0"); };
    for (std::size_t node = 0; node < addresses_.size(); ++node) {
      const Response response = ask({Kind::read, key_}, node);
      const bool has_value = std::ranges::any_of(masked(response.text, key_), &Token::is_value);
      if (!has_value && response.has_arrived() && outline(response.text) == outline(missing)) return true;
    }
    return false;
  }

  /// Version numbers need several overwrites to show that they vary. Followers get overwrites too, if another node has taken the insert.
  void try_key(std::size_t node, int overwrites) {
    begin_key();
    read_everywhere();
    std::size_t writer = node;
    for (std::size_t tries = 0; tries < 2 * addresses_.size() && !update(Kind::write, writer); ++tries)
      writer = (writer + 1) % addresses_.size();
    read_everywhere();
    for (int i = 0; i < overwrites; ++i) update(Kind::write, i == 0 ? node : writer);
    if (!api_.cas.empty() && context_.last_value != 0) {
      update(Kind::cas, writer, ++values_);
      for (const std::size_t at : {node, writer}) update(Kind::cas, at, context_.last_value);
    }
    read_everywhere();
    std::this_thread::sleep_for(500ms);  // replicas catch up, and timestamps change
    for (int i = 0; i < 2; ++i) read_everywhere();
  }

  void try_without_server() {
    context_.phase = Phase::without_server;
    begin_key();
    const ClosedPort closed;
    const std::vector<std::string> nowhere(addresses_.size(), closed.address());
    for (const Request& request : {Request{Kind::read, key_}, Request{Kind::write, key_, ++values_}}) {
      const bool can_be_redirected = bytes_of(api_, request, {nowhere}) != bytes_of(api_, request, {addresses_});
      if (!can_be_redirected) continue;
      Observation& one = seen_.emplace_back(context_);
      one.request = request;
      one.node_name = closed.address();
      one.response = send_request(api_, request, {nowhere}, kTimeout, {});
    }
  }

  void begin_key() {
    key_ = "k" + std::to_string(keys_++);
    context_ = {.phase = context_.phase};
    token_ = kNoToken;
  }

  /// True if it has taken effect.
  bool update(Kind kind, std::size_t node, std::int64_t expected = 0) {
    const std::int64_t value = ++values_;
    const std::size_t place = seen_.size();
    const Response response = ask({kind, key_, value, expected}, node);
    if (response.state == Response::State::unsent) return false;
    context_.key_is_new = false;
    // A store may reject or botch some reads, so a likely success gets several chances.
    const bool is_likely = response.has_arrived() && !looks_like_error(api_.protocol, masked(response.text, key_));
    Effect effect = Effect::none;
    for (int rounds = is_likely ? 6 : 1; rounds > 0 && effect == Effect::none; --rounds)
      effect = is_readable(value, node) ? Effect::immediate : Effect::none;
    for (auto pause = 100ms; is_likely && pause < 2s && effect == Effect::none; pause *= 4) {
      std::this_thread::sleep_for(pause);
      effect = is_readable(value, node) ? Effect::late : Effect::none;
    }
    seen_[place].effect = effect;
    if (effect == Effect::none) return false;
    context_.last_value = value;
    if (context_.first_value == 0) context_.first_value = value;
    return true;
  }

  bool is_readable(std::int64_t value, std::size_t first_node) {
    for (std::size_t i = 0; i < addresses_.size(); ++i) {
      const Response response = ask({Kind::read, key_}, (first_node + i) % addresses_.size());
      if (std::ranges::count(masked(response.text, key_), value, &Token::value) == 0) continue;
      seen_.back().last_value = value;
      if (context_.first_value == 0) seen_.back().first_value = value;
      return true;
    }
    return false;
  }

  void read_everywhere() {
    for (std::size_t node = 0; node < addresses_.size(); ++node) ask({Kind::read, key_}, node);
  }

  Response ask(const Request& request, std::size_t node) {
    constexpr int kTimeoutsMax = 3;  // in a row; then the node is left alone, because waiting costs CPU time in the simulator
    int& timeouts = timeouts_[{node, request.kind}];
    if (timeouts == kTimeoutsMax) return {Response::State::unsent};
    const Clock::time_point begin = Clock::now();
    std::optional<Clock::time_point> last_bytes;
    const auto silence = [&](const Response&) {
      const Clock::time_point now = Clock::now();
      longest_gap_ = std::max(longest_gap_, std::chrono::ceil<std::chrono::milliseconds>(now - last_bytes.value_or(now)));
      last_bytes = now;
      return silence_;
    };
    Observation& one = seen_.emplace_back(context_);
    one.request = request, one.node = node;
    one.node_name = name_of_node(api_, {addresses_, node});
    if (one.node_name.empty()) one.node_name = addresses_[node];
    one.request.id = seen_.size();
    one.request.client = 1 + keys_ % kClients;  // a response that repeats the id must show that it varies
    one.request.token = token_;
    one.response = send_request(api_, one.request, {addresses_, node}, timeout_, silence);
    if (one.response.token) token_ = *one.response.token;
    one.took = std::chrono::ceil<std::chrono::milliseconds>(last_bytes.value_or(Clock::now()) - begin);
    timeouts = one.took >= timeout_ && context_.phase == Phase::main ? timeouts + 1 : 0;
    return one.response;
  }

  static constexpr std::chrono::milliseconds kTimeout = 3s, kLongestTimeout = 27s;
  static constexpr std::int64_t kClients = 8;

  const Api& api_;
  const std::vector<std::string>& addresses_;
  std::vector<Observation> seen_;
  Observation context_;  ///< what is known about `key_`
  std::string key_;
  std::string token_ = kNoToken;  ///< each key has a client of its own
  std::int64_t keys_ = 0, values_ = 0;
  std::size_t writer_ = 0;  ///< the node that accepted the last write of the warm-up
  std::chrono::milliseconds timeout_ = kTimeout;
  std::map<std::pair<std::size_t, Kind>, int> timeouts_;
  std::chrono::milliseconds silence_ = 500ms;  ///< ends a response of the protocol `lines`
  std::chrono::milliseconds longest_gap_{0};   ///< within such a response
};

}  // namespace

Samples probe(const Api& api, const std::vector<std::string>& addresses, std::chrono::milliseconds warm_up, std::ostream& progress) {
  return Probe(api, addresses).run(warm_up, progress);
}

}  // namespace clio::api
