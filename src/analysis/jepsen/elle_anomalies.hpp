#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "src/analysis/jepsen/elle_models.hpp"
#include "src/analysis/judgement/judgement.hpp"

// Elle searches for anomalies and derives the violated models from them. Clio works the other way round: it decides models, and obtains
// anomalies from the counterexamples of those models and of weaker ones.
namespace clio {

/// Checks the history against one model, and produces a counterexample if the model is violated.
using JudgeElleModel = std::function<Judgement(const ElleModel&)>;

/// True if the model is one that Clio does not implement directly, and it forbids G-single, a cycle with exactly one anti-dependency.
[[nodiscard]] bool forbids_g_single(const ElleModel& model);

/// Searches for a counterexample that violates every model that forbids G-single, and returns its judgement if one is found.
[[nodiscard]] std::optional<Judgement> find_g_single(const JudgeElleModel& judge);

/// Returns Elle's names for the anomalies that violate the models in `asked`. It takes one counterexample from each isolation level that
/// these models imply, so that a mild anomaly cannot hide a more severe one. Verdicts that are already in `known` are reused.
[[nodiscard]] std::set<std::string> elle_anomaly_types(std::span<const ElleModel> asked, const Judgement& known,
                                                       const JudgeElleModel& judge);

}  // namespace clio
