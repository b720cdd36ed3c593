#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/recording/recorder.hpp"
#include "adapters/objects/object_workload.hpp"
#include "checker/history/history.hpp"
#include "checker/support/result.hpp"
#include "src/simulator/clients/journal.hpp"
#include "src/simulator/clients/overwritten.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/simulator/run/ending.hpp"
#include "checker/history/warning.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/run/observed.hpp"
#include "src/simulator/run/round_account.hpp"
#include "src/simulator/scenario/scenario.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/simulator/run/trace.hpp"
#include "src/simulator/runtime/runtime.hpp"

namespace clio {


/// A server's process that ended by itself, and was started again.
struct ServerExit {
  std::string name, title;  ///< "server", and "server of n1"
  run::Ending ending;
  std::optional<run::Time> at;  ///< nothing: before the first operation
  std::string last_lines;       ///< of its output, or those about its reason; each after a line break
  std::string reason = {}, reason_code = {};  ///< as CrashReason has them; empty: it gave none
  std::size_t times = 1;        ///< how often it ended so; the rest is about the first time
  std::string line = {};        ///< as in run::Finding
  bool of_child = false;        ///< the process itself went on
  bool for_good = false;        ///< the process kept ending
  std::vector<ServerExit> repeats = {};  ///< as in run::Finding
  std::string fatal_line = {};  ///< likewise
  std::vector<run::Frame> frames = {};  ///< likewise
  std::string crash_report_line = {};  ///< likewise
  std::vector<std::string> errors = {};  ///< the lines that `fatal_line` joins

  /// "server of n1 exited with status 1 at 1250 ms".
  [[nodiscard]] std::string headline() const {
    return title + " " + ending.text() + (at ? " at " + milliseconds_text(*at) : " before the first operation") + (reason.empty() ? "" : ": " + reason);
  }
  [[nodiscard]] std::string text() const {
    std::string text = headline() + (of_child ? "" : "; Clio restarts it") + (times == 1 ? "" : " (this happened " + std::to_string(times) + " times; the first is shown)");
    for (const char c : last_lines) text += c == '\n' ? "\n  " : std::string(1, c);
    return text;
  }
};

/// A server has said that something is wrong.
struct FailedAssertion {
  std::string title;            ///< "server of n1"
  std::string text, code;       ///< the code is the same for two texts that differ only in numbers
  std::optional<run::Time> at;  ///< nothing: before the first operation
  std::string broken = "an assertion";
  std::string line = {};  ///< as in run::Finding
  std::vector<run::LogQuote> quotes = {};
  std::vector<FailedAssertion> repeats = {};  ///< as in run::Finding
  std::string fatal_line = {};  ///< likewise
  std::vector<run::Frame> frames = {};  ///< likewise

  [[nodiscard]] std::string headline() const {
    return title + " broke " + broken + (at ? " at " + milliseconds_text(*at) : " before the first operation") + ": " + text;
  }
};

/// A command of `finally` that has never succeeded.
struct FailedCheck {
  std::string name;
  std::string ending;      ///< of its last try: "exited with status 1"
  std::string last_lines;  ///< of its output, each after a line break
  run::Time waited = 0;

