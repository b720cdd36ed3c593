// Tested by tests/simulator/servers/server_file_test.cpp and tests/simulator/images/.
#include "src/simulator/runtime/command_output.hpp"

#include "src/simulator/runtime/runtime.hpp"

namespace clio {

Result<CommandOutput, std::string> output_of(const std::string& command) {
  const std::unique_ptr<Runtime> runtime = real_runtime("");
  CommandOutput said;
  std::optional<run::Ending> ending;
  const auto program = runtime->start({.line = command,
                                       .output = [&](std::string_view bytes) { said.output += bytes; },
                                       .errors = [&](std::string_view bytes) { said.errors += bytes; },
                                       .ended = [&](const run::Ending& how) { ending = how; }});
  if (!program) return Unexpected(program.error());
  if (const std::optional<std::string> stopped = runtime->run_until([&] { return ending.has_value(); })) return Unexpected(*stopped);
  if (ending->has_status(0)) return said;
  said.errors.erase(said.errors.find_last_not_of(" \n") + 1);
  return Unexpected(said.errors.empty() ? "it " + ending->text() : said.errors);
}

}  // namespace clio
