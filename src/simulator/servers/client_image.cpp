// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/servers/client_image.hpp"

#include <filesystem>

#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/simulator/runtime/command_output.hpp"
#include "src/support/text/regex.hpp"

namespace clio {
namespace {

/// Looks at the first word of each command in a shell line. After a `cd`, relative paths mean something else.
bool needs_missing_program(const std::string& line) {
  static const Regex kQuoted(R"('[^']*'|"(\\.|[^"\\])*"|\\.)"),
      kProgram(R"((?:^|[|;&(])\s*(?:\w+=\S*\s+)*(?:exec\s+)?([A-Za-z./][\w./-]*)(?=\s|$))");
  for (const Regex::Match& match : kProgram.matches_in(kQuoted.replaced_in(line, "''"))) {
    if (match[1] == "cd") break;
    if (!output_of("command -v " + match[1])) return true;
  }
  return false;
}

}  // namespace

std::optional<std::size_t> node_with_client_program(const Launch& launch, const api::Api& api, const std::string& addresses) {
  if (api.protocol != api::Protocol::command || launch.containers.empty()) return std::nullopt;
  if (!needs_missing_program(api.write) && !needs_missing_program(api.read)) return std::nullopt;
  const run::Cluster cluster = launch.cluster();
  for (const auto& [node, container] : launch.containers) {
    const run::Node which = run::node_at(node);
    if (addresses.starts_with(node_name(which, launch.roles) + ":") ||
        addresses.starts_with("{" + cluster.group_of(which).role->name + "."))
      return node;
  }
  return launch.containers.begin()->first;
}

ClioForImage clio_for_image() {
  const std::string folder = "/clio/client/";
  ClioForImage clio{.mounts = {{.source = platform::own_program(), .target = folder + "clio"}}, .command = folder + "clio"};
  for (const platform::SharedLibrary& library : platform::own_libraries()) {
    const std::string target = folder + library.file.filename().string();
    clio.mounts.push_back({.source = library.file, .target = target});
    if (library.is_loader) clio.command = shell_quoted(target) + " --library-path " + folder + " " + clio.command;
  }
  return clio;
}

}  // namespace clio
