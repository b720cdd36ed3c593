// A checker's counterexample need not be the first violation, and making it small can take longer than a run. Judging beginnings of the
// history is quick and does not depend on any time limit.
//
// Tested by tests/maelstrom/shrink_test.cpp.

#include "src/maelstrom/failure_place.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <string_view>

#include "src/record/stop_on_signal.hpp"

namespace clio::maelstrom {
namespace {

struct CompletionLine {
  std::size_t operation = 0;  ///< its place among the invocations
  std::size_t end = 0;        ///< of the line, in the history
  Micros at = 0;
  std::string_view error;  ///< empty if it succeeded
};

std::vector<CompletionLine> completion_lines(std::string_view history) {
  std::vector<CompletionLine> completions;
  std::map<std::string_view, std::size_t> pending;
  std::size_t invocations = 0;
  for (std::size_t end = 0; end < history.size();) {
    const std::string_view line = history.substr(end, history.find('\n', end) - end);
    end += line.size() + 1;
    const auto word_after = [&](std::string_view name) {
      const std::size_t found = line.find(name);
      const std::string_view rest = found == std::string_view::npos ? "" : line.substr(found + name.size());
      return rest.substr(0, rest.find_first_of(" ,}"));
    };
    const std::string_view type = word_after(":type "), process = word_after(":process "), time = word_after(":time ");
    if (type == ":invoke") {
      pending[process] = invocations++;
    } else if (const auto invoked = pending.find(process); invoked != pending.end()) {
      std::int64_t nanoseconds = 0;
      std::from_chars(time.data(), time.data() + time.size(), nanoseconds);
      completions.push_back({invoked->second, end, nanoseconds / 1000, type == ":ok" ? "" : word_after(", :error ")});
    }
  }
  return completions;
}

}  // namespace

const Finding* same_failure(const std::vector<Finding>& findings, const Finding& wanted) {
  const auto same = std::find_if(findings.begin(), findings.end(), [&](const Finding& finding) {
    return finding.part == wanted.part && finding.kind == wanted.kind && finding.validity == wanted.validity;
  });
  return same == findings.end() ? nullptr : &*same;
}

Finding earliest_like(const Test& test, const Run& run, const Finding& finding) {
  // The other workloads are judged by their final phase, or by a few operations that the finding names.
  const bool by_model =
      test.workload == Workload::lin_kv || test.workload == Workload::txn_list_append || test.workload == Workload::txn_rw_register;
  if (!by_model || finding.part != "workload") return finding;
  const std::vector<CompletionLine> completions = completion_lines(run.history);
  Finding earliest = finding;
  for (std::size_t low = 0, high = completions.size(); low < high && !StopOnSignal::asked();) {
    const std::size_t middle = (low + high) / 2;
    const Analysis analysis = analyze(test, {.history = run.history.substr(0, completions[middle].end)}, Depth::findings);
    const Finding* const same = same_failure(analysis.findings, finding);
    if (same == nullptr) {
      low = middle + 1;
      continue;
    }
    high = middle;
    earliest = *same;
    earliest.at = completions[middle].at;
    constexpr std::size_t kLeadingOperationsMax = 8;
    if (earliest.operations.empty() || earliest.operations.size() > kLeadingOperationsMax)
      earliest.operations = {completions[middle].operation};
  }
  return earliest;
}

std::optional<Unserved> Unserved::of(const Run& run) {
  std::optional<CompletionLine> first;
  const auto rank = [](const CompletionLine& line) { return std::pair(line.error != ":net-timeout", line.operation); };
  for (const CompletionLine& line : completion_lines(run.history)) {
    if (!line.error.empty() && line.operation < run.scenario.operations.size() && (!first || rank(line) < rank(*first))) first = line;
  }
  if (!first) return std::nullopt;
  return Unserved{run.scenario.operations[first->operation], std::string(first->error)};
}

std::optional<std::size_t> Unserved::place_in(const Run& run) const {
  const std::vector<Planned>& invoked = run.scenario.operations;
  for (const CompletionLine& line : completion_lines(run.history)) {
    if (line.error == error && line.operation < invoked.size() && invoked[line.operation] == operation) return line.operation;
  }
  return std::nullopt;
}

}  // namespace clio::maelstrom
