// clio completion SHELL and clio man: hidden commands that the build runs, so that scripts and manual cannot drift from the program.

#include <ostream>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/completion.hpp"
#include "src/apps/cli/faults_page.hpp"
#include "src/apps/cli/manual.hpp"
#include "src/apps/cli/options.hpp"
#include "src/apps/cli/options_page.hpp"
#include "src/analysis/report/version.hpp"

namespace clio {
namespace {

constexpr const char* kCompletionFooter = R"help(Examples:
  eval "$(clio completion bash)"    complete clio's commands in this shell

Exit status:
  0  the script was printed
  2  bad usage
  4  internal error)help";

constexpr const char* kManFooter = R"(Examples:
  clio man >clio.1    save the page; 'man -l clio.1' shows it

Exit status:
  0  the page was printed
  2  bad usage
  4  internal error)";

class CompletionCommand final : public Command {
 public:
  explicit CompletionCommand(CLI::App& program) : program_(program) {
    CLI::App& command = *program.add_subcommand("completion", "Print the completion script for a shell")->footer(kCompletionFooter);
    add_choice(command, "SHELL", shell_, {"bash", "zsh", "fish"}, "The shell")->option_text("SHELL")->required();
  }

  ExitStatus run(Console& console) override {
    const std::vector<CommandView> commands = view_of(program_);
    console.out << (shell_ == "bash" ? bash_completion(commands) : shell_ == "zsh" ? zsh_completion(commands) : fish_completion(commands));
    return ExitStatus::holds;
  }

 private:
  const CLI::App& program_;
  std::string shell_;
};

class ManCommand final : public Command {
 public:
  explicit ManCommand(CLI::App& program) : program_(program) {
    CLI::App& command = *program.add_subcommand("man", "Print the manual page")->footer(kManFooter);
    command.add_flag("--markdown", markdown_, "Print only the options, as Markdown for docs/options.md");
    command.add_flag("--faults", faults_, "Print only the table of faults, as Markdown for docs/runs.md");
  }

  ExitStatus run(Console& console) override {
    console.out << (faults_ ? faults_page() : markdown_ ? options_page(view_of(program_)) : manual_page(view_of(program_), kVersion));
    return ExitStatus::holds;
  }

 private:
  const CLI::App& program_;
  bool markdown_ = false, faults_ = false;
};

}  // namespace

std::unique_ptr<Command> add_completion(CLI::App& program) { return std::make_unique<CompletionCommand>(program); }
std::unique_ptr<Command> add_man(CLI::App& program) { return std::make_unique<ManCommand>(program); }

}  // namespace clio
