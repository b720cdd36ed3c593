#pragma once

#include <iosfwd>

namespace clio {

/// Output streams that write unprintable characters unchanged, without escaping them. These streams are used for file contents and Clio's
/// own terminal control sequences.
struct RawConsole {
  std::ostream& out;
  std::ostream& err;
  bool coloured = false;  ///< true if Console::out and Console::err let colour codes through
};

/// A command's output streams, and whether each is a terminal.
struct Console {
  std::ostream& out;
  std::ostream& err;
  bool out_is_terminal = false;
  bool err_is_terminal = false;
  RawConsole* raw = nullptr;  ///< set by run_program(), which also makes `out` and `err` escape unprintable characters
};

}  // namespace clio
