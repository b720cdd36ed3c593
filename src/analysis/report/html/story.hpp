#pragma once

#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/report/html/document.hpp"

namespace clio {

/// All that the story of a run marks (docs/story.md): its failures in order, and what leads to the first one. It names events by their
/// lines in the trace. Precondition: `extras` has a trace.
[[nodiscard]] nlohmann::ordered_json story_json(const History& history, const std::vector<TellingViolation>& violations,
                                                const PageExtras& extras);

}  // namespace clio
