#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <iostream>
#include <string>
#include <vector>

#include "checker/platform/platform.hpp"
#include "src/apps/cli/program.hpp"

namespace {

/// A broken assertion has said what is wrong and aborts: for whoever reads exit codes that is an internal error like every other.
extern "C" void leave_with_internal_error(int) { _exit(4); }

/// Files that are too large to be read into memory are mapped, and then the system says so when somebody shortens them.
extern "C" void leave_without_the_file(int) {
  constexpr char kWhy[] = "clio: a file of more than 1 GiB was truncated while it was being read; check it again when it is complete\n";
  [[maybe_unused]] const auto written = write(STDERR_FILENO, kWhy, sizeof kWhy - 1);
  _exit(2);
}

}  // namespace

int main(int argc, char** argv) {
  clio::platform::set_program_name(argv[0]);
  std::signal(SIGABRT, leave_with_internal_error);
  std::signal(SIGBUS, leave_without_the_file);
  std::ios::sync_with_stdio(false);
  const std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  clio::Console console{
      .out = std::cout, .err = std::cerr, .out_is_terminal = isatty(STDOUT_FILENO) != 0, .err_is_terminal = isatty(STDERR_FILENO) != 0};
  return clio::run_program(arguments, console);
}
