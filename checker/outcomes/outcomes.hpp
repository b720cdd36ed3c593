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

/// A forbidden combination of results for some of the open reads: the model is violated whatever the other reads return. The pattern is
/// minimal, unless the time limit was reached.
struct ForbiddenPattern {
  ReadAnswers answers;
  const Model* model = nullptr;
};

/// One model's verdict on each outcome.
struct ModelOutcomes {
  const Model* model = nullptr;
  std::vector<Answer> answers;  ///< by outcome; satisfied means allowed
  /// Why each forbidden outcome is forbidden, as an index into OutcomeTable::patterns. That pattern matches the outcome, and is forbidden
  /// by this model or a weaker one.
  std::vector<std::uint32_t> reasons;
  std::string why_unknown;  ///< empty if every outcome is decided
};

struct OutcomeTable {
  std::vector<ModelOutcomes> columns;      ///< in the order of the requested models
  std::vector<ForbiddenPattern> patterns;  ///< each forbids at least one outcome; patterns with fewer reads come first
};

/// Decides every outcome under every model, as check() would. Outcomes that are not decided within `time` are unknown.
/// Fails if a model does not apply; the error says which model and why.
/// Precondition: `space` has at most kOpenReadsMax reads and kOutcomesMax outcomes. Cost: at worst one decision for each outcome and model.
[[nodiscard]] Result<OutcomeTable, std::string> decide_outcomes(const OutcomeSpace& space, std::span<const Model* const> models,
                                                                std::optional<std::chrono::nanoseconds> time = std::nullopt);

/// Explains why the pattern is forbidden. The counterexample's operation ids refer to space.completed(pattern.answers).
[[nodiscard]] std::optional<Counterexample> explain_pattern(const OutcomeSpace& space, const ForbiddenPattern& pattern);

}  // namespace clio
