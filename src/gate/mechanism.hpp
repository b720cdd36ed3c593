#pragma once

#include <string>
#include <vector>

#include "src/gate/run.hpp"
#include "src/json/members.hpp"

// A canary may say by which mechanism it must be caught: as which anomaly, and by which kinds of fault.
namespace clio::gate {

/// Adds `caught_as` and `caught_by` to what the case expects. Throws WrongMember.
void read_mechanism(Members& subject, Case& one);

/// "as lost write, by power failure".
[[nodiscard]] std::string mechanism_text(const Expectation& expect);

/// Sets `run.has_mechanism` as far as the history tells. A run that fails as another anomaly gets that as its finding.
void match_anomaly(Run& run, const Case& one, const Config& config);

/// Shrinks a run that has the mechanism so far, and takes that back unless the smallest run needs every kind of fault in `caught_by`.
void match_faults(Run& run, const run::RunRecord& record, const Case& one, const run::ShrinkOptions& options);

}  // namespace clio::gate
