#pragma once

#include <string>

#include "src/analysis/judgement/measured_history.hpp"
#include "src/support/text/palette.hpp"

namespace clio {

/// One block for one history: sizes, who did how much, concurrency, latency, which replicas answered, how stale the reads are. Ends with a
/// newline.
[[nodiscard]] std::string statistics_text(const std::string& path, const History& history, const MeasuredHistory& measured, const Palette& palette);

}  // namespace clio
