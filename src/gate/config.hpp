#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/support/result.hpp"
#include "src/store/run/run.hpp"

namespace clio {
class UserObject;
}  // namespace clio

namespace clio::gate {

/// Who makes the histories.
enum class Source : std::uint8_t {
  simulated,  ///< an included protocol in the simulator
  processes,  ///< an included protocol as processes over TCP
  command,    ///< any command that writes a history: {seed} and {out} are filled in
  client,     ///< a client command, as `clio record --client` takes it
  system,     ///< a real store whose servers are started for each run, as `clio record --system` takes it
  server,     ///< the user's own servers with their client, as `clio record --server` takes them
  maelstrom   ///< a program that speaks Maelstrom's protocol, run by `clio maelstrom test`
};
[[nodiscard]] std::string_view name_of(Source source);

/// What a subject must be, over all its runs.
struct Expectation {
  std::vector<const Model*> keeps;   ///< satisfied in every run
  std::vector<const Model*> caught;  ///< violated in some run: a checker that never fails proves nothing
  bool invariants = true;            ///< the protocol's invariants must hold after every step (simulated); of maelstrom: every run must be valid
  bool breaks_invariant = false;     ///< instead: some run must break one; of maelstrom: some run must be invalid
  bool available = true;             ///< once faults have healed, everything must be answered
  std::string staleness = {};        ///< the bound of bounded-staleness, as duration_of() reads it; empty unless that model is asked about
  /// Whether the model is to be kept or caught.
  [[nodiscard]] bool asks_about(const Model* model) const;
  bool operator==(const Expectation&) const = default;
};

/// The models of these ids. Precondition: there are such models.
[[nodiscard]] std::vector<const Model*> models_called(const std::vector<std::string_view>& ids);
/// Their ids.
[[nodiscard]] std::vector<std::string_view> ids_of(const std::vector<const Model*>& models);
/// Whether the model is one of these.
[[nodiscard]] bool contains(const std::vector<const Model*>& models, const Model* model);

/// One combination that is run under every seed: a subject with one of its workloads and one of its fault sets.
struct Case {
  std::string subject;              ///< its name in the configuration
  std::string workload, faults;     ///< theirs; empty where the subject has none
  Source source = Source::simulated;
  store::RunConfig config;          ///< simulated and processes; of a client: workload and policy; of a system also faults, nodes and reads
  std::string command;              ///< command, client, system and server; of maelstrom: its options, with those of the workload and the faults
  std::string format;               ///< of the history that a command writes; empty: recognised
  std::map<std::string, std::string> columns = {};  ///< what the words of that history mean (ReadOptions::columns)
  std::string object_name;                            ///< the file or the name of the object that users wrote for it; empty: what the history says
  std::shared_ptr<const UserObject> object = nullptr; ///< that object
  Expectation expect;
  bool canary = false;              ///< a deliberate bug that has to be caught: it stops at the first run that catches it
  std::size_t line = 0;             ///< where the subject begins in the configuration, 1-based
  std::string key_prefix = {};      ///< of a client: what the names of its keys begin with
  std::string settled_after = {};   ///< of a command: ReadOptions::settled_after, as duration_of() reads it; empty: none
  std::string client = {};          ///< of a server: the command of its client
  bool server_file = false;         ///< of a server: `command` is the path of the file that describes it
  bool simulated_servers = false;   ///< of a system, a server or maelstrom: they run in virtual time

  /// Whether `clio record` starts somebody else's servers for each run.
  [[nodiscard]] bool has_servers() const { return source == Source::system || source == Source::server; }
  /// Whether a run depends on its seed alone.
  [[nodiscard]] bool repeatable() const { return source == Source::simulated || simulated_servers; }
  /// "SUBJECT / WORKLOAD / FAULTS", without what is empty.
  [[nodiscard]] std::string name() const;
};

/// Which seeds are run: `count` from `from` on, or as many as `budget` allows.
struct Seeds {
  std::uint64_t from = 1;
  std::uint64_t count = 100;                       ///< where there is no budget
  std::optional<std::chrono::milliseconds> budget; ///< for all cases together
  bool operator==(const Seeds&) const = default;
};

/// A gate's whole configuration (docs/gate.md, docs/schema/gate.schema.json).
struct Config {
  std::string name;
  std::vector<Case> cases;          ///< in the file's order, workloads before fault sets
  Seeds seeds;
  double run_twice = 0.05;          ///< share of the simulated runs that are run again and must be the same, byte for byte
  std::size_t keep_failing = 5;     ///< runs of each case and kind of finding that fail and are kept with all their evidence
  std::size_t keep_sampled = 1;     ///< runs of each case that pass and are kept likewise
  bool stop_at_first = false;       ///< stop at the first failure; else collect all
  std::chrono::milliseconds timeout{10'000};   ///< deciding one run's models
  std::size_t memory_mib = 2048;               ///< likewise
  std::chrono::milliseconds run_limit{120'000};///< of one run of a command, a client or processes
  std::chrono::milliseconds shrink_limit{30'000}; ///< making one failing run small
  std::chrono::milliseconds server_shrink_limit{300'000};  ///< the same for simulated servers, where a try takes a second
  const std::atomic<bool>* interrupted = nullptr; ///< borrowed; as in Limits, for every decision
  std::vector<std::string> warnings = {};      ///< a sentence for each part of the configuration that has no effect
};

/// Reads a configuration. The error is one message: the member, what was found, what was expected (or the line, where the text is no JSON).
/// Paths in commands are relative to the folder that the gate runs in.
[[nodiscard]] Result<Config, std::string> read_config(std::string_view json);

/// Makes the configuration what it was before protocols promised eventual: for shards whose runs were not judged for it.
void drop_eventual(Config& config);

/// The gate of the store itself: every protocol under every read policy against its promise, and every mutant as a canary.
[[nodiscard]] Config self_test(std::uint64_t seeds);

}  // namespace clio::gate
