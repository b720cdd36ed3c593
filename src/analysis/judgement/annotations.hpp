#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The history's annotations as faults that last, sorted by begin. A step of Jepsen's nemesis and the step that undoes it become one fault:
/// start and stop, kill and start, pause and resume. Empty if the history has no times.
[[nodiscard]] std::vector<Annotation> lasting_annotations(const History& history);

/// Something that happened near a violation. Nothing says that it caused the violation.
struct NearbyAnnotation {
  Annotation annotation;  ///< one of lasting_annotations(), with its whole text
  std::string phrase;     ///< short and printable: "crash of n0, 12 ms before the read"
};

/// At most three annotations that were in force during the operations of the story, or shortly before them. Those that name a replica of
/// the story come first, then the nearest to the blamed operation. Together their phrases fit on two lines.
/// Cost: O(n + a log a) for a annotations.
[[nodiscard]] std::vector<NearbyAnnotation> annotations_near(const History& history, const Counterexample& counterexample);

/// Their phrases, separated by semicolons; reports print this after "meanwhile: ". Empty if there are none.
[[nodiscard]] std::string meanwhile_text(const History& history, const Counterexample& counterexample);

}  // namespace clio
