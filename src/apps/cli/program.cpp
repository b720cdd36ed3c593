#include "src/apps/cli/program.hpp"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <iostream>
#include <new>
#include <optional>
#include <system_error>
#include <utility>

#include "adapters/process_memory.hpp"
#include "base/text/shell_word.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/nearest.hpp"
#include "src/apps/cli/check_worker.hpp"
#include "src/analysis/judgement/out_of_memory.hpp"
#include "src/apps/cli/explore/explore_command.hpp"
#include "src/apps/cli/help/help.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/maelstrom/maelstrom_command.hpp"
#include "src/apps/cli/inspect/outcomes_command.hpp"
#include "src/apps/cli/inspect/playground_command.hpp"
#include "src/apps/cli/output/printable_output.hpp"
#include "src/analysis/report/version.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kProgramFooter = R"(Examples:
  clio check -m linearizable history.jsonl  exit with 1 if the history is not linearizable
  clio try -h                               learn how to test your server; try writes a gate file
  clio gate gate.json                       run a gate file's test, and shrink any failures

Exit status (see each command's help for details):
  0  success; every model passed with -m holds
  1  a model passed with -m is violated
  2  bad usage or unreadable input
  3  undecided within the limits, or out of memory
  4  internal error)";

struct Named {
  std::string_view name;
  std::unique_ptr<Command> (*add)(CLI::App&);
  const char* group;  ///< its heading in the help; empty: hidden
};
constexpr const char* kToCheck = "Check histories";
constexpr const char* kToInspect = "Inspect and convert histories";
constexpr const char* kToRun = "Run and test stores";
constexpr const char* kToCheckOtherwise = "Check in other ways";
constexpr Named kCommands[] = {
    {"check", add_check, kToCheck}, {"watch", add_watch, kToCheck}, {"outcomes", add_outcomes, kToCheck}, {"models", add_models, kToCheck},
    {"lint", add_lint, kToInspect}, {"stats", add_stats, kToInspect}, {"draw", add_draw, kToInspect}, {"convert", add_convert, kToInspect},
    {"try", add_try, kToRun}, {"recipe", add_recipe, kToRun}, {"record", add_record, kToRun}, {"gate", add_gate, kToRun}, {"replay", add_replay, kToRun}, {"debug", add_debug, kToRun}, {"maelstrom", add_maelstrom, kToRun}, {"compare", add_compare, kToRun}, {"node", add_node, kToRun},
    {"explore", add_explore, kToRun},
    {"verify", add_verify, kToCheckOtherwise}, {"litmus", add_litmus, kToCheckOtherwise}, {"elle-cli", add_elle_cli, kToCheckOtherwise},
    {"playground", add_playground, kToCheckOtherwise},
    {"client", add_client, ""}, {"completion", add_completion, ""}, {"man", add_man, ""}};

std::string shell_words(std::span<const std::string> arguments) {
  return joined(arguments, " ", [](const std::string& word) { return shell_quoted(word); });
}

/// "help COMMAND" stands for "COMMAND --help".
std::vector<std::string> with_help_as_option(std::span<const std::string> arguments) {
  std::vector<std::string> words(arguments.begin(), arguments.end());
  if (words.empty() || words.front() != "help") return words;
  words.erase(std::ranges::find_if(words, [](const std::string& word) { return word.starts_with('-'); }), words.end());
  std::erase(words, "help");
  words.emplace_back("--help");
  return words;
}

/// The command line: the commands and what CLI11 knows of them.
class Program {
 public:
  /// `called`: the first argument. A command that is called needs no other one, except for those that tell of all; the options of all take longer than a small history.
  explicit Program(std::string_view called) : app_("Clio finds consistency bugs in replicated stores. It checks recorded histories against models such as linearizability, and tests unmodified servers in a deterministic simulator.", "clio") {
    app_.set_version_flag("--version", std::string("clio ") + kVersion, "Show the version and exit");
    app_.get_help_ptr()->description("Show the common commands (-h), or all commands (--help)");
    app_.require_subcommand(1);
    app_.footer(kProgramFooter);
    app_.formatter_fn([this](const CLI::App* app, const std::string&, CLI::AppFormatMode mode) {
      return help_length_ == HelpLength::one_screen ? short_help_text(*app) : help_text(*app, mode);
    });
    const bool alone = called != "completion" && called != "man" && std::any_of(std::begin(kCommands), std::end(kCommands), [&](const Named& command) { return command.name == called; });
    for (const Named& named : kCommands) {
      if (alone && named.name != called) continue;
      std::unique_ptr<Command> command = named.add(app_);
      CLI::App* subcommand = app_.get_subcommand(std::string(named.name))->group(named.group);
      subcommand->get_help_ptr()->description(help_description(named.name));
      commands_.emplace_back(subcommand, std::move(command));
    }
  }

  [[nodiscard]] bool has_parsed(std::span<const std::string> arguments) const { return chosen_ != nullptr && std::ranges::equal(arguments, parsed_); }

