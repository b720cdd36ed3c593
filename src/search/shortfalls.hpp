#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "src/run/coverage.hpp"

namespace clio::run {

/// Why the runs could not have shown a violation of the model, and what to change. Nothing if they could, or if nothing is known of them.
[[nodiscard]] std::optional<Warning> why_untested(const Coverage& coverage, const Model& model);

/// Says that some lines of the Antithesis SDK could not be read, and quotes one. Empty if all could.
[[nodiscard]] std::string unreadable_assertions(const Coverage& coverage);

/// Where the runs tested less than their configuration suggests. `keeps` are the models that they were held to.
[[nodiscard]] std::vector<Warning> shortfalls(const Coverage& coverage, std::span<const Model* const> keeps = {});

/// A few lines on what the runs have exercised: faults, operations, and recovery.
[[nodiscard]] std::vector<std::string> coverage_lines(const Coverage& coverage);

/// Whether so few succeeded that it is worth a warning. In rounds, clients often ask on purpose when nobody can answer.
[[nodiscard]] bool is_mostly_unanswered(const Coverage::Share& operations, bool had_rounds);

/// What a swarm has taken the system for. Empty if it has not looked.
[[nodiscard]] std::string calibration_text(const Coverage& coverage);
/// Quotes the lines of the logs that rounds have followed, so that a wrong match shows. Empty if there are none.
[[nodiscard]] std::string followed_lines(const Coverage& coverage);

/// How long the final reads needed to show everything. Empty if none had to be repeated.
[[nodiscard]] std::string catching_up_text(const Coverage& coverage);
/// For how long the final reads of a run lacked something, and whether waiting longer may help. Empty if they lacked nothing.
[[nodiscard]] std::string still_missing_text(const Lateness& late);

}  // namespace clio::run
