#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/history/history.hpp"
#include "src/gate/config.hpp"
#include "src/gate/staleness.hpp"

namespace clio::gate {

/// Why a run does not count as passed. Everything but `passed` fails the gate.
enum class Grade : std::uint8_t {
  passed,
  violated,          ///< a model that the subject keeps is violated
  invariant_broken,  ///< the protocol's own assertion failed
  server_exited,     ///< a server that was started for the run ended by itself
  invalid,           ///< `clio maelstrom test` finds the run invalid
  not_available,     ///< not everything was answered once faults had healed
  undecided,         ///< a model could not be decided within the limits
  nothing_done,      ///< no operation succeeded, or only reads did
  not_the_same,      ///< the same seed gave another run
  cut_short,         ///< a command, client or process run past its limit
  not_run,           ///< the command failed, or wrote nothing that can be read
};
[[nodiscard]] std::string_view name_of(Grade grade);
/// The inverse; nothing where no finding is called so.
[[nodiscard]] std::optional<Grade> grade_named(std::string_view name);

/// Maelstrom's :stable-latencies of broadcast and g-set, summed over the runs that have them.
struct StableLatencies {
  std::uint64_t runs = 0, median_ms = 0, greatest_ms = 0;
  [[nodiscard]] double mean(std::uint64_t sum) const { return static_cast<double>(sum) / static_cast<double>(runs); }
  bool operator==(const StableLatencies&) const = default;
};

/// What one run came to. Histories and traces are dropped once they are judged, unless the run is kept.
struct Run {
  std::uint64_t seed = 0;
  Grade grade = Grade::passed;
  std::string what;                            ///< the finding in one sentence; empty: passed
  std::string output;                          ///< of a real system that could not be judged: the end of what it said, printable
  std::vector<const Model*> violated;          ///< of all models that were judged, in table order
  std::vector<const Model*> undecided;
  const Model* strongest = nullptr;            ///< the first satisfied model in table order, if any; never one of asynchronous_models()
  std::vector<const Model*> judged;            ///< what was decided, strongest first
  bool strength_known = false;                 ///< no model before `strongest` is undecided
  std::optional<LeastBound> staleness;         ///< nothing where bounded-staleness does not apply
  std::uint64_t lost_writes = 0;               ///< acknowledged writes that lost against an older one; counted only where eventual is kept and holds
  bool invalid = false;                        ///< of maelstrom: the run is invalid, and no node has crashed
  std::uint64_t hash = 0;                      ///< of the history in native form; of maelstrom: of history.edn
  std::size_t operations = 0, ok = 0, failed = 0, unknown = 0;
  std::uint64_t messages = 0, bytes = 0;       ///< between nodes
  StableLatencies stable;
  std::vector<std::int64_t> latencies;         ///< of operations that were answered ok while faults could happen, microseconds
  [[nodiscard]] double availability() const { return operations == 0 ? 0 : static_cast<double>(ok) / static_cast<double>(operations); }

  std::shared_ptr<const History> history;      ///< null once dropped
  std::shared_ptr<const store::RunResult> store_run;  ///< of simulated and process runs; null once dropped
};

/// What the configuration says of deciding a run's models.
[[nodiscard]] CheckOptions check_options(const Config& config, bool explain);

/// The history with the case's staleness bound. A simulated run is recorded without it, so that `clio record` gives the same bytes; the
/// history of a real run gets it when it is read, and stays as it is.
[[nodiscard]] History with_bound(History history, const Case& one);
/// The same for a run's history, if it has one.
void set_bound(Run& run, const Case& one);

/// Decides on the run's history all models by which histories like it are classified, so that a run that becomes weaker is seen whatever the case expects, and those that the case speaks of;
/// measures its staleness, and says what that means for the case. Precondition: run.history is set.
void judge_run(Run& run, const Case& one, const Config& config);

/// Notes that the same seed gave another run. A worse finding stays.
void mark_not_the_same(Run& run);

/// How strong a model counts as where runs are compared: smaller is stronger; of both tables, and larger than all for what is no model's id.
[[nodiscard]] std::size_t weakness(std::string_view id);

/// Runs a simulated case under a seed. `trace`: keep the trace in store_run.
[[nodiscard]] Run simulated_run(const Case& one, std::uint64_t seed, bool trace = false);

/// FNV-1a over the bytes: names runs, proves that two are the same; no protection against forgery.
[[nodiscard]] std::uint64_t hash_of(std::string_view bytes);
/// A hash as evidence names it: 16 digits.
[[nodiscard]] std::string hex_text(std::uint64_t hash);

}  // namespace clio::gate
