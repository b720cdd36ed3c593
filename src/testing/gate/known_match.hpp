#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/gate/run.hpp"

// Decides whether a `known` entry matches a symptom (docs/known.md). None of these functions modifies a run.
namespace clio::gate {

/// Returns the text that a proposed entry's `log` pattern is matched against. If a process exited, the text is "exited with status 1,
/// reason: WORDS"; otherwise it is just `words`. An entry that quotes this whole text does not match a process that logged additional error
/// lines before it exited. Entries that earlier releases proposed match only a single line, so they do match such a process.
[[nodiscard]] std::string whole_text(const run::Finding& finding, const std::string& words);
/// Returns the finding's log line, or Clio's own description of the finding if there is no such line.
[[nodiscard]] std::string logged_line(const run::Finding& finding);

/// True if the symptom matches the entry's `as`, `stack` and `log` fields. For a hang, `log` may match any line of the files in `logs`.
[[nodiscard]] bool looks_like(const KnownFailure& entry, const Symptom& symptom, const std::filesystem::path& logs = {});

/// Returns the finding that a replay must produce to count as the same failure. A violation must have the same anomaly.
[[nodiscard]] run::Finding wanted_for(const Symptom& symptom);

/// Returns the names of the case's `known` entries that match `symptom`, which comes from `record`. Entries that require replays are tried
/// only if no other entry matches; in that case at most one name is returned. If `origin` is null, entries that require logs or replays
/// never match.
[[nodiscard]] std::vector<std::string> matches_of(const Symptom& symptom, const run::RunRecord& record, const Case& one,
                                                  const Config& config, const Origin* origin);

}  // namespace clio::gate
