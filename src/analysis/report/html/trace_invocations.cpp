// Operations that share a line of the file come from one invocation. If the history has as many of these as the trace, they are paired in
// order. Otherwise each takes the free invocation that is nearest in time, and of several the one of its worker.
//
// Tested by tests/analysis/report/long_trace_test.cpp.
#include "src/analysis/report/html/trace_invocations.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "src/analysis/judgement/trace_line.hpp"

namespace clio {
namespace {

std::vector<OpId> first_of_each_invocation(const History& history) {
  std::vector<OpId> firsts;
  for (std::size_t i = 0; i < history.transaction_count(); ++i) firsts.push_back(history.first_of(id_at<TxnId>(i)));
  std::ranges::stable_sort(firsts, [&](OpId a, OpId b) { return history.line(a) < history.line(b); });
  const auto same_line = [&](OpId a, OpId b) { return history.line(a) != 0 && history.line(a) == history.line(b); };
  firsts.erase(std::ranges::unique(firsts, same_line).begin(), firsts.end());
  std::ranges::stable_sort(firsts, [&](OpId a, OpId b) { return history.call(a) < history.call(b); });
  return firsts;
}

}  // namespace

std::vector<OpId> operations_of_invocations(const std::vector<TracedInvocation>& invocations, const History& history, Time microsecond) {
  std::vector<OpId> firsts = first_of_each_invocation(history);
  if (firsts.size() == invocations.size()) return firsts;

  std::uint64_t last_worker = 0;
  for (const TracedInvocation& invocation : invocations) last_worker = std::max(last_worker, invocation.worker);
  const std::uint64_t workers = std::max(last_worker, last_worker + 1);
  const Time tolerance = 1000 * microsecond;  // in real time, the history and the trace read the clock one after the other
  std::vector<OpId> operations(invocations.size(), kNoOp);
  for (const OpId op : firsts) {
    const Time call = std::clamp(history.call(op), -TraceLine::kTimeMax, TraceLine::kTimeMax) / microsecond * microsecond;
    const std::int64_t* process = history.process_name(history.process(op)).as_int();
    const auto distance = [&](std::size_t i) {
      const bool own = process != nullptr && static_cast<std::uint64_t>(*process) % workers == invocations[i].worker;
      return std::pair(std::abs(invocations[i].at - call), !own);
    };
    const auto early = [&](const TracedInvocation& invocation) { return invocation.at < call - tolerance; };
    std::optional<std::size_t> best;
    auto i = static_cast<std::size_t>(std::ranges::partition_point(invocations, early) - invocations.begin());
    for (; i < invocations.size() && invocations[i].at <= call + tolerance; ++i) {
      if (operations[i] == kNoOp && (!best || distance(i) < distance(*best))) best = i;
    }
    if (best) operations[*best] = op;
  }
  return operations;
}

}  // namespace clio
