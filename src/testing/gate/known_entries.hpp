#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/run.hpp"

// Reads and writes the entries in a subject's `known` list (docs/known.md).
namespace clio::gate {

/// Returns the value, such as "exit", that the field `as` of an entry must contain to match findings of this grade. Returns an empty string
/// for a violation, because `as` then contains the name of the anomaly.
[[nodiscard]] std::string kind_in_entries(Grade grade);

/// Reads the `known` field of a subject. Throws WrongMember.
[[nodiscard]] std::vector<KnownFailure> read_known(Members& subject, const Case& one);

/// Returns the distinct names of the entries. Several entries may share a name.
[[nodiscard]] std::set<std::string> names_of_known(const Expectation& expect);

/// Convert entries to and from the JSON form used in results. A null `json` means no entries. entries_in() throws WrongMember.
[[nodiscard]] nlohmann::ordered_json entries_json(const std::vector<KnownFailure>& entries);
[[nodiscard]] std::vector<KnownFailure> entries_in(const nlohmann::ordered_json* json, const std::string& where);
/// Returns the entry as one line of JSON that can be pasted into the gate's configuration.
[[nodiscard]] std::string entry_text(const KnownFailure& entry);

}  // namespace clio::gate
