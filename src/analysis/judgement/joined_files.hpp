#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "src/analysis/judgement/file_places.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// The user's options for joining files. The value `unsaid` means that the option was not passed. Joining then fails if the right value
/// cannot be determined from the files.
struct JoinOptions {
  /// Whether a process name that appears in several files denotes one client, or a different client in each file.
  enum class Processes : std::uint8_t { unsaid, shared, per_file } processes = Processes::unsaid;
  /// Whether the times in all files share one clock and unit, or must be ignored.
  enum class Times : std::uint8_t { unsaid, shared, none } times = Times::unsaid;
};

/// Reads the files, joins their operations into one history and checks it. Operations are numbered across the files in the given order, and
/// proofs end with the file and line of each operation. If `places` is not null, it receives the file and line of every operation. The
/// judgement contains an error if the files cannot be joined without guessing.
[[nodiscard]] Judgement judge_joined(const std::vector<std::string>& paths, const Format* format, const ReadOptions& reading,
                                     const JoinOptions& options, const Question& question, FilePlaces* places = nullptr);

}  // namespace clio
