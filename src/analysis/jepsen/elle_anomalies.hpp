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

/// A callback that checks the history under test against one model, and produces a counterexample if the model is violated.
using JudgeElleModel = std::function<Judgement(const ElleModel&)>;

/// True if Clio must search for G-single (a cycle with exactly one anti-dependency) to check this model. This is needed for the models that
/// forbid G-single but have no exact equivalent in Clio, such as PL-2+.
[[nodiscard]] bool forbids_g_single(const ElleModel& model);

/// Uses `judge` to search the history for G-single, and returns the judgement with the counterexample if it finds one. Such a
/// counterexample violates every model that forbids G-single.
[[nodiscard]] std::optional<Judgement> find_g_single(const JudgeElleModel& judge);

/// Returns Elle's names for the anomalies that violate the models in `asked`. A counterexample shows only one anomaly, so this function
/// also checks the weaker isolation levels to find more severe ones. It reuses the counterexamples in `known` instead of checking again.
[[nodiscard]] std::set<std::string> elle_anomaly_types(std::span<const ElleModel> asked, const Judgement& known,
                                                       const JudgeElleModel& judge);

}  // namespace clio
