#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "src/simulator/clients/client_sessions.hpp"

namespace clio {

/// What an answer shows of a store.
enum class Service : std::uint8_t {
  none,
  answer,  ///< it is right without changing anything: a read, a cas that does not match, or the refusal of a lock that may be held
  update
};

/// Turns calls into requests. For other objects than registers, the object's text chooses the request, unless the call has one.
class ClientRequests {
 public:
  /// All references are borrowed. Values written to registers are the planned ones plus `values_after`.
  ClientRequests(ClientSessions& sessions, const run::Scenario& config, const ClientRunHooks& hooks, std::int64_t values_after);

  /// Nothing if the object has no such operation now. What the object's text has chosen is written into `call`.
  [[nodiscard]] std::optional<ClientRequestLine> planned(run::Call& call);
  /// What the session asks to see a key. Some objects have only operations that also change it, such as dequeue.
  [[nodiscard]] std::optional<ClientRequestLine> read(std::size_t place, std::size_t key);
  /// The next request on the way to an update, with a value that the history lacks. Nothing if the object's text chooses something else.
  /// After a cas that did not match, the session reads that key and tries there again; then `key` is changed.
  [[nodiscard]] std::optional<ClientRequestLine> toward_update(std::size_t place, std::size_t& key, std::int64_t value);
  /// The keys that the request may change. `key` stands for one that is not among k0, k1, ...
  [[nodiscard]] std::vector<std::size_t> updated_keys(const ClientRequestLine& request, std::size_t key) const;
  /// Call it for each answer. It updates what the session has seen of the key.
  Service answered(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer);

 private:
  struct Draws {
    run::Random choices;      ///< of the object's text and of transactions
    std::int64_t values = 0;  ///< how many values the object's text has been given
  };

  struct Mismatch {
    std::size_t key = 0;
    bool is_read = false;  ///< again, since then
  };

  void remember(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer);
  [[nodiscard]] Value drawn(std::size_t place, std::size_t key, bool reads, Draws& draws);
  [[nodiscard]] bool is_scan(const Value& step) const;
  [[nodiscard]] Value adapted(const run::Call& call);
  [[nodiscard]] ObjectWorkload::Client client(std::size_t place, std::size_t key, std::int64_t value, bool reads) const;
  [[nodiscard]] Value transaction(std::size_t place);
  [[nodiscard]] std::optional<ClientRequestLine> request_of(const Value& call, std::size_t key) const;

  ClientSessions& sessions_;
  const run::Scenario& config_;
  const ClientRunHooks& hooks_;
  std::int64_t values_after_;
  bool is_lock_;
  /// Final reads draw apart, so that they stay the same when a scenario holds the other requests.
  Draws of_plan_, of_final_reads_;
  std::int64_t given_max_ = 0;  ///< the greatest number in the requests that a scenario has spelled out
  bool seeks_update_ = false;
  std::map<std::size_t, Mismatch> mismatches_;  ///< by session, since then
  std::int64_t holders_ = 0;                    ///< of locks, at most
};

/// Not so a lock, which may be held, or a user's object, of which nothing is known.
[[nodiscard]] bool always_takes_updates(const std::string& object);

/// The same request as a transaction of its own. Precondition: it is of another object than a plain register.
[[nodiscard]] ClientRequestLine as_transaction(const ClientRequestLine& request);

/// Its status, and the client's reason if there is one: `fail, "no leader"`.
[[nodiscard]] std::string outcome_text(const ClientAnswerLine& answer);

}  // namespace clio
