#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "tests/oracle/plan.hpp"

namespace clio::oracle {

/// The plan's history, with the version order declared.
[[nodiscard]] History declared(const Plan& plan);

/// Calls `expect` with random histories of registers whose versions are complete, partial or wrong. Every third has transactions.
void for_random_plans(std::uint64_t count, const std::function<void(const Plan&)>& expect);

/// All models that apply to the history without changing it.
[[nodiscard]] std::vector<const Model*> models_for(const History& history);

}  // namespace clio::oracle
