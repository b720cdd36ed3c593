#pragma once

#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "src/support/json/members.hpp"
#include "src/testing/gate/run.hpp"

// Reads and writes the entries in a subject's `known` list (docs/known.md).
namespace clio::gate {

/// Returns the name of this grade in an entry's `as` field, such as "exit". Empty for a violation, for which `as` names the anomaly.
[[nodiscard]] std::string kind_in_entries(Grade grade);

/// Reads the `known` field of a subject. Throws WrongMember.
[[nodiscard]] std::vector<KnownFailure> read_known(Members& subject, const Case& one);

/// Returns the distinct names of the entries. Several entries may share a name.
[[nodiscard]] std::set<std::string> names_of_known(const Expectation& expect);

/// Returns the entry as one line of JSON that can be pasted into the gate's configuration.
[[nodiscard]] std::string entry_text(const KnownFailure& entry);

}  // namespace clio::gate
