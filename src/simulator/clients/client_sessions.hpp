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

/// The sessions of a run with the user's clients. It starts their clients, and replaces one that is lost. A session is known by its
/// place in the plan. Its name in the history belongs to one client process, because a new client does not know what the old one knew.
class ClientSessions {
 public:
  /// The pause before a request that failed is sent again.
  static constexpr run::Time kRetryAfter = 100 * run::kMillisecond;

  /// All references are borrowed. Notes and the number of processes go to `result`. `probes` says what counts as the answer to a probe.
  ClientSessions(Runtime& runtime, const run::Scenario& config, const std::string& command, const ClientRunHooks& hooks,
                 ClientRunResult& result, SessionClient::Accepts probes);

  [[nodiscard]] std::size_t size() const { return sessions_.size(); }
  [[nodiscard]] run::Time now() const { return runtime_.now(); }
  [[nodiscard]] std::string name_of_key(std::size_t key) const { return hooks_.key_prefix + "k" + std::to_string(key) + hooks_.keys_end; }
  /// The inverse; nothing if no key of the run is called so.
  [[nodiscard]] std::optional<std::size_t> key_named(const Value& name) const;
  [[nodiscard]] std::size_t name(std::size_t place) const { return sessions_[place]->name; }
  /// The node that {port} means to the session's client.
  [[nodiscard]] run::NodeSet homes(std::size_t place) const { return hooks_.homes_of ? hooks_.homes_of(name(place)) : run::NodeSet(); }
  /// A name that no session has had.
  [[nodiscard]] std::size_t new_name() { return next_name_++; }
  /// What the session has last read or written of the key. For other objects than registers, its last operation with the answer.
  [[nodiscard]] Value& seen(std::size_t place, std::size_t key) { return sessions_[place]->seen[key]; }
  /// Times the session's pauses.
  [[nodiscard]] Alarm& alarm(std::size_t place) { return sessions_[place]->alarm; }

  /// Sends a request that is no operation of the history: a read of the key, or "ready" for other objects. It starts a client if none
  /// runs, and further ones until `liveness` after `since`. If none answers, it gives up and `then` is not called.
  void probe(std::size_t place, std::size_t key, run::Time since, std::function<void(const ClientAnswerLine&)> then);
  /// Calls `then` as soon as the session has a client that works, so that no operation waits for an interpreter to start.
  void when_ready(std::size_t place, std::size_t key, std::function<void()> then);
  /// Sends an operation to a client that is ready. `then` gets the request and its answer, which is `unknown` if the client was lost.
  void ask(std::size_t place, ClientRequestLine request, std::function<void(const ClientRequestLine&, const ClientAnswerLine&)> then);

  /// Lets the session's client end. The next request starts another one, which has a new name and the same home nodes.
  void replace_client(std::size_t place);

  /// From now on the history is recorded, so a session gets a new name with each new client.
  void begin_history() { recording_ = true; }
  /// From now on the outcomes of requests are not noted.
  void end_history() { history_is_over_ = true; }
  /// The nodes that the session's client has talked to for its last request.
  [[nodiscard]] const run::Contacts& contacts(std::size_t place) const { return sessions_[place]->client.contacts(); }
  /// Closes the clients' input, and kills those that have not ended after `grace`.
  void end(run::Time grace);

  void note(std::string text);
  void note(std::size_t place, const std::string& text) { note("session " + std::to_string(name(place)) + ": " + text); }
  /// The run cannot go on. The first reason is kept.
  void give_up(std::string why);
  [[nodiscard]] const std::optional<std::string>& failure() const { return failure_; }

 private:
  struct Session {
    SessionClient client;
    Alarm alarm;
    std::size_t name;
    std::vector<Value> seen;  ///< by key, with one more for a key that the history lacks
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
  AnswerCheck answer_check_;
  bool recording_ = false, history_is_over_ = false;
  bool some_client_answered_ = false;
  std::optional<std::string> failure_;
};

}  // namespace clio
