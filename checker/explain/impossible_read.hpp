#pragma once

#include <optional>

#include "checker/diagnose/core.hpp"
#include "checker/explain/story.hpp"
#include "checker/wording/words.hpp"

namespace clio {

/// Explains a core with a read that is wrong in every order (Accesses::inconsistencies). Returns nullopt if the core has no such read.
[[nodiscard]] std::optional<Story> story_of_impossible_read(const Core& core, const Words& words);

}  // namespace clio
