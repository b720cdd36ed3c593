#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/story.hpp"
#include "checker/wording/words.hpp"
#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

[[nodiscard]] inline bool has_elements(Object object) { return object == Object::set || object == Object::list || object == Object::text; }

/// The usual ways in which a counter, set, queue, stack, list, text or mutex is violated, looked for in a violating core of any size. Nothing if
/// it is none of them. Throws LimitReached once `budget` is spent.
///
/// `history` is the whole history as it was recorded: its other reads tell a lost update from a stale read. Only lists may have transactions.
/// Where the object has elements, the model may be an asynchronous one. Cost: near-linear in the size of the history.
[[nodiscard]] std::optional<Story> story_of_object(const History& history, const Model& model, std::span<const OpId> operations, const Words& words, Budget& budget);

}  // namespace clio
