#pragma once

#include <optional>
#include <span>
#include <string>

#include "checker/explain/story.hpp"
#include "checker/explain/words.hpp"
#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// True for the objects that story_of_elements() tells of: sets, lists and texts.
[[nodiscard]] inline bool has_elements(Object object) { return object == Object::set || object == Object::list || object == Object::text; }

/// Names the element that a read among the violating `operations` shows too often, misses, or shows out of place, in one sentence. Returns
/// nothing if no single element is to blame, or if that depends on how a text is cut into pieces.
///
/// `history` is the whole history as it was recorded, without transactions: its other reads tell a lost update from a stale read. The model
/// may be an asynchronous one. Cost: near-linear in the size of the history. Throws LimitReached once `budget` is spent.
[[nodiscard]] std::optional<Story> story_of_elements(const History& history, const Model& model, std::span<const OpId> operations,
                                                     Budget& budget);

/// A remark on the last read that showed an update which the read `missing` lacks.
[[nodiscard]] std::string remark_on_last_sight(const History& history, const Words& words, OpId seen, OpId missing);

/// "1, 2, 3 and 17 more".
[[nodiscard]] std::string some_of(std::span<const Value> values);

}  // namespace clio
