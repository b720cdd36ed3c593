#pragma once

#include <functional>
#include <vector>

#include "adapters/format.hpp"

namespace clio {

using LoadedOrErrors = Result<Loaded, std::vector<InputError>>;

/// Reads a history with `read`, and tests whether unrecognised values in the input, such as unknown status codes, affect the verdicts. To
/// do so, it rereads and checks the input with each other possible meaning of those values. If the verdicts differ and the file gives
/// evidence for the other meaning, returns an error. If the verdicts differ but there is no such evidence, adds a note to the history.
/// Cost: usually two or three extra reads and checks, at most 40, and none if all values are recognised.
[[nodiscard]] LoadedOrErrors read_and_weigh(const ReadOptions& options, const std::function<LoadedOrErrors(const ReadOptions&)>& read);

}  // namespace clio
