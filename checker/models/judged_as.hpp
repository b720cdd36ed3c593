#pragma once

#include "checker/history/final_reads.hpp"
#include "checker/history/history.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// True if the check of this model on this history orders whole transactions instead of single operations. For causal-convergent and the
/// session guarantees on sets and lists, it is true even if the history has no transactions: each operation then counts as one.
[[nodiscard]] inline bool judged_over_transactions(const Model& model, const History& history) {
  return judged_over_transactions(model, history.transactional() || history.object() == Object::set || history.object() == Object::list);
}

[[nodiscard]] inline bool is_session_guarantee(const Model& model) {
  return model.unit == Unit::either && model.extends == Base::session_order;
}

/// True for causal-convergent and the session guarantees on lists without transactions. Special rules then apply, which let each replica
/// return a different subset of the appends (docs/semantics.md, "Lists without transactions").
[[nodiscard]] inline bool judged_as_plain_lists(const Model& model, const History& history) {
  return model.unit == Unit::either && history.object() == Object::list && !history.transactional();
}

/// Like implies(), but drops the implications that do not hold for this history:
/// - On lists without transactions, causal-convergent and the session guarantees do not imply a transactional model. For example, they
///   allow one read to return [2] and another [1, 2], which the transactional models forbid.
/// - With Header::version_order, a session guarantee requires one order of all writes, across keys, that agrees with the versions. Most
///   non-transactional models do not require such an order, so they do not imply a session guarantee.
[[nodiscard]] inline bool implies_on(const History& history, const Model& stronger, const Model& weaker, bool gaps) {
  if (history.header().version_order && is_session_guarantee(weaker) && stronger.unit == Unit::operation)
    return implies(stronger, kSequential) || (stronger == kRegular && weaker == kReadYourWrites && gaps);
  return implies(stronger, weaker) && !(judged_as_plain_lists(stronger, history) && weaker.unit == Unit::transaction);
}

/// True if the model's order relates operations on different keys.
[[nodiscard]] inline bool orders_across_keys(const Model& model, const History& history) {
  return model.scope == Scope::all_keys || (model == kLinearizable && !history.header().only_real_time);
}

/// True if the model requires its order to respect session order.
[[nodiscard]] inline bool keeps_sessions(const Model& model, const History& history) {
  return model.extends == Base::real_time ? !history.header().only_real_time : model.extends != Base::reads_from;
}

/// True if the model's order keeps `a` and `b`, two operations of one process, in session order.
[[nodiscard]] inline bool keeps_sessions(const Model& model, const History& history, OpId a, OpId b) {
  return model.extends == Base::real_time ? keeps_its_place(history, a) && keeps_its_place(history, b) : keeps_sessions(model, history);
}

/// True for the two session guarantees that are defined for counters.
[[nodiscard]] inline bool is_counter_guarantee(const Model& model) { return model == kReadYourWrites || model == kMonotonicReads; }

/// True if the model is checked by computing bounds on the reads of a counter (docs/semantics.md, "Session guarantees of counters").
[[nodiscard]] inline bool judged_by_bounds(const Model& model, const History& history) {
  return history.object() == Object::counter && !history.transactional() && is_counter_guarantee(model);
}

}  // namespace clio
