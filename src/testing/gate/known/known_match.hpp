#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/gate/run.hpp"

// Decides whether a `known` entry matches a symptom (docs/known.md). None of these functions modifies a run.
namespace clio::gate {

/// Returns one of the texts that an entry's `log` pattern is matched against. `words` is the program's error message. If a process exited,
/// the text is like "exited with status 1, reason: WORDS"; otherwise it is just `words`. Clio proposes patterns that quote this whole text,
/// so that an exit with additional error lines counts as a new failure. A pattern that quotes only one line matches
/// despite additional lines.
[[nodiscard]] std::string whole_text(const run::Finding& finding, const std::string& words);
/// Returns the finding's log line, or Clio's own description of the finding if there is no such line.
[[nodiscard]] std::string logged_line(const run::Finding& finding);

/// True if the symptom matches the entry's `as`, `stack` and `log` fields. For a hang, `log` may match any line of the files in `logs`.
[[nodiscard]] bool looks_like(const KnownFailure& entry, const Symptom& symptom, const std::filesystem::path& logs = {});

/// Returns the finding that a replay must produce to count as the same failure. For a violation, this includes the symptom's anomaly.
[[nodiscard]] run::Finding wanted_for(const Symptom& symptom);

/// Returns the names of the `known` entries that match `symptom`, a symptom of the run in `record`. An entry with conditions on faults
/// (`by` and `only`) can be checked only by replaying the run. These costly entries are tried only if no other entry matches, and only
/// until the first match. `origin` gives access to the run's logs and scenario. If it is null, entries that need them never match.
[[nodiscard]] std::vector<std::string> matches_of(const Symptom& symptom, const run::RunRecord& record, const Case& one,
                                                  const Config& config, const Origin* origin);

/// Returns the value of `log` that matches the hangs with this run::Finding::step.
[[nodiscard]] std::string pattern_of_step(const std::string& step);

}  // namespace clio::gate
