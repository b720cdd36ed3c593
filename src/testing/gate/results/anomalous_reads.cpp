// Tested by tests/testing/gate/anomalous_reads_test.cpp.

#include "src/testing/gate/results/anomalous_reads.hpp"

#include <algorithm>
#include <optional>

#include "checker/engines/stage.hpp"
#include "checker/history/parts.hpp"
#include "checker/history/user_object.hpp"
#include "checker/listing/anomalous_reads.hpp"
#include "checker/listing/windows.hpp"

namespace clio::gate {
namespace {

// The total size of the checks for one model.
constexpr std::uint64_t kCountedOperationsMin = 100'000;
constexpr std::uint64_t kCountedOperationsPerOperation = 20;

/// Returns nothing if the anomalous reads are not defined, or if the object's script fails in an order that no model has tried.
std::optional<AnomalyList> listed_reads(const BaseRelations& relations, const Verdict& verdict, const CheckOptions& options) try {
  const std::uint64_t operations_max = kCountedOperationsMin + kCountedOperationsPerOperation * relations.history().size();
  AnomalyList list = list_anomalies(relations, verdict, options, operations_max);
  return list.is_of_reads() ? std::optional(std::move(list)) : std::nullopt;
} catch (const UserObjectError&) {
  return std::nullopt;
}

}  // namespace

std::uint64_t AnomalousReads::under(const std::string& model) const {
  if (exact.contains(model)) return exact.at(model);
  return at_least.contains(model) ? at_least.at(model) : 0;
}

AnomalousReads count_anomalous_reads(const History& history, std::span<const Verdict> verdicts, CheckOptions options) {
  options.limits.search_steps = short_turn(history.size());
  AnomalousReads counts;
  counts.reads = static_cast<std::uint64_t>(
      std::ranges::count_if(all_operations(history), [&](OpId op) { return listing::is_answered_read(history, op); }));
  std::optional<BaseRelations> relations;
  for (const Verdict& verdict : verdicts) {
    if (verdict.answer == Answer::satisfied) continue;
    if (!relations) relations.emplace(history);
    const std::optional<AnomalyList> list = verdict.answer == Answer::violated ? listed_reads(*relations, verdict, options) : std::nullopt;
    const bool is_exact = list && list->extent == AnomalyList::Extent::exact;
    (is_exact ? counts.exact : counts.at_least)[std::string(verdict.model->id)] = list ? list->operations.size() : 0;
  }
  return counts;
}

}  // namespace clio::gate
