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
  /// A valid response that changed nothing: a read, a cas that did not match, or a rejected request for a lock that a client may hold.
  answer,
  update
};

/// Turns planned operations into requests. For an object other than a register, the script that defines the object chooses the requests,
/// unless the scenario lists them. In this class, `place` is the index of a session.
class ClientRequests {
 public:
  /// All references are borrowed. `values_after` is an offset that is added to each planned value that is written to a register.
  ClientRequests(ClientSessions& sessions, const run::Scenario& config, const ClientRunHooks& hooks, std::int64_t values_after);

  /// Returns the request for a planned operation, or `nullopt` if the object does not allow that operation now. If the object's script
  /// chose the request, also stores the request in `call`.
  [[nodiscard]] std::optional<ClientRequestLine> planned(run::Call& call);
  /// Returns the request with which the session reads a key. For some objects, such as a queue, that request also changes the key's state.
  [[nodiscard]] std::optional<ClientRequestLine> read(std::size_t place, std::size_t key);
  /// Returns the next request of a session that is trying to complete an update. The request writes a value that is new to the history.
  /// Returns `nullopt` if the object's script chooses an operation that is not an update. After a cas mismatch, the session first reads the
  /// key of that cas and then retries the update there; this function then sets `key` to that key.
  [[nodiscard]] std::optional<ClientRequestLine> toward_update(std::size_t place, std::size_t& key, std::int64_t value);
  /// Returns the indices of the keys that the request may change. If the request uses a key name other than k0, k1, ..., the argument `key`
  /// is returned as that key's index.
  [[nodiscard]] std::vector<std::size_t> updated_keys(const ClientRequestLine& request, std::size_t key) const;
  /// Call this for each response. Updates the value that the session last saw at the key.
  Service answered(std::size_t place, std::size_t key, const ClientRequestLine& request, const ClientAnswerLine& answer);

 private:
  struct Draws {
    run::Random choices;      ///< the random choices of the object's script and of transactions
    std::int64_t values = 0;  ///< the number of values passed to the object's script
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
  /// Final reads use a separate random stream, so they are the same whether the planned requests are generated or listed in a scenario.
  Draws of_plan_, of_final_reads_;
  std::int64_t given_max_ = 0;  ///< the largest number in the requests that a scenario lists
  bool seeks_update_ = false;
  std::map<std::size_t, Mismatch> mismatches_;  ///< by session; recorded only once `seeks_update_` is set
  std::int64_t holders_ = 0;                    ///< an upper bound on the number of lock holders
};

/// True if a working store must always accept updates of this object. False for user-defined objects, and for a lock, which may be held.
[[nodiscard]] bool always_takes_updates(const std::string& object);

/// Wraps the request in a transaction with one step. Precondition: the request is not for a plain register.
[[nodiscard]] ClientRequestLine as_transaction(const ClientRequestLine& request);

/// Returns the status, followed by the client's reason if there is one: `fail, "no leader"`.
[[nodiscard]] std::string outcome_text(const ClientAnswerLine& answer);

}  // namespace clio
