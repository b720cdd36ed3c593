#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "checker/causes/replica_events.hpp"
#include "src/analysis/judgement/trace_line.hpp"

namespace clio {

/// Extracts the evidence for causes from a trace (docs/formats/trace.md). Returns null unless the trace is well formed, says which node
/// applied which write, and belongs to `history`: each operation has the same times in both, and each read has the same result.
[[nodiscard]] std::shared_ptr<const ReplicaEvents> replica_events_in(std::string_view trace, const History& history);
[[nodiscard]] std::shared_ptr<const ReplicaEvents> replica_events_in(std::span<const TraceLine> trace, const History& history);

/// The same for a file. Also returns null if `path` is empty or unreadable.
[[nodiscard]] std::shared_ptr<const ReplicaEvents> replica_events_in_file(const std::string& path, const History& history);

}  // namespace clio
