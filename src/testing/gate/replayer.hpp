#pragma once

#include <cstdint>
#include <filesystem>
#include <iosfwd>
#include <string>

namespace clio::gate {

/// Selects the runs that a replay of `clio maelstrom test` executes. A replay of a gate's run ignores it.
enum class ReplayedRuns : std::uint8_t { usual, only_smallest };

/// Replays the run that is saved in `folder`, and returns the exit status of `clio replay`. `program` is the path of clio. The commands of
/// the replay inherit the standard streams, and `clio maelstrom test` may replace this process. Throws UsageError.
[[nodiscard]] int replay_saved_run(const std::filesystem::path& folder, ReplayedRuns runs, const std::string& program, std::ostream& out,
                                   std::ostream& err);

}  // namespace clio::gate
