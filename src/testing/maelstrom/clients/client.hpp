#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/testing/maelstrom/clients/schema.hpp"
#include "src/testing/maelstrom/journal.hpp"
#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"

namespace clio::maelstrom::clients {

inline constexpr Micros kReplyTimeout = 5 * kSecond;

/// Returns the numeric code of a Maelstrom error, given its name in the history, such as "abort".
[[nodiscard]] std::optional<std::int64_t> code_of_error(std::string_view name);

/// The result of a request. Its string views point into the reply message, so they are valid only during the callback.
struct Reply {
  enum class Kind : std::uint8_t { ok, timeout, error, malformed };
  Kind kind = Kind::timeout;
  std::string_view body = {};
  std::size_t line = 0;         ///< the reply's line number in the node's standard output
  std::string_view value = {};  ///< if ok, the JSON value of the field that carries the result (Request::reply_field)
  bool definite = false;        ///< for an error, true if the request definitely did not take effect
  std::string why = {};         ///< for an error, EDN such as [:abort "text"]; for a malformed reply, a description
  std::string_view error = {};  ///< for an error, its name, such as "abort"
};

/// Tracks each node's requests and replies by request type, in order to report a node that never replies correctly to some type.
class Attendance {
 public:
  struct Count {
    std::size_t asked = 0;
    bool answered = false;
    bool answered_later = false;  ///< true if the node has replied to a request of this type whose msg_id is greater than 1
    Micros first_asked = 0;
    /// Detects a node that always sends `in_reply_to` 1. It is set when a reply has the type that the pending request expects, but refers
    /// to a request that already had a reply. It is reported only if `answered_later` is still false at the end of the run.
    std::optional<Mistake> repeated_id;
  };

  /// The most recent requests that were sent to a node. Set-up requests, such as `topology`, are not counted.
  struct Latest {
    std::optional<Request> answered;  ///< the last request that got a reply
    std::optional<Request> ignored;   ///< the last request if it timed out; `nullopt` if it got a reply
  };

  [[nodiscard]] Latest& latest(std::size_t node) { return latest_[node]; }
  [[nodiscard]] Count& of(std::size_t node, std::string_view type) { return counts_[node][type]; }
  /// Adds a protocol violation to `mistakes` for each node that never replied correctly to some request type. Call it when the run is over.
  void report(const Test& test, Mistakes& mistakes) const;

 private:
  std::map<std::size_t, std::map<std::string_view, Count>> counts_;
  std::map<std::size_t, Latest> latest_;
};

/// The objects that all clients of a run share.
struct Surroundings {
  Runtime& runtime;
  Network& network;
  Journal& journal;
  Mistakes& mistakes;
  Attendance& attendance;
};

/// A client of one node at a time, with at most one pending request. The object must not be moved or destroyed while the runtime is
/// running.
class Client {
 public:
  using Then = std::function<void(const Reply&)>;

  /// If `timeout` is `nullopt`, the client waits for each reply for ever.
  Client(const Surroundings& surroundings, std::size_t node, std::optional<Micros> timeout);
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// Attributes later requests and their replies to `operation` in the trace. Requests sent before the first begin() are not traced.
  void begin(const Journal::Operation& operation) { operation_ = operation; }
  /// Sends later requests to this node. The client keeps its name. Precondition: no request is pending.
  void move_to(std::size_t node) { node_ = node; }
  /// Sends a request. The callback `then` is always called asynchronously, and may send the next request.
  void ask(Request request, Then then);

 private:
  struct Asked {
    std::optional<Journal::Operation> operation;
    Attendance::Count* count = nullptr;
    bool answered = false;
  };

  void receive(const Message& message);
  void receive_stray(const Message& message, std::optional<std::string_view> in_reply_to);
  void receive_again(const Message& message, std::int64_t in_reply_to);
  [[nodiscard]] Reply reply_of(const Message& message, const Fields& body);
  [[nodiscard]] Mistake mistake_in(const Message& message, std::string kind, const std::string& text) const;
  void complain(const Message& message, std::string kind, const std::string& text);
  void watch_deadline();
  void finish(const Reply& reply);

  Surroundings around_;
  std::size_t node_;
  std::optional<Micros> timeout_;
  Address address_;
  std::optional<Journal::Operation> operation_;
  std::vector<Asked> asked_;  // indexed by msg_id - 1
  Request request_;           // the most recent request
  Then then_;                 // empty unless a request is pending
  Micros deadline_ = 0;
  bool watching_ = false;  // true while a timer is set; one timer serves many requests
};

}  // namespace clio::maelstrom::clients
