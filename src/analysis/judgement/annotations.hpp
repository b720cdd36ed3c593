#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Returns the history's annotations (its records of events such as crashes) as faults with a duration, sorted by start time. Matching
/// steps of Jepsen's nemesis (start and stop, kill and start, pause and resume) are merged into one fault. Empty if the history has no
/// times.
[[nodiscard]] std::vector<Annotation> lasting_annotations(const History& history);

/// An event that happened near a violation. It did not necessarily cause the violation.
struct NearbyAnnotation {
  Annotation annotation;  ///< one of lasting_annotations(), with its whole text
  std::string phrase;     ///< short and printable: "crash of n0, 12 ms before the read"
};

/// Returns at most three annotations that were active during or shortly before the operations that explain the violation. Annotations that
/// mention a node that served those operations come first, then those nearest to the blamed operation. Together their phrases fit on two
/// lines.
/// Cost: O(n + a log a) for a annotations.
[[nodiscard]] std::vector<NearbyAnnotation> annotations_near(const History& history, const Counterexample& counterexample);

/// Returns the phrases of annotations_near(), separated by semicolons, or an empty string. Reports print this after "meanwhile: ".
[[nodiscard]] std::string meanwhile_text(const History& history, const Counterexample& counterexample);

}  // namespace clio
