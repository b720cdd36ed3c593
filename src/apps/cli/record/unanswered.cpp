// Tested by tests/adapters/systems/record_at_test.cpp.
#include "src/apps/cli/record/unanswered.hpp"

#include <algorithm>
#include <utility>

#include "base/text/utf8.hpp"
#include "checker/history/updates.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/search/coverage_warnings.hpp"

namespace clio {
namespace {

constexpr std::size_t kReasonsShownMax = 3;
constexpr std::size_t kReasonLengthMax = 300;

}  // namespace

std::vector<std::string> unanswered_warning(const ClientRunResult& run, const History& history,
                                            const std::function<std::string(std::string)>& without_secrets) {
  const std::size_t unanswered = run.failed + run.unknown;
  const bool is_most = run::is_mostly_unanswered({run.ok + unanswered, run.ok}, !run.rounds.empty());
  if (!is_most && only_failed_updates(history).value_or(0) == 0) return {};
  std::string headline = is_most ? "most operations did not succeed (" : "no write succeeded (";
  headline += "of " + counted(run.ok + unanswered, "operation") + ", " + std::to_string(run.failed) + " failed and " +
              std::to_string(run.unknown) + " had an unknown outcome), so this run tests very little";
  if (run.coverage.slowest_us >= run::kMillisecond)
    headline +=
        ". Disk syncs could take up to " + milliseconds_text(run.coverage.slowest_us) + "; to shorten them, reduce 'slow_sync' in --faults";
  if (!run.faults.empty()) headline += ". If faults are the cause, try fewer or shorter faults";
  std::vector<std::string> lines{headline};

  std::vector<std::pair<std::string, std::size_t>> reasons(run.reasons.begin(), run.reasons.end());
  std::ranges::stable_sort(reasons, [](const auto& a, const auto& b) { return a.second > b.second; });
  reasons.resize(std::min(reasons.size(), kReasonsShownMax));
  std::size_t others = unanswered;
  for (const auto& [reason, count] : reasons) {
    lines.push_back(counted(count, "time") + ": " + printable(shortened(without_secrets(reason), kReasonLengthMax)));
    others -= std::min(others, count);
  }
  if (others > 0) lines.push_back(counted(others, "time") + " for other reasons");
  return lines;
}

}  // namespace clio
