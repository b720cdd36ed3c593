// Tested by tests/evidence/element_story_test.cpp.

#include "checker/explain/certain_order.hpp"

#include <algorithm>
#include <tuple>

#include "checker/explain/phrases.hpp"
#include "checker/explain/small.hpp"
#include "checker/history/final_reads.hpp"

namespace clio {

CertainOrder::CertainOrder(const History& history, const Model& model) : history_(history), model_(model) {
  if (model.change == Change::settled) final_reads_ = final_reads(history).reads;
}

bool CertainOrder::before(OpId a, OpId b) const {
  if (model_.change == Change::settled) {
    if (is_read(history_, a)) return !is_read(history_, b) && in_real_time_order(history_, a, b);
    return history_.status(a) == Status::ok && std::binary_search(final_reads_.begin(), final_reads_.end(), b);
  }
  if (!certainly_before(history_, model_, a, b)) return false;
  if (model_.change == Change::each_read_alone) return !is_read(history_, a) || !is_read(history_, b);
  if (model_.change != Change::reads_earlier || !is_read(history_, b)) return true;
  return WideSum{history_.call(b)} - settled(history_, a) > history_.header().staleness.value_or(0);
}

void CertainOrder::add(OpId update, Updates& updates) const {
  (history_.status(update) == Status::fail ? updates.failed : updates.possible).push_back(update);
  if (history_.status(update) == Status::ok) updates.acknowledged.push_back(update);
}

void CertainOrder::sort(Updates& updates) const {
  const auto by_call = [&](OpId a, OpId b) { return chain(a) != chain(b) ? chain(a) < chain(b) : earlier_in_program(history_, a, b); };
  std::sort(updates.possible.begin(), updates.possible.end(), by_call);
  std::sort(updates.failed.begin(), updates.failed.end(), by_call);
  sort_by_return(updates.acknowledged);
}

void CertainOrder::sort_by_return(std::vector<OpId>& operations) const {
  const auto rank = [&](OpId op) {
    return std::tuple(chain(op), !history_.timed() ? 0 : by_time() ? history_.response(op) : history_.call(op), op);
  };
  std::sort(operations.begin(), operations.end(), [&](OpId a, OpId b) { return rank(a) < rank(b); });
}

std::span<const OpId> CertainOrder::chain_of(std::span<const OpId> sorted, OpId op) const {
  const auto [begin, end] = std::equal_range(sorted.begin(), sorted.end(), op, [&](OpId a, OpId b) { return chain(a) < chain(b); });
  return sorted.subspan(static_cast<std::size_t>(begin - sorted.begin()), static_cast<std::size_t>(end - begin));
}

std::span<const OpId> CertainOrder::preceding(std::span<const OpId> by_return, OpId op) const {
  const std::span<const OpId> own = chain_of(by_return, op);
  const auto end = std::partition_point(own.begin(), own.end(), [&](OpId other) { return before(other, op); });
  return own.first(static_cast<std::size_t>(end - own.begin()));
}

std::size_t CertainOrder::possible_before(const Updates& updates, OpId op) const {
  const std::span<const OpId> own = chain_of(updates.possible, op);
  const auto later = std::partition_point(own.begin(), own.end(), [&](OpId other) { return !before(op, other); });
  return updates.possible.size() - static_cast<std::size_t>(own.end() - later);
}

}  // namespace clio
