// Tested by tests/checker/evidence/element_story_test.cpp and tests/checker/evidence/planted_objects_test.cpp.

#include "checker/explain/objects/certain_order.hpp"

#include "checker/history/final_reads.hpp"
#include "checker/objects/small.hpp"
#include "checker/wording/phrases.hpp"

namespace clio {
namespace {

/// The length of the prefix that has the property.
std::size_t leading_with(std::span<const OpId> operations, const auto& property) {
  return static_cast<std::size_t>(std::partition_point(operations.begin(), operations.end(), property) - operations.begin());
}

}  // namespace

CertainOrder::CertainOrder(const History& history, const Model& model) : history_(history), model_(model) {
  if (model.change == Change::settled) final_reads_ = final_reads(history).reads;
}

bool CertainOrder::before(OpId a, OpId b) const {
  if (model_.change == Change::settled) {
    if (is_read(history_, a)) return !is_read(history_, b) && in_real_time_order(history_, a, b);
    return history_.status(a) == Status::ok && std::ranges::binary_search(final_reads_, b);
  }
  if (!certainly_before(history_, model_, a, b)) return false;
  if (model_.change == Change::each_read_alone) return !is_read(history_, a) || !is_read(history_, b);
  if (model_.change != Change::reads_earlier || !is_read(history_, b)) return true;
  return WideSum{history_.call(b)} - settled(history_, a) > history_.header().staleness.value_or(0);
}

Moment CertainOrder::begin(OpId op) const { return {lane(op), history_.timed() ? history_.call(op) : 0, by_time() ? 0 : index(op)}; }

Moment CertainOrder::end(OpId op) const {
  if (history_.status(op) != Status::ok) return {lane(op), kNever, history_.size()};
  return by_time() && history_.timed() ? Moment{.time = settled(history_, op)} : begin(op);
}

void Timeline::sort() {
  const auto sort_by = [&](std::vector<OpId>& operations, Moment (CertainOrder::*moment)(OpId) const) {
    std::ranges::sort(operations, [&](OpId a, OpId b) {
      const Moment left = (order_->*moment)(a), right = (order_->*moment)(b);
      return left != right ? left < right : a < b;
    });
  };
  by_end_ = by_begin_;
  sort_by(by_begin_, &CertainOrder::begin);
  sort_by(by_end_, &CertainOrder::end);
  sort_by(failed_, &CertainOrder::begin);
}

std::span<const OpId> Timeline::part_in(std::span<const OpId> all, std::size_t lane) const {
  if (order_->by_time()) return all;
  const std::span<const OpId> rest = all.subspan(leading_with(all, [&](OpId op) { return order_->lane(op) < lane; }));
  return rest.first(leading_with(rest, [&](OpId op) { return order_->lane(op) == lane; }));
}

std::span<const OpId> Timeline::before(const Moment& moment) const {
  const std::span<const OpId> lane = part_in(by_end_, moment.lane);
  return lane.first(leading_with(lane, [&](OpId other) { return order_->end(other) < moment; }));
}

std::span<const OpId> Timeline::before(OpId op) const {
  const std::span<const OpId> lane = in_lane_of(op);
  return lane.first(leading_with(lane, [&](OpId other) { return order_->before(other, op); }));
}

std::span<const OpId> Timeline::after(OpId op) const {
  const std::span<const OpId> lane = by_begin_in_lane_of(op);
  return lane.subspan(leading_with(lane, [&](OpId other) { return !order_->before(op, other); }));
}

}  // namespace clio
