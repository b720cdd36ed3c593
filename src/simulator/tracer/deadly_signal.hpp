#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace clio::tracer {

struct SignalFrame {
  std::string function, place;  ///< the function's name, and a location such as "store.c:12"
  /// True if the source line was found through the debug information's address index (usually .debug_aranges). A stack without any such
  /// frame may belong to an interpreter, so Clio then prefers the stack trace that the script printed.
  bool has_indexed_line = false;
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
