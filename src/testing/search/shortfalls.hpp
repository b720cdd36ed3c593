#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "src/simulator/run/coverage.hpp"

namespace clio::run {

/// Why the runs could not have shown a violation of the model, and what to change. Nothing if they could, or if nothing is known of them.
[[nodiscard]] std::optional<Warning> why_untested(const Coverage& coverage, const Model& model);

/// Says that some lines of the Antithesis SDK could not be read, and quotes one. Empty if all could.
[[nodiscard]] std::string unreadable_assertions(const Coverage& coverage);

/// Where the runs tested less than their configuration suggests. `keeps` are the models that they were held to.
[[nodiscard]] std::vector<Warning> shortfalls(const Coverage& coverage, std::span<const Model* const> keeps = {});

/// Whether so few succeeded that it is worth a warning. In rounds, clients often ask on purpose when nobody can answer.
[[nodiscard]] bool is_mostly_unanswered(const Coverage::Share& operations, bool had_rounds);

}  // namespace clio::run
