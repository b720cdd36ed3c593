#pragma once

#include <functional>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

using LoadedOrErrors = Result<Loaded, std::vector<InputError>>;

/// Calls `read`. If that meets words that Clio does not understand, it also reads and judges the input with their other meanings. Where
/// verdicts differ, the result is a question if there is evidence for the other meaning, and otherwise has a note.
/// Cost: nothing without such words; otherwise at most 40 further readings and checks, and usually two or three.
[[nodiscard]] LoadedOrErrors read_and_weigh(const ReadOptions& options, const std::function<LoadedOrErrors(const ReadOptions&)>& read);

}  // namespace clio
