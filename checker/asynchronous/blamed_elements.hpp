#pragma once

#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio::asynchronous {

/// A violation on a set or list, cut down to few elements: projected(view, operations, elements) is not linearizable.
struct BlamedElements {
  std::vector<OpId> operations;  ///< the reads of the core, and all updates of its key
  std::vector<Value> elements;   ///< sorted
};

/// A read of 20,000 elements depends on 20,000 adds, though one or two elements show the violation. This finds them by bisection.
/// If the budget runs out, more elements remain.
[[nodiscard]] BlamedElements blamed_elements(const History& view, std::span<const OpId> core, Budget& budget);

}  // namespace clio::asynchronous
