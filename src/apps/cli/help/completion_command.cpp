// clio completion SHELL and clio man: hidden commands that the build runs, so that scripts and manual cannot drift from the program.

#include <ostream>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/help/completion.hpp"
#include "src/apps/cli/help/faults_page.hpp"
#include "src/apps/cli/help/manual.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/help/options_page.hpp"
#include "src/analysis/report/version.hpp"
#include "src/testing/record/fields_in_gate.hpp"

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
    command.add_flag("--gate-schema", schema_, "Print only the generated parts of docs/schema/gate.schema.json");
  }

  ExitStatus run(Console& console) override {
    if (schema_) {
      console.out << generated_gate_schema().dump(2) << '\n';
      return ExitStatus::holds;
    }
    console.out << (faults_ ? faults_page() : markdown_ ? options_page(view_of(program_)) : manual_page(view_of(program_), kVersion));
    return ExitStatus::holds;
  }

 private:
  const CLI::App& program_;
  bool markdown_ = false, faults_ = false, schema_ = false;
};

}  // namespace

std::unique_ptr<Command> add_completion(CLI::App& program) { return std::make_unique<CompletionCommand>(program); }
std::unique_ptr<Command> add_man(CLI::App& program) { return std::make_unique<ManCommand>(program); }

}  // namespace clio
