#include "checker/engines/transactional/theory.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/engines/causal/source_search.hpp"
#include "checker/engines/late_sources.hpp"
#include "checker/support/sort_and_unique.hpp"

namespace clio::transactional {
namespace {

/// The reads whose source comes too late, each with that source. A list has no choice of sources, so its reader has checked it.
std::vector<std::vector<OpId>> late_reads(const Transactions& t, const LateSources& late) {
  std::vector<std::vector<OpId>> conflicts;
  for (Node node = 0; late.possible() && t.history().object() != Object::list && node < t.size(); ++node) {
    for (std::size_t i = 0; i < t.reads(node).size(); ++i) {
      const auto [place, source] = t.reads(node)[i];
      if (source >= kUndecided) continue;
      const OpId read = t.read_op(node, i), write = t.write_op(source, place);
      if (late.is_late(write, read)) conflicts.push_back({std::min(read, write), std::max(read, write)});
    }
  }
  return conflicts;
}

/// Causal, weak-causal and pram, which have theories only for single operations.
Ruling judge_operations(const Transactions& t, const Model& model, Budget& budget, Wanted wanted) {
  causal::Sources sources(t.history().size(), kNoOp);
  std::vector<OpId> operations;
  for (Node node = 0; node < t.size(); ++node) {
    operations.push_back(t.op(node));
    for (const auto& [place, source] : t.reads(node)) sources[index(t.op(node))] = source == kFromInitial ? kInitialValue : source == kUndecided ? kOpen : t.op(source);
  }
  sort_and_unique(operations);
  if (operations.empty()) return {};
  const BaseRelations& relations = t.accesses().relations();
  causal::Ruling ruling = causal::judge_sources(causal::Candidates(relations, model), causal::Events(relations, sources, std::move(operations)), model, budget,
                                                wanted == Wanted::first ? causal::Wanted::first : causal::Wanted::several);
  return {.spent = ruling.spent, .conflicts = std::move(ruling.conflicts)};
}

/// An unknown compare-and-set reads only if it took effect. So a conflict with one also needs the reads that show this.
void add_effects(const Transactions& t, std::vector<std::vector<OpId>>& conflicts) {
  std::map<OpId, OpId> reader_of;  // of each such operation, the reader that is nearest to one that certainly took effect
  for (Node node = 0; node < t.size() && !conflicts.empty(); ++node) {
    for (std::size_t i = 0; i < t.reads(node).size(); ++i) {
      const Node source = t.reads(node)[i].source;
      if (source >= kUndecided || !t.accesses().reads_if_effective(t.op(source))) continue;
      if (t.steps_to_certain(node) < t.steps_to_certain(source)) reader_of.try_emplace(t.op(source), t.read_op(node, i));
    }
  }
  for (std::vector<OpId>& conflict : conflicts) {
    for (std::size_t i = 0; i < conflict.size(); ++i) {
      if (const auto found = reader_of.find(conflict[i]); found != reader_of.end()) conflict.push_back(found->second);
    }
    sort_and_unique(conflict);
  }
}

Ruling by_theory(const Transactions& transactions, const Model& model, Budget& budget, Wanted wanted) {
  if (auto late = late_reads(transactions, LateSources(transactions.accesses().relations(), model)); !late.empty()) {
    return {.conflicts = std::move(late)};
  }
  if (const VersionSpans* const spans = transactions.spans()) {
    if (!spans->overlaps().empty()) return {.conflicts = spans->overlaps()};
    if (model.unit == Unit::operation && model.agreed_by != Agreement::everyone) return judge_operations(transactions, model, budget, wanted);
  }
  switch (model.sees) {
    case Visibility::nothing:
    case Visibility::read_earlier: return judge_read_committed(transactions, model, budget, wanted);
    case Visibility::adjacent: return judge_read_atomic(transactions, model, budget, wanted);
    case Visibility::causal: return judge_causal_past(transactions, model, budget, wanted);
    case Visibility::session:
    case Visibility::read_then_session:
    case Visibility::session_then_read:
    case Visibility::read_then_session_then_read: return judge_session_guarantee(transactions, model, budget, wanted);
    case Visibility::prefix:
    case Visibility::snapshot:
    case Visibility::arbitrated_before: return judge_orders(transactions, model, budget);
  }
  return {};
}

}  // namespace

Ruling judge(const Transactions& transactions, const Model& model, Budget& budget, Wanted wanted) {
  Ruling ruling = by_theory(transactions, model, budget, wanted);
  if (transactions.spans() != nullptr) add_effects(transactions, ruling.conflicts);
  return ruling;
}

}  // namespace clio::transactional
