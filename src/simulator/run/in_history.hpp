#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "src/simulator/run/fault.hpp"

// What a history calls the operations and faults of a run.
namespace clio::run {

[[nodiscard]] Kind kind_of(Operation operation);
/// "crash of n0", from its beginning to its end.
[[nodiscard]] Annotation annotation_of(const Fault& fault, const Roles& roles = {});
/// The same history with an annotation for each fault.
[[nodiscard]] History with_faults(History history, std::span<const Fault> faults, const Roles& roles = {});

}  // namespace clio::run
