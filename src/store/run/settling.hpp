#pragma once

#include "src/store/run/run.hpp"

namespace clio::store {

/// Whether replicas answer reads from their own state, so that a client can choose which replica it reads.
[[nodiscard]] inline bool reads_are_local(Reads reads) { return reads == Reads::sticky || reads == Reads::any; }

/// How long a correct replica may go on showing an old value after the last write, once all faults have healed. 0 unless reads are local.
[[nodiscard]] Time settling_time(const RunConfig& config);

/// Whether the run ends with reads that wait at least settling_time(). Only such reads are marked final in its history.
[[nodiscard]] bool has_final_reads(const RunConfig& config);

/// What the protocol promises for this run. Without final reads that excludes `eventual`, which could not be judged.
[[nodiscard]] Promise promise_of(const RunConfig& config);

}  // namespace clio::store
