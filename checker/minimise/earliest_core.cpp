// Tested by tests/checker/evidence/likeliest_story_test.cpp.

#include "checker/minimise/earliest_core.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

#include "checker/history/bare_part.hpp"
#include "checker/minimise/first_wrong.hpp"
#include "checker/minimise/removal.hpp"
#include "checker/minimise/shrink.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

/// The participants that were called up to a time, and that time: `end`, or an earlier one if they would be too many.
std::pair<std::vector<OpId>, Time> called_until(const History& history, Time end) {
  constexpr std::size_t kOperationsMax = 100'000;
  std::vector<OpId> operations;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (takes_part(history, id_at<OpId>(i)) && history.call(id_at<OpId>(i)) <= end) operations.push_back(id_at<OpId>(i));
  }
  if (operations.size() > kOperationsMax) {
    std::vector<Time> calls(operations.size());
    std::ranges::transform(operations, calls.begin(), [&](OpId op) { return history.call(op); });
    std::nth_element(calls.begin(), calls.begin() + kOperationsMax, calls.end());
    end = calls[kOperationsMax];
    std::erase_if(operations, [&](OpId op) { return history.call(op) > end; });
  }
  return {std::move(operations), end};
}

}  // namespace

std::vector<OpId> earliest_core(const History& history, std::vector<OpId> core, const Decide& decide, const Limits& limits) {
  Time last_answer = std::numeric_limits<Time>::min();
  for (const OpId op : core) {
    if (has_answer(history, op)) last_answer = std::max(last_answer, settled(history, op));
  }
  const std::pair<std::vector<OpId>, Time> until = called_until(history, last_answer);
  const AnswerPrefixes prefixes(history, kLinearizable, until.first);
  const std::vector<OpId>& answers = prefixes.answers();
  const auto earlier = std::ranges::partition_point(answers, [&](OpId op) { return settled(history, op) < until.second; });

  constexpr std::chrono::nanoseconds kTimeMax = std::chrono::seconds(1);
  const std::chrono::nanoseconds time = std::min(kTimeMax, limits.explain_time.value_or(kTimeMax * 4) / 4);
  Budget budget(limits, time);
  SubHistory shortest;
  std::vector<OpId> found;  // in `shortest`
  // First all earlier answers, since mostly they fit. If not, prefixes that double, and then bisection.
  std::size_t fitting = 0, violated = static_cast<std::size_t>(earlier - answers.begin()) + 1;
  for (std::size_t count = violated - 1; count > fitting; count = fitting + std::min(fitting + 64, (violated - fitting) / 2)) {
    SubHistory part = prefixes.prefix(count, bare_header(history));
    Finding finding = decide_within(part.history, kLinearizable, decide, budget);
    if (finding.answer == Answer::unknown) break;
    (finding.answer == Answer::satisfied ? fitting : violated) = count;
    if (finding.answer == Answer::violated) found = std::move(finding.core), shortest = std::move(part);
  }
  if (found.empty()) return core;
  // Its open operations may have later sources, and these may hold a later violation. Shrinking first leaves fewer of them.
  found = shrink(shortest.history, kLinearizable, found, decide, budget).operations;
  for (OpId& op : found) op = shortest.origin[index(op)];
  found = Removal(history, kLinearizable, found).operations();
  Budget own(limits, time);
  return decide(bare_part(history, found).history, kLinearizable, own).answer == Answer::violated ? found : core;
}

}  // namespace clio
