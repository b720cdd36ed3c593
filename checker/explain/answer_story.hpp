#pragma once

#include "checker/explain/first_wrong.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// The story that fits every object and model: which answer is the first wrong one, and what it could have been. If `first` has not found
/// it, the story names the answer up to which no order exists. With a spent budget it asks neither `decide` nor the object.
/// `all_updates`: false if the prefixes lack updates that could make other answers right.
[[nodiscard]] Story story_of_first_wrong(const AnswerPrefixes& prefixes, const FirstWrong& first, bool all_updates, const Decide& decide,
                                         Budget& budget);

}  // namespace clio
