#pragma once

#include "checker/explain/story.hpp"
#include "checker/minimise/first_wrong.hpp"

namespace clio {

/// Returns the generic story, which works for every object and model. It names the first result that no order can explain together with the
/// earlier results (first_wrong.hpp), and lists the results that would have been valid. If find_first_wrong() stopped early, the story
/// instead blames the last result that it had not yet ruled out.
///
/// Set `all_updates` to false if `prefixes` omits some updates; the story then does not claim to list all valid results. If the budget has
/// run out, neither `decide` nor the user-defined object is called.
[[nodiscard]] Story story_of_first_wrong(const AnswerPrefixes& prefixes, const FirstWrong& first, bool all_updates, const Decide& decide,
                                         Budget& budget);

}  // namespace clio
