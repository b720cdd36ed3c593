#pragma once

#include "checker/explain/first_wrong.hpp"
#include "checker/explain/story.hpp"

namespace clio {

/// Returns the generic story, which works for every object and model. It names the first wrong result, and the results that would have been
/// valid. If `first` did not locate that result exactly, the story names the last result of the shortest prefix that is known to be
/// invalid. If the budget has run out, neither `decide` nor the user-defined object is called. Set `all_updates` to false if the prefixes
/// omit some updates; the story then does not claim that its list of valid results is complete.
[[nodiscard]] Story story_of_first_wrong(const AnswerPrefixes& prefixes, const FirstWrong& first, bool all_updates, const Decide& decide,
                                         Budget& budget);

}  // namespace clio
