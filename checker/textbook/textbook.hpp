#pragma once

#include <span>
#include <string>

#include "checker/check_options.hpp"

namespace clio::textbook {

// Conflict and view serializability, the two models that database textbooks apply to a schedule (docs/semantics.md, "Schedules").

[[nodiscard]] inline bool is_schedule(const History& history) { return history.header().typed.as == Typed::As::schedule; }
[[nodiscard]] inline bool is_schedule_model(const Model& model) { return model == kConflictSerializable || model == kViewSerializable; }

/// Returns the reason why the two models do not apply to the history, or an empty string if they apply.
[[nodiscard]] std::string not_applicable(const History& history);

/// Decides the model. The witness of a satisfied verdict is a serial order of the committed transactions. Precondition:
/// is_schedule_model(model).
[[nodiscard]] Verdict decide(const History& history, const Model& model, const CheckOptions& options, const Recheck& check);

// The parts of decide(). `steps` must be the result of committed_steps().
[[nodiscard]] Verdict decide_by_conflicts(const History& history, std::span<const OpId> steps);
[[nodiscard]] Verdict decide_by_views(const History& history, std::span<const OpId> steps, const CheckOptions& options,
                                      const Recheck& check);

}  // namespace clio::textbook
