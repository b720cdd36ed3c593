#pragma once

#include "src/store/run/run.hpp"

namespace clio::store {

/// True if replicas serve reads from their own state, so that a client can choose the replica that it reads from.
[[nodiscard]] inline bool reads_are_local(Reads reads) { return reads == Reads::sticky || reads == Reads::any; }

/// Returns how long a correct replica may serve a stale value after the last write, once all faults have healed. Returns 0 unless
/// reads_are_local() is true.
[[nodiscard]] Time settling_time(const RunConfig& config);

/// True if the workload ends with final reads, and the run waits for at least settling_time() before them.
[[nodiscard]] bool has_final_reads(const RunConfig& config);

/// Returns the consistency models that the protocol guarantees for this run. Eventual consistency is omitted if the run has no final reads,
/// because it cannot be checked without them.
[[nodiscard]] Promise promise_of(const RunConfig& config);

}  // namespace clio::store
