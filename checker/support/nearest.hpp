#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace clio {

/// Suggests corrections for a misspelled `word`, in the order of `known`. Prefers the known words with the fewest typing errors. If none is
/// close, returns the known words that `word` abbreviates or extends. Case, hyphens, underscores and spaces are ignored. Returns an empty
/// vector if there is no suggestion, or if there are too many.
[[nodiscard]] std::vector<std::string_view> nearest(std::string_view word, std::span<const std::string_view> known);

/// Returns "did you mean linearizable?" or "did you mean causal or cache?", or an empty string if no word is close.
[[nodiscard]] std::string did_you_mean(std::string_view word, std::span<const std::string_view> known);

}  // namespace clio
