#pragma once

#include <span>
#include <string>

#include "checker/check.hpp"

namespace clio::textbook {

// The two models by which textbooks on databases judge a schedule (docs/semantics.md, "Schedules").

[[nodiscard]] inline bool is_schedule(const History& history) { return history.header().typed.as == Typed::As::schedule; }
[[nodiscard]] inline bool is_schedule_model(const Model& model) { return model == kConflictSerializable || model == kViewSerializable; }

/// Why the two models cannot be judged for the history; empty if they can.
[[nodiscard]] std::string not_applicable(const History& history);

/// A witness is a serial order of the transactions that commit. Precondition: is_schedule_model(model).
[[nodiscard]] Verdict decide(const History& history, const Model& model, const CheckOptions& options);

// The parts of decide(). `steps` are those of committed_steps().
[[nodiscard]] Verdict decide_by_conflicts(const History& history, std::span<const OpId> steps);
[[nodiscard]] Verdict decide_by_views(const History& history, std::span<const OpId> steps, const CheckOptions& options);

}  // namespace clio::textbook
