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
#include "src/simulator/run/scenario.hpp"

namespace clio::run {

/// Maelstrom's :stable-latencies of broadcast and g-set, summed over the runs that have them.
struct StableLatencies {
  std::uint64_t runs = 0, median_ms = 0, greatest_ms = 0;
  [[nodiscard]] double mean(std::uint64_t sum) const { return static_cast<double>(sum) / static_cast<double>(runs); }
  bool operator==(const StableLatencies&) const = default;
};

/// What is counted of a run.
struct Figures {
  std::size_t operations = 0, ok = 0, failed = 0, unknown = 0;
  std::uint64_t messages = 0, bytes = 0;  ///< between nodes
  StableLatencies stable = {};
  std::vector<std::int64_t> latencies = {};  ///< of operations that were answered ok, in microseconds

  /// Counts an operation.
  void add(Status status) { ++operations, ++(status == Status::ok ? ok : status == Status::fail ? failed : unknown); }
  [[nodiscard]] double availability() const { return operations == 0 ? 0 : static_cast<double>(ok) / static_cast<double>(operations); }
};

/// What a run came to. Its history is not judged yet.
struct RunRecord {
  std::vector<Invoked> invoked = {};    ///< in the order in which they began
  std::vector<Fault> schedule = {};     ///< with `invoked`, it makes the run again
  std::optional<Choices> choices = {};  ///< nothing if the subject has none
  /// When the faults that still lasted were ended, because all calls were over.
  Time healed_at = std::numeric_limits<Time>::max();
  std::vector<Finding> findings = {};  ///< what the subject itself sees wrong, the most telling first
  std::vector<Warning> remarks = {};
  std::vector<RoundAccount> rounds = {};
  std::vector<HeldThread> held = {};  ///< in the order in which they were held
  Observed observed = {};
  std::vector<Contacts> contacts = {};           ///< by the id of an operation; only a traced run of simulated servers has them
  std::vector<std::uint64_t> log_patterns = {};  ///< of what servers have logged, as pattern_hash() and NumberedLines::marks() give them

  std::shared_ptr<const History> history = {};  ///< null if the run has none that the checkers read
  std::string why_no_history = {};
  std::uint64_t hash = 0;  ///< of the history's text; 0 if there is none
  Figures figures = {};
  Coverage coverage = {};  ///< without its gaps, which depend on the models

  /// A run that could not be made, or not to its end. `grade` is not_run or cut_short.
  [[nodiscard]] static RunRecord unfinished(Grade grade, std::string what) {
    return {.findings = {{.grade = grade, .what = std::move(what)}}};
  }
  /// Takes over what read_record() has read.
  void take_course_from(RunRecord told);
  /// The finding that says why it is unfinished, or null. A run that was cut short may have its history and findings until then.
  [[nodiscard]] const Finding* why_unfinished() const;
  /// The first finding of this grade, or null.
  [[nodiscard]] const Finding* find(Grade grade) const { return first_of(findings, grade); }
};

/// Converts a time of a history. An unknown unit counts as microseconds.
[[nodiscard]] Time microseconds_of(clio::Time time, const TimeUnit& unit);

/// The record of a run that has left only a history.
[[nodiscard]] RunRecord record_of(History history);

/// `scenario` with the run's calls and faults written out, so that nothing is drawn any more. The i-th call is the i-th planned one of
/// `record.invoked`.
[[nodiscard]] Scenario as_run(Scenario scenario, const RunRecord& record);

/// How a process that has made a run hands its record to the Clio that started it. It holds all but the history, its hash and the figures.
/// Both ends are the same program, so the file has no version. A file that cannot be written is noticed by its reader.
void write_record(const std::filesystem::path& file, const RunRecord& record);
/// Nothing if the file is missing or damaged.
[[nodiscard]] std::optional<RunRecord> read_record(const std::filesystem::path& file);

}  // namespace clio::run
