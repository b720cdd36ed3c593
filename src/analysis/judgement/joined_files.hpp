#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "src/analysis/judgement/file_places.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// What the user says about the files to be joined. Where something is `unsaid` and the files leave it open, they are refused.
struct JoinOptions {
  /// Whether a process name that is in several files is one client, or another one in each file.
  enum class Processes : std::uint8_t { unsaid, shared, per_file } processes = Processes::unsaid;
  /// Whether the times of all files are of one clock and unit, or are to be left out.
  enum class Times : std::uint8_t { unsaid, shared, none } times = Times::unsaid;
};

/// Reads the files, joins their operations into one history and judges that. Operations are numbered through the files in the order given,
/// and proofs end with the file and line of each. `places`, if given, receives those of all operations. The judgement has an error if the
/// files cannot be joined without a guess.
[[nodiscard]] Judgement judge_joined(const std::vector<std::string>& paths, const Format* format, const ReadOptions& reading,
                                     const JoinOptions& options, const Question& question, FilePlaces* places = nullptr);

}  // namespace clio
