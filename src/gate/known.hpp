#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/gate/run.hpp"
#include "src/json/members.hpp"

// Failures that a subject is known to have (docs/known.md).
namespace clio::gate {

/// The member `known` of a subject. Throws WrongMember.
[[nodiscard]] std::vector<KnownFailure> read_known(Members& subject, const Case& one);

/// The names of the entries, each once. Several entries may have one.
[[nodiscard]] std::set<std::string> names_of_known(const Expectation& expect);

/// Takes the findings and violations that a known failure matches out of a run whose models are decided, and notes the names in
/// `run.known`. Returns a sentence about the first; empty if there is none.
std::string set_known_aside(Run& run, const run::RunRecord& record, const Case& one, const Config& config, const Origin* origin);

/// The narrowest entries that match the run's violation, if that shows as `anomaly`, and then its own findings. They match the same
/// findings of other runs too.
[[nodiscard]] std::vector<KnownFailure> entries_for(const Run& run, std::optional<Anomaly> anomaly, const Case& one, const Config& config);

/// Entries as results keep them, and back; null stands for none. Throws WrongMember.
[[nodiscard]] nlohmann::ordered_json entries_json(const std::vector<KnownFailure>& entries);
[[nodiscard]] std::vector<KnownFailure> entries_in(const nlohmann::ordered_json* json, const std::string& where);
/// As users paste it.
[[nodiscard]] std::string entry_text(const KnownFailure& entry);

}  // namespace clio::gate
