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

/// The code of the error that the history calls `name`, such as "abort".
[[nodiscard]] std::optional<std::int64_t> code_of_error(std::string_view name);

/// What came of a request. It borrows the message, so it lasts only for the callback.
struct Reply {
  enum class Kind : std::uint8_t { ok, timeout, error, malformed };
  Kind kind = Kind::timeout;
  std::string_view body = {};
  std::size_t line = 0;         ///< of the sender's output
  std::string_view value = {};  ///< ok: the JSON of the reply's own field
  bool definite = false;        ///< error: the request did not take effect
  std::string why = {};         ///< error: EDN, as [:abort "text"]; malformed: what was found and what was expected
  std::string_view error = {};  ///< error: its name, as "abort"
};

/// Counts what each node was asked and what it answered, to name the requests that it never answers properly.
class Attendance {
 public:
  struct Count {
    std::size_t asked = 0;
    bool answered = false;
    bool answered_later = false;  ///< a request that was not its client's first
    Micros first_asked = 0;
    /// A second reply to an old request, in place of the reply to this type. It is a mistake unless `answered_later`.
    std::optional<Mistake> repeated_id;
  };

  /// How a node has dealt with the requests of operations.
  struct Latest {
    std::optional<Request> answered;  ///< the last one that got a reply
    std::optional<Request> ignored;   ///< the last one, if it timed out
  };

  [[nodiscard]] Latest& latest(std::size_t node) { return latest_[node]; }
  [[nodiscard]] Count& of(std::size_t node, std::string_view type) { return counts_[node][type]; }
  /// Call it when the run is over.
  void report(const Test& test, Mistakes& mistakes) const;

 private:
  std::map<std::size_t, std::map<std::string_view, Count>> counts_;
  std::map<std::size_t, Latest> latest_;
};

/// What the clients of a run share.
struct Surroundings {
  Runtime& runtime;
  Network& network;
  Journal& journal;
  Mistakes& mistakes;
  Attendance& attendance;
};

/// One client of one node, with one request at a time. It must stay in place for as long as the runtime runs.
class Client {
 public:
  using Then = std::function<void(const Reply&)>;

  /// Without a `timeout` it waits for ever.
  Client(const Surroundings& surroundings, std::size_t node, std::optional<Micros> timeout);
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// The journal gets later requests and their replies under this operation. Those before the first call are not traced.
  void begin(const Journal::Operation& operation) { operation_ = operation; }
  /// `then` is called later, never from inside this call. It may ask again.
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
  std::vector<Asked> asked_;  // by msg_id - 1
  Request request_;           // the last one
  Then then_;                 // empty unless the client waits
  Micros deadline_ = 0;
  bool watching_ = false;  // one timer serves many requests
};

}  // namespace clio::maelstrom::clients
