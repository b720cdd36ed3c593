#pragma once

#include <string>

#include "checker/explain/contradiction.hpp"
#include "checker/explain/words.hpp"

namespace clio {

/// What went wrong, as one says it to a colleague: "P2 read 6 (line 3), 2 ms after n0 had acknowledged the newer 7 (line 2)".
///
/// One or two sentences that name operations, without the last full stop. Never empty. They tell what the history shows: who read what,
/// and what had been acknowledged or seen by then. Only "newer" and "by way of" rely on the sources that the case gives to the reads.
[[nodiscard]] std::string headline_of(const Case& at, const Contradiction& contradiction, const Words& words);

}  // namespace clio
