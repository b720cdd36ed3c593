#pragma once

#include <string>
#include <vector>

#include "checker/explain/contradiction.hpp"
#include "checker/explain/words.hpp"

namespace clio {

/// A short summary of a violation: "P2 read 6 (line 3), 2 ms after n0 had acknowledged the newer 7 (line 2)".
struct Headline {
  std::string text;              ///< one or two sentences, without the final full stop; never empty
  OpId blamed = kNoOp;           ///< one of the reads that the text names
  std::vector<OpId> operations;  ///< the operations that the text is about, including `blamed`; at most kShownOperationsMax
};

/// Returns a headline that states facts from the history: who read what, and what had been written or seen by then. The phrases "newer" and
/// "by way of" are the exception: they depend on which write each read is assumed to have observed in `at`. If several reads could be
/// blamed, the headline prefers `suspect`, which may be kNoOp.
[[nodiscard]] Headline headline_of(const Case& at, const Contradiction& contradiction, const Words& words, OpId suspect);

}  // namespace clio
