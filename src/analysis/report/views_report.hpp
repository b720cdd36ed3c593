#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <vector>

#include "checker/views/process_views.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/text.hpp"

namespace clio {

/// The views of each satisfied model that has some, in the order of the verdicts. `limits` apply to each model.
[[nodiscard]] std::vector<ProcessViews> views_of(const Judgement& judgement, const Limits& limits);

/// Says what the orders of these views mean.
[[nodiscard]] std::string views_heading(const ProcessViews& views);

/// Adds the views to the verdict of their model, as docs/schema/check.schema.json describes it.
void add_views(nlohmann::ordered_json& verdict, const History& history, const ProcessViews& views);

/// As judgement_json(), with these views in their verdicts.
[[nodiscard]] std::string judgement_json(const Judgement& judgement, const JsonOptions& options, std::span<const ProcessViews> views);

/// The views for people; long ones are cut. Of a classification, a model is only named if the views of a stronger one are shown.
/// Precondition: judgement.judged().
[[nodiscard]] std::string views_text(const Judgement& judgement, const Limits& limits, const TextOptions& options);

}  // namespace clio
