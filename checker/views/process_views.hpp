#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The maximum work for building *views* (the order in which each process saw the operations), measured as the number of orders times the
/// number of operations. Each order costs one pass over the history.
inline constexpr std::size_t kViewStepsMax = 50'000'000;

/// Evidence that a model holds: the order in which each process saw the operations.
struct ProcessViews {
  const Model* model = nullptr;
  ViewWitness witness = {};
  std::string missing = {};    ///< why the views could not be built; empty on success
  std::string unchecked = {};  ///< why the views were not validated; empty if they were
};

/// True for causal, weak-causal, causal-convergent, pram and the session guarantees.
[[nodiscard]] bool has_views(const Model& model);

/// Returns the views that prove a satisfied verdict, checked by the validator. `others` are verdicts on the same history, whose witnesses
/// may make a new search unnecessary. Views exist only for registers without transactions. Precondition: has_views(*verdict.model).
/// Cost: O(n) for each process, plus a second check of the model if a read has several possible sources.
[[nodiscard]] ProcessViews process_views(const BaseRelations& relations, const Verdict& verdict, std::span<const Verdict> others = {},
                                         const Limits& limits = {}, std::size_t steps_max = kViewStepsMax);

inline constexpr const char* kOnlyForRegisters = "only possible for registers without transactions";

/// Validates a satisfied finding for a model that has no single global order. It builds views from the finding's `sources` and checks them.
/// Returns the reason if validation was skipped, and otherwise an empty string. If the validation fails, that is an internal error.
[[nodiscard]] std::string validate_by_views(const BaseRelations& relations, const Model& model, std::span<const OpId> sources,
                                            const Limits& limits, std::size_t steps_max);

}  // namespace clio
