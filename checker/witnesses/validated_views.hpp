#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"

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

[[nodiscard]] bool has_ok_operation(const History& history);

/// Sets `views.unchecked` if a limit stops the validator. Invalid views are a bug in Clio, and cause an assertion failure.
void validate_views(const History& history, ProcessViews& views, const Limits& limits);

inline constexpr const char* kOnlyForRegisters = "only possible for registers without transactions";

/// Double-checks a satisfied verdict of a model in which each process has its own order. It builds the views from `sources`, the write that
/// each read saw, and validates the views. Returns why the check was skipped, or an empty string if it ran. An invalid view is a bug in
/// Clio, and causes an assertion failure.
[[nodiscard]] std::string validate_by_views(const BaseRelations& relations, const Model& model, std::span<const OpId> sources,
                                            const Limits& limits, std::size_t steps_max);

}  // namespace clio
