#pragma once

#include "checker/history/final_reads.hpp"
#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// True if the row is judged over transactions in this history. On sets and lists, causal-convergent and the session guarantees always
/// are: a plain operation is a transaction of its own.
[[nodiscard]] inline bool judged_over_transactions(const Model& model, const History& history) {
  return judged_over_transactions(model, history.transactional() || history.object() == Object::set || history.object() == Object::list);
}

[[nodiscard]] inline bool is_session_guarantee(const Model& model) {
  return model.unit == Unit::either && model.extends == Base::session_order;
}

/// True if the row lets each replica of a list show its own choice of the appends (docs/semantics.md, "Lists without transactions").
[[nodiscard]] inline bool judged_as_plain_lists(const Model& model, const History& history) {
  return model.unit == Unit::either && history.object() == Object::list && !history.transactional();
}

/// implies(), but for this history: rows over transactions also ask of plain lists that each read begins the longest one.
/// With Header::version_order, a session guarantee needs one order of the writes of all keys that follows the versions.
[[nodiscard]] inline bool implies_on(const History& history, const Model& stronger, const Model& weaker, bool gaps) {
  if (history.header().version_order && is_session_guarantee(weaker) && stronger.unit == Unit::operation)
    return implies(stronger, kSequential, gaps) || (stronger == kRegular && weaker == kReadYourWrites && gaps);
  return implies(stronger, weaker, gaps) && !(judged_as_plain_lists(stronger, history) && weaker.unit == Unit::transaction);
}

/// True if the row's order extends session order. Linearizable does so within each key.
[[nodiscard]] inline bool keeps_sessions(const Model& model, const History& history) {
  return model.extends == Base::real_time ? !history.header().only_real_time : model.extends != Base::reads_from;
}

/// The same for two operations of one process.
[[nodiscard]] inline bool keeps_sessions(const Model& model, const History& history, OpId a, OpId b) {
  return model.extends == Base::real_time ? keeps_its_place(history, a) && keeps_its_place(history, b) : keeps_sessions(model, history);
}

/// True for the two session guarantees that are defined for counters.
[[nodiscard]] inline bool is_counter_guarantee(const Model& model) { return model == kReadYourWrites || model == kMonotonicReads; }

/// True if the row is judged by bounds on the reads of a counter (docs/semantics.md, "Session guarantees of counters").
[[nodiscard]] inline bool judged_by_bounds(const Model& model, const History& history) {
  return history.object() == Object::counter && !history.transactional() && is_counter_guarantee(model);
}

}  // namespace clio
