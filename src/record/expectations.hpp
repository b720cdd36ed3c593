#pragma once

#include "checker/history/history.hpp"
#include "src/record/scenario.hpp"

namespace clio {

/// Puts the scenario's name and expectations into a history's header.
void add_expectations(Header& header, const Scenario& scenario);

}  // namespace clio
