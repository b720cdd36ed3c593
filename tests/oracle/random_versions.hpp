#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "tests/oracle/plan.hpp"

namespace clio::oracle {

/// Builds the history that `plan` describes, and declares that its versions order the writes (Header::version_order).
[[nodiscard]] History declared(const Plan& plan);

/// Calls `expect` with random register histories whose versions are complete, partial or wrong. Every third history has transactions.
void for_random_plans(std::uint64_t count, const std::function<void(const Plan&)>& expect);

/// Returns the models that apply to the history, except `regular`, `bounded-staleness` and `eventual`.
[[nodiscard]] std::vector<const Model*> models_for(const History& history);

}  // namespace clio::oracle
