#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace clio::tracer {

struct SignalFrame {
  std::string function, place;    ///< as in run::Frame
  bool has_indexed_line = false;  ///< true if libdw's standard lookup (usually through .debug_aranges) found the source line
};

/// A potentially fatal signal, such as SIGSEGV or SIGABRT. The signal is reported when it arrives. If it kills the process, it is reported
/// a second time, with a stack trace.
struct DeadlySignal {
  /// The number of recent signals to keep as possible causes of death. One is not enough, because a signal handler may itself crash.
  static constexpr std::size_t kKeptMax = 4;

  std::uint64_t id = 0;  ///< unique within a program
  int number = 0;
  bool has_killed = false;
  std::vector<SignalFrame> frames = {};  ///< the innermost first
};

}  // namespace clio::tracer
