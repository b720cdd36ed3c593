#pragma once

#include <string>

#include "checker/history/history.hpp"

namespace clio {

/// The operations of a history as the page's columns: a JSON object with one string or array a column, and the names that they refer to (`names`).
/// Texts beyond what an operation may cost are cut, which `names.cut` says. Cost: linear.
///
///     kind, outcome        one letter each; outcomes are ok (o), answered no (n), failed (f) and unknown (u)
///     value                an integer, or -1 minus its index in `names.values`
///     call, line, id       the difference from the previous operation
///     span                 the duration; null if never answered
///     source               how many operations earlier the write is; null for the initial value, true for several, 0 for none
///     transactions, final  lengths of transactions; positions of final reads
[[nodiscard]] std::string operation_columns(const History& history);

}  // namespace clio
