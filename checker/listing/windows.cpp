// Removing a read never causes a violation. Removing a plain write does so only for a read that may have returned it. For other objects,
// and under `eventual` or a version order, any update of a key may matter to its reads.
//
// Tested by tests/oracle/anomalous_reads_test.cpp.

#include "checker/listing/windows.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/engines/causal/sources.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::listing {
namespace {

Windows::Closure closure_for(const BaseRelations& relations, const Model& model) {
  const History& history = relations.history();
  // Whether a repeated value created a version depends on the updates of other keys (assumptions/no_op_updates.hpp).
  if (history.header().version_order) return relations.all_distinct() ? Windows::Closure::keys : Windows::Closure::everything;
  const bool has_sources = history.object() == Object::register_ && !history.transactional() && model.change != Change::settled;
  return has_sources ? Windows::Closure::sources : Windows::Closure::keys;
}

std::vector<OpId> participants_by_response(const BaseRelations& relations) {
  const History& history = relations.history();
  std::vector<std::pair<Time, OpId>> moments;
  moments.reserve(relations.participant_count());
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (!relations.participates(op)) continue;
    moments.emplace_back(!history.timed() ? 0 : relations.optional(op) ? history.call(op) : history.response(op), op);
  }
  std::ranges::stable_sort(moments);  // fast on nearly sorted input
  std::vector<OpId> operations;
  operations.reserve(moments.size());
  for (const auto& [time, op] : moments) operations.push_back(op);
  return operations;
}

}  // namespace

bool is_answered_read(const History& history, OpId op) { return history.status(op) == Status::ok && is_read(history, op); }

Windows::Windows(const BaseRelations& relations, const Model& model)
    : relations_(relations),
      model_(model),
      closure_(closure_for(relations, model)),
      ranked_(participants_by_response(relations)),
      rank_(relations.history().size()),
      on_key_(relations.history().key_count()) {
  for (std::uint32_t rank = 0; rank < ranked_.size(); ++rank) {
    rank_[index(ranked_[rank])] = rank;
    on_key_[index(relations.history().key(ranked_[rank]))].push_back(ranked_[rank]);
  }
}

std::vector<std::span<const OpId>> Windows::lanes(Lanes lanes) const {
  if (lanes == Lanes::one_for_all_keys) return {ranked_};
  return {on_key_.begin(), on_key_.end()};
}

std::vector<OpId> Windows::closed(std::vector<OpId> operations) const {
  const History& history = relations_.history();
  if (closure_ == Closure::sources) return causal::closed_under_candidates(causal::Candidates(relations_, model_), std::move(operations));
  const auto add_updates = [&](std::span<const OpId> among) {
    std::ranges::copy_if(among, std::back_inserter(operations), [&](OpId op) { return !is_read(history, op); });
  };
  if (closure_ == Closure::everything) {
    add_updates(ranked_);
  } else {
    std::vector<KeyId> keys;
    keys.reserve(operations.size());
    for (const OpId op : operations) keys.push_back(history.key(op));
    sort_and_unique(keys);
    for (const KeyId key : keys) add_updates(relations_.on_key(key));
  }
  sort_and_unique(operations);
  return operations;
}

}  // namespace clio::listing
