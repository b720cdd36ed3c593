#pragma once

#include <string>

#include "checker/history/assumed.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Returns why a history cannot be declared partial, or an empty string if it can.
[[nodiscard]] std::string why_not_partial(const History& history);

/// Returns the history that the models judge in place of a partial log (docs/semantics.md, "Partial logs"). It has the writes that its
/// reads need, and lacks the results that missing updates could always explain. Header::assumed says what was done. Operations keep their
/// History::id_in_file(), and assumed writes get higher ones.
///
///     const clio::Verdict verdict = clio::check(clio::with_assumed_writes(log, clio::Partial::writes), clio::kCausal);
///
/// Partial::unsaid is a more cautious form of Partial::writes, for a log that declares nothing.
/// Preconditions: `partial` is not Partial::nothing, and why_not_partial() is empty. Cost: O(n log n).
[[nodiscard]] History with_assumed_writes(const History& log, Partial partial);

/// Returns the first read of a value that no line of the log tried to write to its key, or kNoOp. Precondition: it has registers.
[[nodiscard]] OpId first_unwritten_read(const BaseRelations& relations);

/// The longest time that an operation with a response took. Precondition: the history has times.
[[nodiscard]] Time longest_latency(const History& history);

}  // namespace clio
