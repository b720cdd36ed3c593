#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/simulator/clients/answer_check.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/clients/session_client.hpp"
#include "src/simulator/runtime/alarm.hpp"

namespace clio {

/// Manages the sessions of a run that uses the user's clients. Starts a client process for each session, and replaces clients that fail.
/// A session has a fixed index in the plan (`place`), and a name in the history. The name changes with each new client process, because the
/// new process does not have the state of the old process.
class ClientSessions {
 public:
  /// The pause before a failed request is retried.
  static constexpr run::Time kRetryAfter = 100 * run::kMillisecond;
  /// Returns the pause before the next attempt of a request that has failed for this long. A long wait must not cost many requests.
  [[nodiscard]] run::Time retry_pause(run::Time waited) const {
    return config_.recovery_limit > 0 && waited > config_.liveness ? 2 * run::kSecond : kRetryAfter;
  }

  /// All references are borrowed. `result` receives messages about problems with clients (note()), and the number of processes started.
  /// `probes` selects which of a client's output lines count as a response to probe().
  ClientSessions(Runtime& runtime, const run::Scenario& config, const std::string& command, const ClientRunHooks& hooks,
                 ClientRunResult& result, SessionClient::Accepts probes);

  [[nodiscard]] std::size_t size() const { return sessions_.size(); }
  [[nodiscard]] run::Time now() const { return runtime_.now(); }
  [[nodiscard]] std::string name_of_key(std::size_t key) const { return hooks_.key_prefix + "k" + std::to_string(key) + hooks_.keys_end; }
  /// The inverse of name_of_key(). Returns `nullopt` if no key of the run has this name.
  [[nodiscard]] std::optional<std::size_t> key_named(const Value& name) const;
  [[nodiscard]] std::size_t name(std::size_t place) const { return sessions_[place]->name; }
  /// Returns the home nodes of the session's client, which are the nodes whose ports replace {port} in the client's command.
  [[nodiscard]] run::NodeSet homes(std::size_t place) const { return hooks_.homes_of ? hooks_.homes_of(name(place)) : run::NodeSet(); }
  /// Returns an unused session name.
  [[nodiscard]] std::size_t new_name() { return next_name_++; }
  /// Returns the value that the session last read from or wrote to the key. For objects other than registers, returns the session's last
  /// operation on the key, with its result.
  [[nodiscard]] Value& seen(std::size_t place, std::size_t key) { return sessions_[place]->seen[key]; }
  /// The timer that the session uses to wait between requests.
  [[nodiscard]] Alarm& alarm(std::size_t place) { return sessions_[place]->alarm; }

  /// Tests whether the session's client works, and passes the response to `then`. Starts a client if none is running. The test request is
  /// not recorded in the history: it is a read of `key` for a register, and "ready" for other objects. Retries with new clients for up to
  /// Scenario::liveness, counted from the time `since`. If no client responds, the run is aborted and `then` is not called.
  void probe(std::size_t place, std::size_t key, run::Time since, std::function<void(const ClientAnswerLine&)> then);
  /// Calls `then` as soon as the session has a working client. This keeps the client's start-up time out of the operations' durations.
  void when_ready(std::size_t place, std::size_t key, std::function<void()> then);
  /// Sends an operation to a ready client. `then` receives the request and the response. If the client failed, the status is `unknown`.
  void ask(std::size_t place, ClientRequestLine request, std::function<void(const ClientRequestLine&, const ClientAnswerLine&)> then);

  /// Lets the session's client exit. The next request starts a new client, which has a new name and the same home nodes.
  void replace_client(std::size_t place);

  /// Call this when the history begins. From then on, a session gets a new name whenever its client is replaced.
  void begin_history() { recording_ = true; }
  /// Stops recording the outcomes of requests.
  void end_history() { history_is_over_ = true; }
  /// Returns the nodes that the session's client contacted for its last request.
  [[nodiscard]] const run::Contacts& contacts(std::size_t place) const { return sessions_[place]->client.contacts(); }
  /// Closes the clients' input, and kills those that have not exited after `grace`.
  void end(run::Time grace);

  void note(std::string text);
  void note(std::size_t place, const std::string& text) { note("session " + std::to_string(name(place)) + ": " + text); }
  /// Call this if the run cannot continue. If it is called several times, only the first reason is kept.
  void give_up(std::string why);
  [[nodiscard]] const std::optional<std::string>& failure() const { return failure_; }

 private:
  struct Session {
    SessionClient client;
    Alarm alarm;
    std::size_t place;
    std::size_t name;
    std::vector<Value> seen;  ///< indexed by key; has one extra entry, because ClosingWrites may update a key outside the workload
  };

  [[nodiscard]] std::unique_ptr<Session> new_session(std::size_t place);
  [[nodiscard]] bool start_client(Session& session);
  void note_failure(std::size_t place, const ClientRequestLine& request, const ClientAnswerLine& answer);
  void note_garbled(const SessionClient& client, const std::string& why);
  void count_reason(Status status, const std::string& why);
  void rename(std::size_t place, const std::string& why);

  Runtime& runtime_;
  const run::Scenario& config_;
  const std::string& command_;
  const ClientRunHooks& hooks_;
  ClientRunResult& result_;
  SessionClient::Accepts probes_;
  std::vector<std::unique_ptr<Session>> sessions_, replaced_;
  std::set<std::string> noted_reasons_;
  std::size_t next_name_ = 0;
  std::uint64_t last_shared_id_ = 0;
  AnswerCheck answer_check_;
  bool recording_ = false, history_is_over_ = false;
  bool some_client_answered_ = false;
  std::optional<std::string> failure_;
};

}  // namespace clio
