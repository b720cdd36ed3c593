#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <vector>

#include "checker/views/process_views.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/text.hpp"

namespace clio {

/// Returns the *views* of each satisfied model that has them, in the order of the verdicts. A view is the order in which one process sees
/// the operations. `limits` apply to each model separately.
[[nodiscard]] std::vector<ProcessViews> views_of(const Judgement& judgement, const Limits& limits);

/// Returns a heading that explains what the orders of these views mean.
[[nodiscard]] std::string views_heading(const ProcessViews& views);

/// Adds the views to `verdict`, which is the JSON object for their model (docs/schema/check.schema.json).
void add_views(nlohmann::ordered_json& verdict, const History& history, const ProcessViews& views);

/// Like judgement_json(), with these views added to their verdicts.
[[nodiscard]] std::string judgement_json(const Judgement& judgement, const JsonOptions& options, std::span<const ProcessViews> views);

/// Formats the views as text, truncating long ones. Unless the user selected the models, a model's views are skipped if those of a stronger
/// model were already printed. A note lists the skipped models. Precondition: judgement.judged().
[[nodiscard]] std::string views_text(const Judgement& judgement, const Limits& limits, const TextOptions& options);

}  // namespace clio
