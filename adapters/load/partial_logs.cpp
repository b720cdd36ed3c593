// Tested by tests/apps/cli/partial_test.cpp.
#include "adapters/load/partial_logs.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "checker/history/parts.hpp"
#include "checker/relations/assumed_writes.hpp"

namespace clio {
namespace {

/// Returns why the versions cannot stand for the values, if so.
std::optional<InputError> why_values_are_needed(const History& log) {
  std::map<std::int64_t, OpId> updates;
  std::size_t versioned = 0;
  for (const OpId op : all_operations(log)) {
    if (log.kind(op) == Kind::read || log.status(op) == Status::fail) continue;
    if (!log.version(op) && log.kind(op) != Kind::erase && log.header().partial == Partial::nothing)
      return InputError{log.line(op), "found a write with neither a value nor a version; add --partial writes"};
    if (log.version(op).value_or(0) == 0) continue;
    updates.emplace(*log.version(op), op);
    ++versioned;
  }
  if (updates.size() != versioned) return std::nullopt;  // each key counts its own versions
  const OpId read = first_operation(log, [&](OpId op) {
    const auto update = updates.find(log.kind(op) == Kind::read ? log.version(op).value_or(0) : 0);
    return update != updates.end() && (log.key(update->second) != log.key(op) || log.kind(update->second) == Kind::erase);
  });
  if (read == kNoOp) return std::nullopt;
  return InputError{log.line(read),
                    "found a read with the version of a delete or of another key's write, which may be its replica's "
                    "position; log the values too"};
}

}  // namespace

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
  const bool lacks_values = find_note(history.header(), kVersionsAsValuesNote) != nullptr;
  if (const auto error = lacks_values ? why_values_are_needed(history) : std::nullopt) return Unexpected(std::vector{*error});
  return history;
}

}  // namespace clio
