#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <vector>

#include "checker/views/process_views.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/text.hpp"

namespace clio {

/// Returns the per-process orders (*views*) of each satisfied model that has them, in the order of the verdicts. `limits` apply to each
/// model separately.
[[nodiscard]] std::vector<ProcessViews> views_of(const Judgement& judgement, const Limits& limits);

/// Returns a heading that explains what the orders of these views mean.
[[nodiscard]] std::string views_heading(const ProcessViews& views);

/// Adds the views to the verdict of their model, as docs/schema/check.schema.json describes it.
void add_views(nlohmann::ordered_json& verdict, const History& history, const ProcessViews& views);

/// Like judgement_json(), with these views added to their verdicts.
[[nodiscard]] std::string judgement_json(const Judgement& judgement, const JsonOptions& options, std::span<const ProcessViews> views);

/// Formats the views as text, truncating long ones. If the user selected no models, a model that is implied by a stronger model with views
/// is only listed by name. Precondition: judgement.judged().
[[nodiscard]] std::string views_text(const Judgement& judgement, const Limits& limits, const TextOptions& options);

}  // namespace clio
