// Tested by tests/checker/scans/timed_order_test.cpp, and against the reference by agreement_test.cpp.
#include "checker/scans/neighbourhood.hpp"

#include <algorithm>
#include <utility>

#include "checker/support/sort_and_unique.hpp"

namespace clio::scans {
namespace {

/// The first and the last call that belong to the neighbourhood.
std::pair<Time, Time> window_around(const History& history, std::span<const Miss> misses, std::size_t radius) {
  const auto [first, last] =
      std::ranges::minmax_element(misses, [&](const Miss& a, const Miss& b) { return history.call(a.scan) < history.call(b.scan); });
  std::vector<Time> calls(history.columns().call.all().begin(), history.columns().call.all().end());
  const auto call_beside = [&](const Miss& miss, std::ptrdiff_t distance) {
    const std::ptrdiff_t place = std::count_if(calls.begin(), calls.end(), [&](Time call) { return call < history.call(miss.scan); });
    const auto nth = calls.begin() + std::clamp<std::ptrdiff_t>(place + distance, 0, std::ssize(calls) - 1);
    std::nth_element(calls.begin(), nth, calls.end());
    return *nth;
  };
  return {call_beside(*first, -static_cast<std::ptrdiff_t>(radius)), call_beside(*last, static_cast<std::ptrdiff_t>(radius))};
}

}  // namespace

std::vector<OpId> neighbourhood(const History& history, const Ranges& ranges, std::span<const Miss> misses, std::size_t radius) {
  const std::pair<Time, Time> window = window_around(history, misses, radius);
  // A final scan reads all its misses, whose sources are not here.
  const auto is_near = [&](OpId op) {
    return history.call(op) >= window.first && history.call(op) <= window.second &&
           !(history.kind(op) == Kind::scan && history.marked_final(op));
  };
  std::vector<bool> needs_all_updates(history.key_count());
  for (const Miss& miss : misses) needs_all_updates[index(miss.key)] = true;
  std::vector<std::pair<KeyId, ValueId>> read;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) == Kind::cas) needs_all_updates[index(history.key(op))] = true;  // as a source it needs sources of its own
    if (!is_near(op)) continue;
    if (history.kind(op) == Kind::read) read.emplace_back(history.key(op), history.value(op));
    if (history.kind(op) != Kind::scan) continue;
    for (const auto& [rank, value] : ranges.rows(ranges.of(op))) read.emplace_back(ranges.key(rank), value);
  }
  sort_and_unique(read);
  std::vector<OpId> operations;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const bool updates = history.kind(op) != Kind::read && history.kind(op) != Kind::scan;
    if (is_near(op) || (updates && (needs_all_updates[index(history.key(op))] ||
                                    std::ranges::binary_search(read, std::pair(history.key(op), history.value(op))))))
      operations.push_back(op);
  }
  return operations;
}

}  // namespace clio::scans