  /// A second call requires has_parsed(arguments), and a Repeatable command.
  ExitStatus run(std::span<const std::string> arguments, Console& console) {
    if (chosen_ != nullptr) return chosen_->run(console);
    if (arguments.empty()) {
      console.err << short_help_text(app_);
      return ExitStatus::unusable;
    }
    help_length_ = help_length_in(arguments);
    if (!arguments.front().starts_with("-") && !known(arguments.front())) {
      throw UsageError("unknown command \"" + arguments.front() + "\"; " + instead_of(arguments));
    }
    try {
      std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
      app_.parse(std::move(reversed));
    } catch (const CLI::ParseError& error) {
      return explain(error, Secrets(shell_words(arguments)), console);
    }
    for (const auto& [subcommand, command] : commands_) {
      if (!subcommand->parsed()) continue;
      refuse_empty_names(*subcommand);
      parsed_.assign(arguments.begin(), arguments.end());
      chosen_ = command.get();
      return command->run(console);
    }
    return ExitStatus::internal;
  }

 private:
  [[nodiscard]] bool known(const std::string& name) const {
    return std::any_of(commands_.begin(), commands_.end(), [&](const auto& command) { return command.first->get_name() == name; });
  }

  /// An output without a name comes from a shell's variable that is not set; nobody meant to do without the file.
  static void refuse_empty_names(const CLI::App& command) {
    for (const CLI::Option* option : command.get_options()) {
      if (option->get_type_name() == "OUT" && option->count() > 0 && option->results().back().empty()) throw UsageError(option->get_name() + " needs a file name, but the value is empty");
    }
  }

  /// What was probably meant by a first argument that is no command.
  [[nodiscard]] std::string instead_of(std::span<const std::string> arguments) const {
    const std::string& word = arguments.front();
    std::vector<std::string> names;
    for (const auto& [command, unused] : commands_) {
      if (!command->get_group().empty()) names.push_back(command->get_name());
    }
    std::error_code unknown;
    if (std::filesystem::exists(word, unknown)) return "did you mean clio check " + Secrets(shell_words(arguments)).command() + "?";
    const std::string hint = did_you_mean(word, std::vector<std::string_view>(names.begin(), names.end()));
    return hint.empty() ? "'clio --help' lists the commands" : hint;
  }

  /// Help and version are asked for like errors; every true error is bad usage.
  ExitStatus explain(const CLI::ParseError& error, const Secrets& secrets, Console& console) {
    if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) {
      app_.exit(error, console.out, console.err);
      return ExitStatus::holds;
    }
    std::string command = "clio", misspelt = misspelt_option(app_);
    for (const auto& [subcommand, unused] : commands_) {
      if (!subcommand->parsed()) continue;
      command += " " + subcommand->get_name();
      misspelt = misspelt_option(*subcommand);
    }
    console.err << "clio: " << secrets.hidden_in(misspelt.empty() ? error.what() : misspelt) << "\nTry '" << command << " --help'.\n";
    return ExitStatus::unusable;
  }

  CLI::App app_;
  HelpLength help_length_ = HelpLength::complete;
  std::vector<std::pair<CLI::App*, std::unique_ptr<Command>>> commands_;
  std::vector<std::string> parsed_;
  Command* chosen_ = nullptr;
};

/// Reuses `program` if it has parsed the same arguments, because parsing takes longer than a small check.
int run_command_line(std::span<const std::string> typed, Console& behind, std::optional<Program>& program) {
  const std::vector<std::string> words = with_help_as_option(typed);
  const std::span<const std::string> arguments = words;
  RawConsole raw{.out = behind.out, .err = behind.err};
  const bool never_coloured = false;
  PrintableBuffer printable_out(raw.out, raw.coloured), printable_err(raw.err, never_coloured);
  std::ostream out(&printable_out), err(&printable_err);
  Console console{.out = out, .err = err, .out_is_terminal = behind.out_is_terminal, .err_is_terminal = behind.err_is_terminal, .raw = &raw};
  set_memory_gauge(process_memory);
  if (!arguments.empty() && arguments.front() == "maelstrom") return run_maelstrom(arguments.subspan(1), console);
  ExitStatus outcome = ExitStatus::internal;
  try {
    if (!program || !program->has_parsed(arguments)) program.emplace(arguments.empty() ? std::string_view() : arguments.front());
    outcome = program->run(arguments, console);
  } catch (const UsageError& error) {
    console.err << "clio: " << error.what() << "\n";
    outcome = ExitStatus::unusable;
  } catch (const UserObjectError& error) {
    console.err << "clio: " << error.what() << "\n";
    outcome = ExitStatus::unusable;
  } catch (const std::bad_alloc&) {
    console.err << "clio: out of memory\n";
    outcome = ExitStatus::undecided;
  } catch (const std::exception& error) {
    if (is_lack_of_threads(error)) outcome = ExitStatus::undecided;
    console.err << "clio: " << (is_lack_of_threads(error) ? kNoThread : "internal error: " + std::string(error.what())) << "\n";
  } catch (...) {
    console.err << "clio: internal error\n";
  }
  console.out.flush();
  if (!console.out) {
    console.err << "clio: cannot write to standard output\n";
    outcome = worse(outcome, ExitStatus::unusable);
  }
  return exit_status(outcome);
}

}  // namespace

int run_program(std::span<const std::string> typed, Console& behind) {
  std::optional<Program> program;
  if (typed.size() != 1 || typed.front() != "check-worker") return run_command_line(typed, behind, program);
  try {
    serve_checks([&](std::span<const std::string> arguments, Console& console) { return run_command_line(arguments, console, program); });
    return exit_status(ExitStatus::holds);
  } catch (const std::system_error& error) {
    behind.err << "clio: " << error.what() << "\n";
    return exit_status(ExitStatus::unusable);
  }
}

}  // namespace clio