  [[nodiscard]] std::string headline() const {
    return "the check \"" + name + "\" did not succeed within " + milliseconds_text(waited) + ": its command " + ending;
  }
};

/// Keeps a later exit or assertion among the `repeats` of the first, unless they have its line. Too many become a failure of their own,
/// which says so in its `sentence`, because a known failure must not excuse those that are dropped.
template <class Failure>
void add_repeat(Failure& first, Failure later, std::string Failure::*sentence) {
  constexpr std::size_t kRepeatsMax = 1000;
  if (first.repeats.size() > kRepeatsMax) return;
  const auto has_its_line = [&](const Failure& one) { return one.line == later.line && one.fatal_line == later.fatal_line; };
  if (has_its_line(first) || std::ranges::any_of(first.repeats, has_its_line)) return;
  if constexpr (requires { later.crash_report_line; }) {
    if (first.repeats.size() == kRepeatsMax) later.crash_report_line.clear();
  }
  if (first.repeats.size() == kRepeatsMax)
    later.*sentence = later.fatal_line = later.line = "the run has more than " + std::to_string(kRepeatsMax) + " similar ones, so the rest is not kept";
  first.repeats.push_back(std::move(later));
}

/// What a run with clients came to; the operations are in the recording.
struct ClientRunResult {
  std::size_t ok = 0, failed = 0, unknown = 0;
  std::size_t processes = 0;         ///< client processes started
  std::size_t found = 0;             ///< keys that held something before the run
  std::int64_t values_after = 0;     ///< the values written are greater than this
  std::vector<std::string> notes;    ///< what went wrong with clients, in order; the first kNotesMax
  std::size_t notes_left_out = 0;
  std::vector<Annotation> losses;    ///< what power failures have taken, and the lasting cut of a minority
  std::vector<std::string> events;   ///< what happened to servers that were started for the run, faults included
  std::vector<run::Fault> faults;  ///< those that the servers met, with the times at which they really began and ended
  std::vector<run::RoundAccount> rounds;
  std::vector<run::Fault> message_faults;  ///< see run::Network::message_faults()
  std::vector<run::HeldThread> held;  ///< in the order in which they were held. Their faults are not in `faults`
  run::Observed observed;
  run::Time ended = 0;
  std::string stopped;               ///< what ended the run early, in words; empty: it came to its end
  bool reached_limit = false;        ///< `stopped` names a limit
  std::vector<ServerExit> exits;     ///< the earliest first
  std::vector<FailedAssertion> assertions;   ///< likewise
  std::optional<run::Choices> choices;       ///< of the server file, if it has any
  bool majority_stalled = false;     ///< `unavailable` is about the time in which a minority was cut off
  bool has_unreadable_keys = false;  ///< `unavailable` names them in its first line, and their errors in the others
  bool lacks_node = false;           ///< `unavailable` is about a time in which each running node was needed
  std::string unavailable;           ///< why the servers did not all take part again after the faults; empty: they did
  std::string unavailable_step;      ///< see run::Finding::step
  std::string unavailable_code;      ///< the step that has failed, unless a flag above names it
  std::vector<Warning> remarks;  ///< of the runtime, and about faults that tested nothing
  std::vector<run::Invoked> invoked;  ///< if the hooks ask for them
  std::vector<run::TraceEvent> trace;  ///< if the configuration asks for it; times are those of the history
  std::vector<std::string> log_samples;  ///< a line of each pattern that the nodes have logged
  std::vector<std::uint64_t> log_agreements;  ///< as NumberedLines::marks() gives them
  std::map<std::string, std::size_t> reasons;  ///< how often operations were not ok, by status and reason; the first kReasonsMax reasons
  bool misanswered = false;             ///< `stopped` names an answer that cannot be judged
  run::Coverage coverage;               ///< what the history does not show: unusable answers, faults and the closing write
  std::vector<run::Contacts> contacts;  ///< by the id of an operation in the history; it may be shorter
  std::vector<OpId> final_reads;        ///< of a run that came to its end; see ClientRunHooks::recorded
  std::vector<FailedCheck> failed_checks;
  std::string own_limit;                ///< the limit of Clio's that leaves the run without a verdict, if there is one

  /// Whether no server has exited, and no assertion or check has failed.
  [[nodiscard]] bool is_intact() const { return exits.empty() && assertions.empty() && failed_checks.empty(); }

  static constexpr std::size_t kReasonsMax = 1000;
  static constexpr std::size_t kNotesMax = 20;
};

/// The sessions of a run whose calls come on demand.
class CallsOnDemand {
 public:
  /// Precondition: the call's session is idle, and its time is in the future.
  virtual void send(const run::Call& call) = 0;
  /// No further call comes, and the last fault ends then.
  virtual void close(run::Time faults_end) = 0;

