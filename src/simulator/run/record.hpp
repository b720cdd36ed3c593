#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/history/warning.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/run/observed.hpp"
#include "src/simulator/run/round_account.hpp"
#include "src/simulator/scenario/scenario.hpp"

namespace clio::run {

/// How long values take to become visible to all reads (Maelstrom's :stable-latencies, for broadcast and g-set). `median_ms` and
/// `greatest_ms` add up the medians and the maxima of `runs` runs; mean() turns such a sum into an average.
struct StableLatencies {
  std::uint64_t runs = 0, median_ms = 0, greatest_ms = 0;
  [[nodiscard]] double mean(std::uint64_t sum) const { return static_cast<double>(sum) / static_cast<double>(runs); }
  bool operator==(const StableLatencies&) const = default;
};

/// The statistics of a run.
struct Figures {
  std::size_t operations = 0, ok = 0, failed = 0, unknown = 0;
  std::uint64_t messages = 0, bytes = 0;  ///< between nodes
  StableLatencies stable = {};
  std::vector<std::int64_t> latencies = {};  ///< of successful operations, in microseconds

  void add(Status status) { ++operations, ++(status == Status::ok ? ok : status == Status::fail ? failed : unknown); }
  [[nodiscard]] double availability() const { return operations == 0 ? 0 : static_cast<double>(ok) / static_cast<double>(operations); }
};

/// The result of a run, before its history is checked.
struct RunRecord {
  std::vector<Invoked> invoked = {};    ///< in the order in which they began
  std::vector<Fault> schedule = {};     ///< the injected faults; together with `invoked`, they reproduce the run
  std::optional<Choices> choices = {};  ///< the values used for the server file's `choices`; `nullopt` if it has none
  /// When all remaining faults were healed, which is usually when the planned operations finished. Set only for the included store.
  Time healed_at = std::numeric_limits<Time>::max();
  std::vector<Finding> findings = {};  ///< the failures that the subject itself detected, the most informative first
  std::vector<Warning> remarks = {};
  std::vector<RoundAccount> rounds = {};
  std::vector<HeldThread> held = {};       ///< the paused threads, in the order in which they were paused
  std::vector<Fault> message_faults = {};  ///< see Network::message_faults()
  Observed observed = {};
  std::vector<Contacts> contacts = {};  ///< the nodes involved in each operation, by id; only for traced runs of simulated servers
  /// Hashes for comparing the logs of runs. There is one for each kind of line that the servers logged (pattern_hash()). Further hashes
  /// record whether all nodes logged the same text about a numbered item, such as "applied slot 11" (NumberedLines::marks()).
  std::vector<std::uint64_t> log_patterns = {};

  std::shared_ptr<const History> history = {};  ///< null if the run has no history that the checkers can read
  std::string why_no_history = {};
  std::uint64_t hash = 0;  ///< the hash of the history's text; 0 if there is no history
  Figures figures = {};
  Coverage coverage = {};  ///< Coverage::gaps is not filled in, because it depends on which models are checked

  /// Returns the record of a run that could not start or did not finish. `grade` is not_run or cut_short.
  [[nodiscard]] static RunRecord unfinished(Grade grade, std::string what) {
    return {.findings = {{.grade = grade, .what = std::move(what)}}};
  }
  /// Merges in a record that read_record() returned. Copies the fields that write_record() stores, and leaves the other fields unchanged.
  void take_course_from(RunRecord told);
  /// Returns the finding that explains why the run is unfinished, or null. An unfinished run may still have a partial history and findings.
  [[nodiscard]] const Finding* why_unfinished() const;
  /// The first finding of this grade, or null.
  [[nodiscard]] const Finding* find(Grade grade) const { return first_of(findings, grade); }
};

/// Converts a time in a history to microseconds. An unknown unit is treated as microseconds.
[[nodiscard]] Time microseconds_of(clio::Time time, const TimeUnit& unit);

/// Returns the record of a run that produced only a history.
[[nodiscard]] RunRecord record_of(History history);

/// Returns a copy of `scenario` that lists the run's operations and faults explicitly, instead of generating them from the seed. Entry i of
/// the new plan is the i-th planned operation in `record.invoked`.
[[nodiscard]] Scenario as_run(Scenario scenario, const RunRecord& record);

/// Writes the record of a run to a file, for the parent Clio process. Omits the history, the hash and the figures. The file format has no
/// version, because the same program writes and reads it. Write errors are not reported here; read_record() detects them.
void write_record(const std::filesystem::path& file, const RunRecord& record);
/// Returns `nullopt` if the file is missing or damaged.
[[nodiscard]] std::optional<RunRecord> read_record(const std::filesystem::path& file);

}  // namespace clio::run
