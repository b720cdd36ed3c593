#pragma once

#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/report/html/document.hpp"

namespace clio {

/// Returns the data that the HTML report highlights in its story view (docs/story.md): the run's failures in order, and the events that
/// lead to the first failure. Events are identified by their lines in the trace. Precondition: `extras` has a trace.
[[nodiscard]] nlohmann::ordered_json story_json(const History& history, const std::vector<TellingViolation>& violations,
                                                const PageExtras& extras);

}  // namespace clio
