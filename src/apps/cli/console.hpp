#pragma once

#include <iosfwd>

namespace clio {

/// The output streams without the filter that escapes unprintable characters. Use them for file contents and terminal control sequences.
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
