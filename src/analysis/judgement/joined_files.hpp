#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "src/analysis/judgement/file_places.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// Options for joining several files into one history. `unsaid` means that the option was not passed. Clio then infers the value from the
/// files, and reports an error if it cannot.
struct JoinOptions {
  /// Whether a process name that appears in several files denotes one client, or a different client in each file.
  enum class Processes : std::uint8_t { unsaid, shared, per_file } processes = Processes::unsaid;
  /// Whether the times in all files share one clock and unit, or must be ignored.
  enum class Times : std::uint8_t { unsaid, shared, none } times = Times::unsaid;
};

/// Reads the files, joins their operations into one history and checks it. The judgement contains an error if the files cannot be joined
/// without guessing. Operations are numbered consecutively across the files, in the order of `paths`, and a proof ends with the files and
/// lines of its operations. If `places` is not null, it receives the file and line of every operation.
[[nodiscard]] Judgement judge_joined(const std::vector<std::string>& paths, const Format* format, const ReadOptions& reading,
                                     const JoinOptions& options, const Question& question, FilePlaces* places = nullptr);

}  // namespace clio
