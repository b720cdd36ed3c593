#pragma once

#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// True if the row is judged over transactions in this history. On sets and lists, causal-convergent and the session guarantees always
/// are: a plain operation is a transaction of its own.
[[nodiscard]] inline bool judged_over_transactions(const Model& model, const History& history) {
  return judged_over_transactions(model, history.transactional() || history.object() == Object::set || history.object() == Object::list);
}

/// True for the two session guarantees that are defined for counters.
[[nodiscard]] inline bool is_counter_guarantee(const Model& model) { return model == kReadYourWrites || model == kMonotonicReads; }

/// True if the row is judged by bounds on the reads of a counter (docs/semantics.md, "Session guarantees of counters").
[[nodiscard]] inline bool judged_by_bounds(const Model& model, const History& history) {
  return history.object() == Object::counter && !history.transactional() && is_counter_guarantee(model);
}

}  // namespace clio
