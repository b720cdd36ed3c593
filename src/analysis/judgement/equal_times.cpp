// Tested by tests/analysis/report/equal_times_test.cpp.
#include "src/analysis/judgement/equal_times.hpp"

#include <algorithm>
#include <string>

#include "checker/history/bare_part.hpp"
#include "src/analysis/judgement/leniency.hpp"

namespace clio {
namespace {

/// Whether the operations satisfy the model once a and b have changed places.
bool holds_if_swapped(const History& history, const Model& model, std::span<const OpId> operations, OpId a, OpId b) {
  constexpr std::uint64_t kStepsMax = 100'000;
  std::size_t place = 0;
  const SubHistory part = retold(history, operations, bare_header(history), [&](Operation& row, HistoryBuilder& builder) {
    const OpId own = operations[place++], op = own == a ? b : own == b ? a : own;
    const ProcessId process = row.process;
    row = history.at(op);
    row.process = process;
    row.key = builder.key(history.key_name(row.key));
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
  });
  return check(part.history, model, {.limits = {.search_steps = kStepsMax}, .explain = false}).answer == Answer::satisfied;
}

}  // namespace

std::optional<Warning> warning_on_equal_times(const History& history, const Verdict& verdict) {
  constexpr std::size_t kOperationsMax = 24;
  if (!verdict.counterexample || verdict.counterexample->operations.size() > kOperationsMax) return std::nullopt;
  if (history.transactional() || history.has_scans() || !has_a_clock(history)) return std::nullopt;
  std::vector<OpId> operations = verdict.counterexample->operations;
  std::ranges::sort(operations);
  for (const OpId a : operations) {
    for (const OpId b : operations) {
      const bool are_tied = a < b && history.process(a) == history.process(b) && history.call(a) == history.call(b) &&
                            history.response(a) == history.response(b) && history.line(a) != history.line(b);
      if (!are_tied || !holds_if_swapped(history, *verdict.model, operations, a, b)) continue;
      const std::string what = "the violation shown depends on the order of lines " + std::to_string(history.line(a)) + " and " +
                               std::to_string(history.line(b));
      return Warning{
          "equal-times",
          what + ", which have the same process and the same times. If the file was sorted after recording, check the unsorted file. " +
              "If the file is a table with one row per operation, add --columns ties=concurrent to treat the two as concurrent",
          what + ", which have equal times"};
    }
  }
  return std::nullopt;
}

}  // namespace clio
