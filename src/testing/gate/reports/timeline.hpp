#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "src/analysis/report/html/clues.hpp"
#include "src/simulator/run/record.hpp"
#include "src/testing/search/shrink.hpp"

namespace clio::gate {

/// An event of the trace, in words.
struct MessageNote {
  run::Time at = 0;
  std::string text;
};

/// Details of a run that its history does not contain. They are available only if Clio itself recorded the run's timestamps.
struct Course {
  std::vector<run::Fault> faults = {};
  std::vector<run::Contacts> contacts = {};  ///< the nodes that the client exchanged data with, by operation id
  run::Roles roles = {};
  bool has_power_failures = false;  ///< if true, a crash is a power failure, unless Fault::kill marks it as a plain process kill
  std::vector<MessageNote> messages = {};
  std::vector<run::Fault> shown_by_messages = {};          ///< the message faults whose effect is in `messages`
  std::map<OpId, std::vector<std::string>> received = {};  ///< what the answering node received during an operation
  std::vector<MessageNote> losses = {};                    ///< what disks lost in the first few power failures
  std::vector<run::WordedFault> worded_faults = {};        ///< faults that the subject has described itself, in addition to `faults`
  std::vector<std::string> node_names = {};                ///< if empty, the names follow from `roles`
};

/// Lets the subject name the nodes of a new course, and describe its faults if it has its own words for them.
void add_wording(Course& course, const run::Subject& subject, const run::Scenario& scenario, const run::RunRecord& record);
/// Selects the operations for the timeline of a finding that has no counterexample: all of a short run, or else those of the finding.
/// Precondition: the record has a history.
[[nodiscard]] std::vector<OpId> operations_to_show(const run::Finding& finding, const run::Subject& subject, const run::RunRecord& record);

[[nodiscard]] ProvenFaults needed_faults(const run::Shrunk& shrunk, const run::Subject& subject);
/// Fills in Course::messages and the two members after it.
void add_clues(Course& course, const Trace& trace, const Clues& clues);
/// Fills in Course::losses with the power failures up to the time `until` of the trace.
void add_losses(Course& course, const Trace& trace, Time until);

/// Returns a timeline with one line per operation: its times, its client, the nodes that responded, and its line number in `file`. The
/// faults are listed among the operations if there are only a few. The result is empty if there are too many operations, or if the history
/// has no times or their unit is unknown.
[[nodiscard]] std::vector<std::string> timeline_of(const History& history, std::span<const OpId> operations, const Course& course,
                                                   const std::string& file);

/// Replaces the checker's "process 4" by "client 4", because "process" suggests a server when it appears next to node names.
[[nodiscard]] std::string with_clients(std::string_view explanation);
/// Replaces each "(line 7)" in the checker's text by "(FILE:7)", or removes it if `file` is empty.
[[nodiscard]] std::string with_file(std::string_view explanation, const std::string& file);

}  // namespace clio::gate
