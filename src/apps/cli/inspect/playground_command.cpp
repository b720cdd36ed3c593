// clio playground: prints the path of the playground's page. cmake/playground_page.cmake puts the page there.

#include "src/apps/cli/inspect/playground_command.hpp"

#include <filesystem>
#include <ostream>

#include "checker/platform/platform.hpp"
#include "src/apps/cli/installed.hpp"

namespace clio {
namespace {

constexpr const char* kPlaygroundFooter = R"help(Examples:
  scripts/playground.sh                     if you built Clio from source, build the playground
  xdg-open "$(clio playground)"             open the playground in your browser
  cp "$(clio playground)" site/index.html   put it on a web site

The playground is one HTML file that needs no server; see docs/playground.md.

Exit status:
  0  the path was printed
  2  bad usage, or the playground was not built
  4  internal error)help";

class PlaygroundCommand final : public Command {
 public:
  explicit PlaygroundCommand(CLI::App& program) {
    program.add_subcommand("playground", "Print the path of the playground, a web page that runs Clio in your browser")
        ->footer(kPlaygroundFooter);
  }

  ExitStatus run(Console& console) override {
    const std::filesystem::path program = platform::own_program();
    if (program.empty())
      throw UsageError("cannot determine the path of this program; look for share/clio/clio.html where Clio is installed");
    const std::filesystem::path expected = installed_share_folder() / "clio.html";
    std::error_code unknown;
    const std::filesystem::path page = std::filesystem::canonical(expected, unknown);
    if (!std::filesystem::is_regular_file(page, unknown)) {
      throw UsageError("there is no playground at " + expected.string() +
                       "; build it with scripts/playground.sh in Clio's source tree, which takes about 20 minutes on two cores, "
                       "then reinstall Clio if you use an installed copy");
    }
    // Another program needs the exact bytes of the path.
    (console.out_is_terminal ? console.out : console.raw->out) << page.string() << "\n";
    return ExitStatus::holds;
  }
};

}  // namespace

std::unique_ptr<Command> add_playground(CLI::App& program) { return std::make_unique<PlaygroundCommand>(program); }

}  // namespace clio
