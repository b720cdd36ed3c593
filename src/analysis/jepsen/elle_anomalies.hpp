#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "src/analysis/jepsen/elle_models.hpp"
#include "src/analysis/judgement/judgement.hpp"

// Elle searches for anomalies and derives the violated models from them. Clio decides models, so it finds anomalies by judging weaker ones.
namespace clio {

/// Judges the history for one model, with a counterexample.
using JudgeElleModel = std::function<Judgement(const ElleModel&)>;

/// True for a model that has no row of its own, and forbids cycles with a single anti-dependency.
[[nodiscard]] bool forbids_g_single(const ElleModel& model);

/// Returns a judgement with a counterexample that violates every model which forbids G-single, if it finds one.
[[nodiscard]] std::optional<Judgement> find_g_single(const JudgeElleModel& judge);

/// Elle's names of the anomalies that violate the `asked` models. Each isolation level that they imply contributes one counterexample, so
/// a mild anomaly never hides one of a weaker level. `known` has verdicts that need not be decided again.
[[nodiscard]] std::set<std::string> elle_anomaly_types(std::span<const ElleModel> asked, const Judgement& known,
                                                       const JudgeElleModel& judge);

}  // namespace clio