 protected:
  ~CallsOnDemand() = default;
};

/// A planned call that is over.
struct EndedCall {
  run::Call call;  ///< a compare-and-set that has changed nothing counts as a read
  Status status = Status::fail;
  Value value = {};        ///< that its request has, if any
  run::NodeSet heard = {};  ///< the nodes that have answered it
  run::Time took = 0;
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
  /// Ends the names of all keys: what an object held before a run cannot be read, so each run has keys of its own.
  std::string keys_end = {};
  /// Asked again and again once all sessions have done what was planned: whether the final reads may begin. With a given schedule it is
  /// not asked before the last fault has ended or `duration` has come.
  std::function<bool()> healed = {};
  /// Begins the names of all keys.
  std::string key_prefix = {};
  /// Called before the first operation with the keys that the run will write, and that may contain somebody's data. Returns a reason not to
  /// begin the run, if there is one.
  std::function<std::optional<std::string>(const Overwritten&)> overwrites = {};
  /// Asked once `healed` is true: whether the store is whole again. If it is not, the closing reads are not marked final.
  std::function<bool()> recovered = {};
  /// With Scenario::majority_serves it is asked before `healed`, again and again: ends the faults, and cuts a minority off from the other
  /// nodes and from the clients. Returns that minority once the others are whole.
  std::function<std::optional<run::NodeSet>()> cut_minority = {};
  /// With Scenario::rejoin it is called after the history: from now on exactly these nodes are paused.
  std::function<void(run::NodeSet)> pause = {};
  /// Goes with `pause`: the node of these that most likely leads them now.
  std::function<run::Node(run::NodeSet)> leader_of = {};
  /// The nodes without which a session may be unable to ask anybody.
  std::function<run::NodeSet(std::size_t session)> homes_of = {};
  /// Called right after `record`. The sessions are borrowed until the history ends. Null: they follow a plan.
  std::function<void(CallsOnDemand* sessions)> began = {};
  /// The next three are called for planned calls. `exchanges` is Runtime::Command::exchanges of the session's client, at any time.
  std::function<void(const run::Call&)> call_began = {};
  std::function<void(std::size_t session, run::Node, run::Direction)> exchanges = {};
  std::function<void(const EndedCall&)> call_ended = {};
  /// Called after the faults, when a final read has failed.
  std::function<void()> final_read_failed = {};
  /// Called after the history, before the updates that test whether the servers have recovered.
  std::function<void()> tests_recovery = {};
  /// Whether a round was under way after this time of the runtime. Rounds may keep a new client waiting for any time.
  std::function<bool(run::Time since)> had_round = {};
  /// Once it says so, the history ends at once, without final reads.
  std::function<bool()> enough = {};
  /// How many servers answer reads at random. Final reads are repeated until each of them has answered one for every key.
  std::size_t random_replicas = 0;
  /// If set, it replaces the run's command: gives the command of the client that runs as this session (CLIO_SESSION).
  std::function<std::string(std::size_t session)> command_of = {};
  /// May change the command of each client before it starts.
  std::function<void(Runtime::Command&)> prepare = {};
  /// Variables for the clients. Unlike their command, these may hold passwords.
  std::vector<std::pair<std::string, std::string>> environment = {};
  /// Whether the clients are a system's program. If one exits with status 2 before the history begins, it has said why no run can be made.
  bool of_system = false;
  bool shares_ids = false;  ///< whether the ids of the requests are counted for all clients together
  /// Gets a warning about the run.
  std::function<void(const Warning&)> warned = {};
  /// Whether the result lists the calls.
  bool lists_calls = false;
  /// The script that `workload` comes from.
  const UserObject* script = nullptr;
  /// Whether each session reads each key before the history, whatever its plan is.
  bool reads_all_keys = false;
  /// Called right before the history, without a time, and then at the times that it returns. It may change the scenario, as far as
  /// src/simulator/swarm/same_past.hpp allows.
  std::function<std::optional<run::Time>(std::optional<run::Time> now)> at_moment = {};
  /// Reads the recording as it is now; nothing if that fails. If it is set, the closing reads are repeated until they show everything. Only
  /// the end tells which of them are final, so the recording then has no marks, and the result lists them.
  std::function<std::optional<History>()> recorded = {};
  /// Asked again and again after the history, and before the closing update: whether the user's own checks are over.
  std::function<bool()> checked = {};
};

/// The plan that run_clients() follows: the given one, or else the one that the seed draws. It is empty if calls come on demand.
[[nodiscard]] run::Plan plan_of_clients(const run::Scenario& config);

/// Runs `command` once a session and has the sessions ask for `config`'s workload over the protocol of docs/clients.md; each operation is recorded
/// before it is sent. Before the run each session reads each key that it will ask for; these reads are not recorded,
/// and a client is ready once it has answered one. Of other objects nothing is read before; a client is then asked whether it is ready. A client that does not answer within the deadline, ends, or answers what cannot be
/// understood leaves its operation unknown; it is killed and, once a new one is ready, that goes on as a session of its own. SIGINT and SIGTERM stop the run.
/// However this ends, no process is left behind. The error says why there was no run: no client could be started, or a key could not be read. Then
/// `record` has not been called. With `config.trace` the result's trace has the invoked and completed events.
[[nodiscard]] Result<ClientRunResult, std::string> run_clients(Runtime& runtime, const run::Scenario& config, const std::string& command,
                                                               const ClientRunHooks& hooks);
/// The same in real time, for clients of servers that Clio does not start.
[[nodiscard]] Result<ClientRunResult, std::string> run_clients(const run::Scenario& config, const std::string& command, const ClientRunHooks& hooks);

}  // namespace clio
