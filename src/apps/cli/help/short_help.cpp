// Selects what -h shows. Tested by tests/apps/cli/help_test.cpp.
#include "src/apps/cli/help/short_help.hpp"

#include <map>
#include <vector>

namespace clio {

std::span<const std::string_view> common_commands() {
  static constexpr std::string_view kCommands[] = {"check", "try", "gate", "replay", "debug", "recipe", "models"};
  return kCommands;
}

std::span<const std::string_view> usual_options(std::string_view command) {
  static const std::map<std::string_view, std::vector<std::string_view>> kOptions{
      {"check", {"--model", "--json", "--proof", "--report", "--timeout", "--format", "--initial", "--object", "--columns"}},
      {"watch", {"--model", "--object", "--keep-going", "--idle", "--checkpoint", "--json", "--memory"}},
      {"lint", {"--format", "--initial", "--object", "--columns"}},
      {"stats", {"--json", "--report", "--trace", "--format", "--settled-after"}},
      {"draw", {"--output", "--as", "--what", "--model", "--key", "--from", "--to"}},
      {"convert", {"--format", "--to", "--lossy", "--columns"}},
      {"try", {"--server", "--nodes", "--compose", "--api", "--write", "--read", "--keeps", "--faults", "--seeds", "--save"}},
      {"recipe run", {"--with", "--only", "--seeds", "--out", "--jobs"}},
      {"record", {"--server", "--client", "--out", "--nodes", "--faults", "--seed", "--system", "--protocol"}},
      {"gate", {"--base", "--out", "--json", "--verbose", "--seeds", "--from", "--only", "--shrink", "--shard", "--jobs"}},
      {"maelstrom test", {"--bin", "--node-count", "--workload", "--time-limit", "--rate", "--nemesis", "--seed", "--test-count"}},
      {"node", {"--self", "--peers", "--port", "--disk", "--trace", "--protocol", "--nodes", "--mutant"}},
      {"explore", {"--protocol", "--nodes", "--model", "--out", "--mutant", "--operations", "--crashes"}},
      {"verify", {"--format", "--initial", "--object", "--columns"}},
      {"litmus", {"--timeout", "--jobs", "--format"}},
      {"elle-cli", {"--model", "--consistency-models", "--anomalies", "--format", "--verbose", "--directory", "--timeout"}}};
  const auto found = kOptions.find(command);
  if (found == kOptions.end()) return {};
  return found->second;
}

}  // namespace clio
