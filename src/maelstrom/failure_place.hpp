#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "src/maelstrom/analysis.hpp"

/// Where a run goes wrong, for shrinking. Precondition of all: the histories were written by Workers.
namespace clio::maelstrom {

/// The finding with the same part, kind and validity, or null.
[[nodiscard]] const Finding* same_failure(const std::vector<Finding>& findings, const Finding& wanted);

/// For a violation of lin-kv or of transactions, the same finding in the shortest beginning of the history that has it. `at` is the end of
/// that beginning. A counterexample that is too large to lead anywhere is replaced by the operation that completed then. Other findings
/// are returned unchanged. Cost: log(events) times analyze(Depth::findings).
[[nodiscard]] Finding earliest_like(const Test& test, const Run& run, const Finding& finding);

/// An operation of the main phase that refutes total availability.
struct Unserved {
  Planned operation;
  std::string error;  ///< its name, as the history has it

  /// The first that got no answer, or else the first with an error.
  [[nodiscard]] static std::optional<Unserved> of(const Run& run);
  /// Its place among the invocations of another run, if it has the same time and error there.
  [[nodiscard]] std::optional<std::size_t> place_in(const Run& run) const;
};

}  // namespace clio::maelstrom
