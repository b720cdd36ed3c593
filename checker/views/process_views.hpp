#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Limits the work of building *views*, which are the orders in which the processes saw the operations. For a history of n operations, Clio
/// tries at most kViewStepsMax / n orders.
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

/// Returns the views that prove a satisfied verdict, checked by the validator. `others` are other verdicts on the same history; their
/// witnesses are reused if possible, to avoid a new search. Views exist only for registers without transactions. Precondition:
/// has_views(*verdict.model).
/// Cost: O(n) for each process, plus a second check of the model if a read has several possible sources.
[[nodiscard]] ProcessViews process_views(const BaseRelations& relations, const Verdict& verdict, std::span<const Verdict> others = {},
                                         const Limits& limits = {}, std::size_t steps_max = kViewStepsMax);

inline constexpr const char* kOnlyForRegisters = "only possible for registers without transactions";

/// Double-checks a satisfied verdict of a model in which each process has its own order. It builds the views from `sources`, the write that
/// each read saw, and validates the views. Returns why the check was skipped, or an empty string if it ran. An invalid view is a bug in
/// Clio, and causes an assertion failure.
[[nodiscard]] std::string validate_by_views(const BaseRelations& relations, const Model& model, std::span<const OpId> sources,
                                            const Limits& limits, std::size_t steps_max);

}  // namespace clio
