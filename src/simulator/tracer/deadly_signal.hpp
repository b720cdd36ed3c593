#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace clio::tracer {

struct SignalFrame {
  std::string function, place;    ///< as in run::Frame
  bool has_indexed_line = false;  ///< libdw has found the line by itself, mostly through .debug_aranges
};

/// A signal such as SIGSEGV or SIGABRT. It is told when it comes, and again with its stack if the process does not survive it.
struct DeadlySignal {
  /// A process dies of one of its last so many signals. A handler may crash in turn.
  static constexpr std::size_t kKeptMax = 4;

  std::uint64_t id = 0;  ///< unique within a program
  int number = 0;
  bool has_killed = false;
  std::vector<SignalFrame> frames = {};  ///< the innermost first
};

}  // namespace clio::tracer
