#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/story.hpp"
#include "checker/explain/words.hpp"
#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The usual ways in which a counter, set, queue, stack, list, text or mutex is violated, looked for in a violating core of any size. Nothing if
/// it is none of them. Throws LimitReached once `budget` is spent.
[[nodiscard]] std::optional<Story> story_of_object(const History& history, const Model& model, std::span<const OpId> operations, const Words& words, Budget& budget);

}  // namespace clio
