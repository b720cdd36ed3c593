#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/outcomes/outcome_space.hpp"
#include "checker/support/result.hpp"
#include "checker/verdict.hpp"

namespace clio {

inline constexpr std::size_t kOpenReadsMax = 16;
inline constexpr std::size_t kOutcomesMax = 1'000'000;

/// Answers of some reads that a model forbids, whatever the other reads return. Without any one of them it would not, unless time ran out.
struct ForbiddenPattern {
  ReadAnswers answers;
  const Model* model = nullptr;
};

/// What one model says about each outcome.
struct ModelOutcomes {
  const Model* model = nullptr;
  std::vector<Answer> answers;         ///< by outcome; satisfied means allowed
  std::vector<std::uint32_t> reasons;  ///< by outcome, if it is forbidden: a pattern that it matches, of this model or a weaker one
  std::string why_unknown;             ///< empty if every outcome is decided
};

struct OutcomeTable {
  std::vector<ModelOutcomes> columns;      ///< in the order of the models that were asked
  std::vector<ForbiddenPattern> patterns;  ///< each is the reason for some outcome; those with fewer reads come first
};

/// Decides every outcome under every model, as check() would. What is not decided within `time` is unknown.
/// The error says which model does not apply, and why.
/// Precondition: the space is within kOpenReadsMax and kOutcomesMax. Cost: at worst one decision for each outcome and model.
[[nodiscard]] Result<OutcomeTable, std::string> decide_outcomes(const OutcomeSpace& space, std::span<const Model* const> models,
                                                                std::optional<std::chrono::nanoseconds> time = std::nullopt);

/// Says why the pattern is forbidden. Its operations are those of space.completed(pattern.answers).
[[nodiscard]] std::optional<Counterexample> explain_pattern(const OutcomeSpace& space, const ForbiddenPattern& pattern);

}  // namespace clio
