#pragma once

#include <iosfwd>

namespace clio {

/// The unfiltered streams behind a command's words: for the content of files, and for the program's own control of a terminal.
struct RawConsole {
  std::ostream& out;
  std::ostream& err;
  bool coloured = false;  ///< whether words may hold colours
};

/// Where a command's words go, and whether somebody watches.
struct Console {
  std::ostream& out;
  std::ostream& err;
  bool out_is_terminal = false;
  bool err_is_terminal = false;
  RawConsole* raw = nullptr;  ///< run_program() sets it, and lets `out` and `err` pass only what can be printed
};

}  // namespace clio
