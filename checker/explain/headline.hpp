#pragma once

#include <string>
#include <vector>

#include "checker/diagnose/contradiction.hpp"
#include "checker/wording/words.hpp"

namespace clio {

/// A short summary of a violation: "P2 read 6 (line 3), 2 ms after n0 had acknowledged the newer 7 (line 2)".
struct Headline {
  std::string text;              ///< one or two sentences, without the final full stop; never empty
  OpId blamed = kNoOp;           ///< one of the reads that the text names
  std::vector<OpId> operations;  ///< the operations that the text is about, including `blamed`; at most kShownOperationsMax
};

/// Summarises `contradiction`: who read what, and what had been written or seen by then. `at` contains the transactions of a core, with one
/// source chosen for each read. The headline states recorded facts, but relies on the chosen sources when it calls a value newer or
/// mentions dependencies. If several reads could be blamed, the headline prefers `suspect`, which may be kNoOp.
[[nodiscard]] Headline headline_of(const Case& at, const Contradiction& contradiction, const Words& words, OpId suspect);

}  // namespace clio
