#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Returns the faults that the history's annotations describe, each with its start and end, sorted by start time. Two matching steps of
/// Jepsen's nemesis, such as pause and resume, become one fault. Empty if the history has no times.
[[nodiscard]] std::vector<Annotation> lasting_annotations(const History& history);

/// An event that happened near a violation. It did not necessarily cause the violation.
struct NearbyAnnotation {
  Annotation annotation;  ///< the event as lasting_annotations() returns it; its text is not shortened
  std::string phrase;     ///< short and printable: "crash of n0, 12 ms before the read"
};

/// Returns up to three events, such as crashes, that happened during or shortly before the violation. Events on a node that served the
/// violation's operations come first. After that, the events nearest to the blamed operation are preferred. All phrases together fit on two
/// lines. Cost: O(n + a log a) for a annotations.
[[nodiscard]] std::vector<NearbyAnnotation> annotations_near(const History& history, const Counterexample& counterexample);

/// Returns the phrases of annotations_near(), separated by semicolons, or an empty string. Reports print this after "meanwhile: ".
[[nodiscard]] std::string meanwhile_text(const History& history, const Counterexample& counterexample);

}  // namespace clio
