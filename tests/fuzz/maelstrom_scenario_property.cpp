#include "tests/fuzz/maelstrom_scenario_property.hpp"

#include <cstdio>
#include <cstdlib>

#include "src/testing/maelstrom/scenario_file.hpp"

namespace clio::fuzz {

void check_maelstrom_scenario(std::string_view input) {
  const maelstrom::Test test{.bin = "node", .nodes = {"n0", "n1", "n2"}, .concurrency = 6};
  const auto scenario = maelstrom::read_scenario(input, test);
  if (!scenario && !scenario.error().empty()) return;
  if (scenario) {
    const auto again = maelstrom::read_scenario(maelstrom::scenario_text(*scenario, test), test);
    if (again && *again == *scenario) return;
  }
  (void)std::fputs("does not hold: a scenario is refused with a message, or reads back the same\n", stderr);
  std::abort();
}

}  // namespace clio::fuzz
