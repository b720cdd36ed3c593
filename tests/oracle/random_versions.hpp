#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "tests/oracle/plan.hpp"

namespace clio::oracle {

/// Builds the history that `plan` describes, and sets its Header::version_order.
[[nodiscard]] History declared(const Plan& plan);

/// Calls `expect` with random register histories whose versions are complete, partial or wrong. Every third history has transactions.
void for_random_plans(std::uint64_t count, const std::function<void(const Plan&)>& expect);

/// Returns all models that can check the history as it is, without transforming it.
[[nodiscard]] std::vector<const Model*> models_for(const History& history);

}  // namespace clio::oracle
