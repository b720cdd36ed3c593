// Tested by tests/apps/cli/partial_test.cpp.
#include "adapters/load/partial_logs.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/history/parts.hpp"
#include "checker/relations/assumed_writes.hpp"

namespace clio {

HistoryOrErrors with_declared_gaps(History history, const Format* format, const ReadOptions& options) {
  Partial partial = options.partial.value_or(history.header().partial);
  const bool is_own_format = format != nullptr && (format->id == "csv" || format->id == "json") && !options.is_for_a_gate;
  if (!options.partial && partial == Partial::nothing && is_own_format) partial = Partial::unsaid;
  const std::string obstacle = why_not_partial(history);
  if (partial == Partial::unsaid && !obstacle.empty()) partial = Partial::nothing;

  const bool has_versions = (options.version_order || history.header().version_order) && !history.columns().version.empty();
  const auto is_update = [&](OpId op) { return history.kind(op) != Kind::read; };
  if (partial == Partial::unsaid && has_versions && first_operation(history, is_update) == kNoOp) partial = Partial::writes;  // a probe

  history = with_partial(std::move(history), partial);
  const auto reject = [&](const std::string& why) {
    return Unexpected(std::vector<InputError>{{0, (options.partial ? "--partial" : "\"partial\"") + (" cannot be applied: " + why)}});
  };
  if (is_declared_partial(history.header()) && !obstacle.empty()) return reject(obstacle);
  if (partial == Partial::start && options.wanted_key) return reject("a shard does not see when the log begins; use --partial writes");
  return history;
}

}  // namespace clio
