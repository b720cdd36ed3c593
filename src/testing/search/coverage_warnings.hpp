#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "src/simulator/run/coverage.hpp"

namespace clio::run {

/// If the runs were unable to reveal a violation of the model, returns a warning that explains why and what to change. Returns `nullopt` if
/// they did test the model, or if there is no coverage data.
[[nodiscard]] std::optional<Warning> why_untested(const Coverage& coverage, const Model& model);

/// Returns a warning that counts the unparsable lines from the Antithesis SDK and quotes one of them. Empty if all lines were parsed.
[[nodiscard]] std::string unreadable_assertions(const Coverage& coverage);

/// Returns a warning for each way in which the runs tested less than their configuration suggests. `keeps` lists the models that the runs
/// must satisfy.
[[nodiscard]] std::vector<Warning> coverage_warnings(const Coverage& coverage, std::span<const Model* const> keeps = {});

/// True if so few operations succeeded that the user should be warned. The threshold is lower for runs with rounds, because rounds often
/// make clients send requests while no node can respond.
[[nodiscard]] bool is_mostly_unanswered(const Coverage::Share& operations, bool had_rounds);

/// True if this coverage warning or remark means that Clio could not make a check, or inject a fault, that the user has asked for. A case
/// then has no verdict, because a broken store would have passed too.
[[nodiscard]] bool prevents_pass(const Warning& warning, const Coverage& coverage, std::span<const Model* const> keeps);

}  // namespace clio::run
