#include "tests/apps/cli/run_clio.hpp"

#include <sstream>

#include "src/apps/cli/program.hpp"

namespace clio::test {

Said run_clio(const std::vector<std::string>& arguments) {
  std::ostringstream text;
  Console console{.out = text, .err = text};
  const int status = run_program(arguments, console);
  return {status, text.str()};
}

}  // namespace clio::test
