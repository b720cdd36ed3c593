#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>

#include "src/analysis/judgement/violations.hpp"
#include "src/analysis/report/html/document.hpp"

namespace clio {

/// Converts an explained counterexample to the data of its card.
using StoryOfViolation = std::function<nlohmann::ordered_json(const TellingViolation&)>;

/// The page's data on the anomalous reads. Positions on the plot's axis range from 0 to 1.
///
///     lists[]            one for each entry of `judgement.anomalies`, with `model`, `text`, `count` and `exact`
///     plot               absent for a short history or single anomalies: `columns`, `length`, `fromZero`, and `faults` as [from, to, name]
///
/// With `plot`, each list also has:
///
///     operations         each as the difference from the previous one
///     lanes              [node or process, anomalies]; -1 stands for all others
///     bins               [lane, column, anomalies, index of the first one in `operations`]
///     countedTo          the position at which a limit stopped the list
///     details            by index in `operations`, for a bounded number of them and above all for the first of each bin: `cause`, and
///                        either a `story` or the `counterexample` as differences from the operation
[[nodiscard]] nlohmann::ordered_json anomaly_plots(const Judgement& judgement, const PageExtras& extras, const StoryOfViolation& story_of);

}  // namespace clio
