#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "src/simulator/scenario/fault.hpp"

// Converts the operations and faults of a run to their representation in a history.
namespace clio::run {

[[nodiscard]] Kind kind_of(Operation operation);
/// Returns an annotation such as "crash of n0" that spans the duration of the fault.
[[nodiscard]] Annotation annotation_of(const Fault& fault, const Roles& roles = {});
/// Returns a copy of the history with an annotation for each fault.
[[nodiscard]] History with_faults(History history, std::span<const Fault> faults, const Roles& roles = {});

}  // namespace clio::run
