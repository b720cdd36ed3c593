#pragma once

#include <optional>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio::scans {

/// The first scan whose answer is wrong whatever the store held, which violates every model: it has a key twice, a row outside its range
/// or predicate, or more rows than its limit. Cost: O(rows log rows).
[[nodiscard]] std::optional<Counterexample> impossible_answer(const History& history);

}  // namespace clio::scans
