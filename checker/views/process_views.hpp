#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Each order costs a pass over the history. Views are given only while orders times operations stay below this.
inline constexpr std::size_t kViewStepsMax = 50'000'000;

/// Why a model holds, process by process.
struct ProcessViews {
  const Model* model = nullptr;
  ViewWitness witness = {};
  std::string missing = {};    ///< why there are no views; empty if there are
  std::string unchecked = {};  ///< why the validator has not checked them; empty if it has
};

/// True for causal, weak-causal, causal-convergent, pram and the session guarantees.
[[nodiscard]] bool has_views(const Model& model);

/// The views that prove a satisfied verdict, checked by the validator. `others`: the verdicts on the same history, whose witnesses may
/// save a search. Only registers without transactions get views. Precondition: has_views(*verdict.model).
/// Cost: O(n) for each process, and a second decision if a read has several possible sources.
[[nodiscard]] ProcessViews process_views(const BaseRelations& relations, const Verdict& verdict, std::span<const Verdict> others = {},
                                         const Limits& limits = {}, std::size_t steps_max = kViewStepsMax);

inline constexpr const char* kOnlyForRegisters = "only possible for registers without transactions";

/// Validates an engine's finding that a model without one order holds, by views for its `sources`. Returns why that was not done, or
/// nothing. Wrong sources are an internal error.
[[nodiscard]] std::string validate_by_views(const BaseRelations& relations, const Model& model, std::span<const OpId> sources,
                                            const Limits& limits, std::size_t steps_max);

}  // namespace clio
