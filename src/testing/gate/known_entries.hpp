#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/run.hpp"

// Reads and writes the entries of a subject's `known` (docs/known.md).
namespace clio::gate {

/// What `as` calls the findings of this grade. Empty for violations, which it calls by their anomalies.
[[nodiscard]] std::string kind_in_entries(Grade grade);

/// The member `known` of a subject. Throws WrongMember.
[[nodiscard]] std::vector<KnownFailure> read_known(Members& subject, const Case& one);

/// The names of the entries, each once. Several entries may have one.
[[nodiscard]] std::set<std::string> names_of_known(const Expectation& expect);

/// Entries as results keep them, and back; null stands for none. Throws WrongMember.
[[nodiscard]] nlohmann::ordered_json entries_json(const std::vector<KnownFailure>& entries);
[[nodiscard]] std::vector<KnownFailure> entries_in(const nlohmann::ordered_json* json, const std::string& where);
/// The entry as one line of JSON, for the gate's configuration.
[[nodiscard]] std::string entry_text(const KnownFailure& entry);

}  // namespace clio::gate
