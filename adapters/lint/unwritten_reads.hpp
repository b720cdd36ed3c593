#pragma once

#include <vector>

#include "adapters/lint.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Lint findings about reads that returned a value that was never written. The findings name likely causes: a number that became a string,
/// the wrong key, an undeclared initial value, or data from an earlier run.
struct UnwrittenReads {
  std::vector<LintFinding> findings;  ///< empty if every value read was written or is an initial value
  std::vector<OpId> too_early;        ///< register reads that returned a value before it was written, in ascending order
};
/// Cost: O(n) expected.
[[nodiscard]] UnwrittenReads look_at_unwritten_reads(const BaseRelations& relations);

}  // namespace clio
