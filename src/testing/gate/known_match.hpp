#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/gate/run.hpp"

// Whether an entry of `known` matches a symptom (docs/known.md). Nothing here changes a run.
namespace clio::gate {

/// "exited with status 1, reason: WORDS" for an exit, and else the words. Released entries have another form, which matches a single line.
/// So an entry in this form does not match an exit that has further error lines.
[[nodiscard]] std::string whole_text(const run::Finding& finding, const std::string& words);
/// The finding's line. Where a log has none, Clio's own words stand in.
[[nodiscard]] std::string logged_line(const run::Finding& finding);

/// Whether the symptom meets the entry's `as`, `stack` and `log`. For a hang, any line in the folder `logs` counts.
[[nodiscard]] bool looks_like(const KnownFailure& entry, const Symptom& symptom, const std::filesystem::path& logs = {});

/// What a replay must show to fail like the symptom. A violation must keep its anomaly.
[[nodiscard]] run::Finding wanted_for(const Symptom& symptom);

/// The names of the case's entries that match a symptom of this record. It makes replays only if no other entry matches, and then returns
/// at most one name. Without `origin`, entries that need logs or replays do not match.
[[nodiscard]] std::vector<std::string> matches_of(const Symptom& symptom, const run::RunRecord& record, const Case& one,
                                                  const Config& config, const Origin* origin);

}  // namespace clio::gate
