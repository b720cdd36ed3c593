#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "src/simulator/clients/client_sessions.hpp"

namespace clio {

/// What a response proves about the store: nothing, that the store responds, or that it accepts updates.
enum class Service : std::uint8_t {
  none,
  /// The store responded, but nothing changed: a read, a cas mismatch, or a rejected request for a lock that some client may be holding.
  answer,
  update
};

/// Turns planned operations into requests. For an object other than a register, the script that defines the object chooses the requests,
/// unless the scenario lists them. In this class, `place` is the index of a session.
class ClientRequests {
 public:
  /// All references are borrowed. `values_after` is added to each planned value before the value is written to a register.
  ClientRequests(ClientSessions& sessions, const run::Scenario& config, const ClientRunHooks& hooks, std::int64_t values_after);

  /// Returns the request for a planned operation, or `nullopt` if the object does not allow that operation now. If the object's script
  /// chose the request, also stores the request in `call`.
  [[nodiscard]] std::optional<ClientRequestLine> planned(run::Call& call);
  /// Returns the request with which the session reads a key. For some objects, such as a queue, that request also changes the key's state.
  [[nodiscard]] std::optional<ClientRequestLine> read(std::size_t place, std::size_t key);
  /// Returns the next request of a session that is trying to complete an update. Usually the request writes a value that was never written
  /// before. After a cas mismatch, the session first reads the key and then tries again; `key` is then set to the key of the failed cas.
  /// Returns `nullopt` if the object's script chooses an operation that is not an update.
  [[nodiscard]] std::optional<ClientRequestLine> toward_update(std::size_t place, std::size_t& key, std::int64_t value);
  /// Returns the indices of the keys that the request may change. `key` is the fallback index for a key name that the run does not know.
  [[nodiscard]] std::vector<std::size_t> updated_keys(const ClientRequestLine& request, std::size_t key) const;
  /// Call this for each response. Remembers the value that the session saw at the key, and returns what the response proves.
  Service answered(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer);

 private:
  struct Draws {
    run::Random choices;      ///< the random generator for the object's script and for the steps of transactions
    std::int64_t values = 0;  ///< a counter that supplies a new value for each generated request
  };

  struct Mismatch {
    std::size_t key = 0;
    bool is_read = false;  ///< true if the key has been read again since the mismatch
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
  /// Final reads have their own random stream, so they are the same whether the planned requests are generated or listed in a scenario.
  Draws of_plan_, of_final_reads_;
  std::int64_t given_max_ = 0;  ///< the largest number in the requests that the scenario lists; toward_update() writes larger ones
  bool seeks_update_ = false;
  std::map<std::size_t, Mismatch> mismatches_;  ///< by session, the failed cas that toward_update() will retry
  std::int64_t holders_ = 0;                    ///< an upper bound on the number of lock holders
};

/// True if a working store must always accept updates of this object. False for user-defined objects, and for a lock, because a store
/// rightly rejects requests for a lock that is already held.
[[nodiscard]] bool always_takes_updates(const std::string& object);

/// Wraps the request in a transaction with one step. Precondition: the request is not for a plain register.
[[nodiscard]] ClientRequestLine as_transaction(const ClientRequestLine& request);

/// Returns the status, followed by the client's reason if there is one: `fail, "no leader"`.
[[nodiscard]] std::string outcome_text(const ClientAnswerLine& answer);

}  // namespace clio
