#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace clio::tracer {

/// A signal such as SIGSEGV or SIGABRT. It is told when it comes, and again with its stack if the process does not survive it.
struct DeadlySignal {
  /// A process dies of one of its last so many signals. A handler may crash in turn.
  static constexpr std::size_t kKeptMax = 4;

  std::uint64_t id = 0;  ///< unique within a program
  int number = 0;
  bool has_killed = false;
  /// The function and the place of each frame, the innermost first. The function is empty if it has no name.
  std::vector<std::pair<std::string, std::string>> frames = {};
};

}  // namespace clio::tracer
