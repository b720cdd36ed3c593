// A read of a replica may have seen any subset of the updates, and a script does not say which. A search tries them all. This guess takes
// an update if it brings the object's answer closer to the recorded one, which finds the subset for sets, counters and maps of these.
//
// Replicas only move forward, so a read usually continues the order of an earlier one. A few such orders are kept open.
// Tested by tests/checker/asynchronous/large_histories_test.cpp.

#include "checker/asynchronous/greedy_orders.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <memory>
#include <utility>

#include "checker/budget/limit_reached.hpp"
#include "checker/history/user_object.hpp"
#include "checker/objects/small.hpp"

namespace clio::asynchronous {
namespace {

/// How far two answers are apart: numbers by their difference, arrays by the elements that only one has, objects member by member.
/// What is missing counts as 0 or as empty.
double distance_between(const Value& a, const Value& b) {
  if (a == b) return 0;
  if (b.is_null()) return distance_between(b, a);
  if (b.as_int() != nullptr && (a.as_int() != nullptr || a.is_null())) {
    return std::abs(static_cast<double>(*b.as_int()) - (a.is_null() ? 0 : static_cast<double>(*a.as_int())));
  }
  if (a.is_object() || b.is_object()) {
    double sum = 0;
    a.each_member([&](const std::string& name, const Value& value) {
      sum += distance_between(value, b.member(name) != nullptr ? *b.member(name) : Value());
    });
    b.each_member([&](const std::string& name, const Value& value) { sum += a.member(name) == nullptr ? distance_between({}, value) : 0; });
    return sum;
  }
  if (b.as_array() == nullptr) return 1;
  Value::Array one = a.as_array() != nullptr ? *a.as_array() : Value::Array(), other = *b.as_array(), differing;
  std::ranges::stable_sort(one);
  std::ranges::stable_sort(other);
  std::ranges::set_symmetric_difference(one, other, std::back_inserter(differing));
  return static_cast<double>(differing.size());
}

class GreedyOrders {
 public:
  GreedyOrders(const History& view, Budget& budget) : view_(view), budget_(budget), server_(view.header().user->serve()) {}

  std::vector<std::vector<OpId>> of(std::span<const OpId> updates, std::vector<OpId> reads) {
    constexpr std::size_t kMissesMax = 8;
    Order start{.states = UserStates(view_, view_.key(reads.front()))};
    for (const OpId update : updates) {
      stop_if_spent_now(&budget_);
      if (view_.status(update) == Status::ok && !start.states.apply(update)) return {};
      (view_.status(update) == Status::ok ? start.operations : start.untaken).push_back(update);
    }
    std::ranges::stable_sort(reads, [&](OpId a, OpId b) { return settled(view_, a) < settled(view_, b); });
    std::vector<Order> orders;
    for (std::size_t i = 0, misses = 0; i < reads.size() && misses < kMissesMax + i / 4; ++i) {
      misses += continues(orders, reads[i]) || begins(orders, start, reads[i]) ? 0 : 1;
    }
    std::vector<std::vector<OpId>> result;
    result.reserve(orders.size());
    for (Order& order : orders) result.push_back(std::move(order.operations));
    return result;
  }

 private:
  struct Order {
    UserStates states;
    std::vector<OpId> operations = {}, untaken = {};
  };

  /// Tries the recent orders whose answers are nearest.
  bool continues(std::vector<Order>& orders, OpId read) {
    constexpr std::size_t kOpenMax = 16, kTriedMax = 6;
    const Value wanted = view_.value_at(view_.value(read));
    std::vector<std::pair<double, std::size_t>> nearest;
    for (std::size_t k = orders.size() - std::min(orders.size(), kOpenMax); k < orders.size(); ++k) {
      nearest.emplace_back(distance_between(answer(orders[k].states, read), wanted), k);
    }
    std::ranges::sort(nearest);
    nearest.resize(std::min(nearest.size(), kTriedMax));
    return std::ranges::any_of(nearest, [&](const auto& near) { return extend(orders[near.second], read, wanted); });
  }

  /// Begins a new order. A sum may only come out right if the updates are tried from another one on.
  bool begins(std::vector<Order>& orders, Order order, OpId read) {
    constexpr std::size_t kAttempts = 4;
    for (std::size_t attempt = 0; attempt < std::min(kAttempts, order.untaken.size() + 1); ++attempt) {
      if (attempt > 0) std::ranges::rotate(order.untaken, order.untaken.begin() + 1);
      if (!extend(order, read, view_.value_at(view_.value(read)))) continue;
      orders.push_back(std::move(order));
      return true;
    }
    return false;
  }

  /// What the object would answer; the first if it has a choice.
  Value answer(const UserStates& states, OpId read) {
    stop_if_spent_now(&budget_);
    Value number;
    UserObject::Call call = call_of(view_, read, number);
    call.answer = nullptr;
    std::vector<Value> answers = server_->answers(states.states().front(), call);
    return answers.empty() ? Value() : std::move(answers.front());
  }

  /// Appends the read and the updates that it needs. False, and nothing changes, if they are not found.
  bool extend(Order& order, OpId read, const Value& wanted) {
    Order next{.states = order.states};
    Value now = answer(next.states, read);
    double left = view_.success(read) ? distance_between(now, wanted) : 0;
    for (const OpId update : order.untaken) {
      next.untaken.push_back(update);
      if (left == 0 || in_real_time_order(view_, read, update)) continue;
      UserStates after = next.states;
      if (!after.apply(update)) continue;
      Value then = answer(after, read);
      const double rest = distance_between(then, wanted);
      if (rest >= left || (rest > 0 && distance_between(now, then) + rest > left)) continue;  // no closer, or beyond it
      now = std::move(then), left = rest;
      next.states = std::move(after);
      next.operations.push_back(update);
      next.untaken.pop_back();
    }
    if (!next.states.apply(read)) return false;
    next.operations.insert(next.operations.begin(), order.operations.begin(), order.operations.end());
    next.operations.push_back(read);
    order = std::move(next);
    return true;
  }

  const History& view_;
  Budget& budget_;
  std::unique_ptr<UserObject::Server> server_;
};

}  // namespace

std::vector<std::vector<OpId>> greedy_orders(const History& view, std::span<const OpId> updates, std::span<const OpId> reads,
                                             Budget& budget) {
  return GreedyOrders(view, budget).of(updates, {reads.begin(), reads.end()});
}

}  // namespace clio::asynchronous
