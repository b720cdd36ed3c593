#pragma once

#include <optional>

#include "checker/explain/core.hpp"
#include "checker/explain/story.hpp"
#include "checker/explain/words.hpp"

namespace clio {

/// Of a core in which a read is wrong by itself (Accesses::inconsistencies), whatever the order.
[[nodiscard]] std::optional<Story> story_of_impossible_read(const Core& core, const Words& words);

}  // namespace clio
