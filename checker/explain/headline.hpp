#pragma once

#include <string>
#include <vector>

#include "checker/explain/contradiction.hpp"
#include "checker/explain/words.hpp"

namespace clio {

/// What went wrong, as one says it to a colleague: "P2 read 6 (line 3), 2 ms after n0 had acknowledged the newer 7 (line 2)".
struct Headline {
  std::string text;              ///< one or two sentences that name operations, without the last full stop; never empty
  OpId blamed = kNoOp;           ///< one of the reads that the text names
  std::vector<OpId> operations;  ///< the at most kShownOperationsMax that the text is about, with `blamed`
};

/// The text tells what the history shows: who read what, and what had been written or seen by then. Only "newer" and "by way of" rely on
/// the sources that the case gives to the reads. Where there is a choice, `suspect` is named and blamed; it may be kNoOp.
[[nodiscard]] Headline headline_of(const Case& at, const Contradiction& contradiction, const Words& words, OpId suspect);

}  // namespace clio
