#pragma once

#include <string>

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// Why a model cannot be judged for this history (no times, an object it does not know, transactions); empty where it can.
[[nodiscard]] std::string not_applicable(const History& history, const Model& model);

}  // namespace clio
