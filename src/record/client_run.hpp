#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "adapters/formats/recording/recorder.hpp"
#include "adapters/objects/object_workload.hpp"
#include "checker/support/result.hpp"
#include "src/record/journal.hpp"
#include "src/record/overwritten.hpp"
#include "src/store/run/run.hpp"

namespace clio {

class Runtime;

/// The settings (src/record/settings.hpp) that mean something to a run with clients of the user's; the others are about the included store.
inline constexpr std::array<std::string_view, 13> kClientSettings{"clients", "ops",         "keys", "read-ratio", "cas-ratio", "skew",    "think",
                                                                  "bursts",  "final-reads", "seed", "deadline",   "settle",    "liveness"};

/// The workload that a client gets where nothing else is asked for. `protocol` is null.
[[nodiscard]] store::RunConfig default_client_config();

/// What a run with clients came to; the operations are in the recording.
struct ClientRunResult {
  std::size_t ok = 0, failed = 0, unknown = 0;
  std::size_t processes = 0;         ///< client processes started
  std::size_t found = 0;             ///< keys that held something before the run
  std::int64_t values_after = 0;     ///< the values written are greater than this
  std::vector<std::string> notes;    ///< what went wrong with clients, in order; the first kNotesMax
  std::size_t notes_left_out = 0;
  std::vector<std::string> events;   ///< what happened to servers that were started for the run, faults included
  std::vector<store::Fault> faults;  ///< those that the servers met, with the times at which they really began and ended
  store::Time ended = 0;
  std::string stopped;               ///< what ended the run early, in words; empty: it came to its end
  std::vector<std::string> exits;    ///< for each server that ended by itself: how, and the end of its output on further lines
  std::string unavailable;           ///< why the servers did not all take part again after the faults; empty: they did
  std::vector<std::string> remarks;  ///< Runtime::remarks()
  std::vector<store::TraceEvent> trace;  ///< if the configuration asks for it; times are those of the history
  std::map<std::string, std::size_t> reasons;  ///< how often operations were not ok, by status and reason; the first kReasonsMax reasons

  static constexpr std::size_t kReasonsMax = 1000;
  static constexpr std::size_t kNotesMax = 20;
};

/// What a run with clients needs of its caller.
struct ClientRunHooks {
  /// Called once every client is ready and every key has been read, before the first operation: makes the recording, whose header has what keys held.
  /// The history begins at this moment. The recording must take its times from `clock`.
  std::function<Recorder&(Journal::Initial initial, Journal::Clock clock)> record;
  /// A line that a client has written to standard error, as it is: for people, once it is made harmless.
  std::function<void(const std::string& line)> said;
  /// What clients ask of another object than a register; null: they read, write and compare-and-set.
  ObjectWorkload* workload = nullptr;
  bool built_in = false;  ///< whether its object is one that Clio knows, whose operations answer as in the native format
  /// The most operations of a transaction; 1: clients ask for plain operations. More need a workload.
  std::size_t transaction_max = 1;
  /// Ends the names of all keys: what an object held before a run cannot be read, so each run has keys of its own.
  std::string keys_end = {};
  /// Asked again and again once all sessions have done what was planned: whether the final reads may begin. With a given schedule it is
  /// not asked before the last fault has ended or `duration` has come.
  std::function<bool()> healed = {};
  /// Begins the names of all keys.
  std::string key_prefix = {};
  /// Called before the first operation if the run will overwrite keys that may hold somebody's data. Returns how long the run waits, so that
  /// the user can interrupt it.
  std::function<std::chrono::seconds(const Overwritten&)> overwrites = {};
  /// Asked once `healed` is true: whether the store is whole again. If it is not, the closing reads are not marked final.
  std::function<bool()> recovered = {};
  /// How many servers answer reads at random. Final reads are repeated until each of them has answered one for every key.
  std::size_t random_replicas = 0;
  /// If set, it replaces the run's command: gives the command of the client that runs as this session (CLIO_SESSION).
  std::function<std::string(std::size_t session)> command_of = {};
  /// Variables for the clients. Unlike their command, these may hold passwords.
  std::vector<std::pair<std::string, std::string>> environment = {};
  /// Whether the clients are a system's program. If one exits with status 2 before the history begins, it has said why no run can be made.
  bool of_system = false;
};

/// The plan that run_clients() follows: the given one, or else the one that the seed draws.
[[nodiscard]] store::Plan plan_of_clients(const store::RunConfig& config);

/// Runs `command` once a session and has the sessions ask for `config`'s workload over the protocol of docs/clients.md; each operation is recorded
/// before it is sent. Of `config` the kClientSettings count. Before the run each session reads each key that it will ask for; these reads are not recorded,
/// and a client is ready once it has answered one. Of other objects nothing is read before; a client is then asked whether it is ready. A client that does not answer within the deadline, ends, or answers what cannot be
/// understood leaves its operation unknown; it is killed and, once a new one is ready, that goes on as a session of its own. SIGINT and SIGTERM stop the run.
/// However this ends, no process is left behind. The error says why there was no run: no client could be started, or a key could not be read. Then
/// `record` has not been called. With `config.trace` the result's trace has the invoked and completed events.
[[nodiscard]] Result<ClientRunResult, std::string> run_clients(Runtime& runtime, const store::RunConfig& config, const std::string& command,
                                                               const ClientRunHooks& hooks);
/// The same in real time, for clients of servers that Clio does not start.
[[nodiscard]] Result<ClientRunResult, std::string> run_clients(const store::RunConfig& config, const std::string& command, const ClientRunHooks& hooks);

}  // namespace clio
