#pragma once

#include <functional>

#include "checker/engines/engine.hpp"
#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Decides one model; handed in so that explaining depends on no engine.
using Decide = std::function<Finding(const History&, const Model&, Budget&)>;

}  // namespace clio
