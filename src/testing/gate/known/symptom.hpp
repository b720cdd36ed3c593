#pragma once

#include <string>

#include "src/simulator/run/finding.hpp"

namespace clio::gate {

/// A finding or violation that fails a run unless a `known` entry matches it. Symptoms are used to group runs by bug, to match `known`
/// entries, and to write reports.
struct Symptom {
  run::Finding finding;
  /// The kind of failure, as a `known` entry names it in `as`: "exit", for example. Empty for a violation with no identified anomaly.
  std::string kind;
  std::string identity;  ///< the title of the bug in reports; equal for all symptoms of one bug
};

}  // namespace clio::gate
