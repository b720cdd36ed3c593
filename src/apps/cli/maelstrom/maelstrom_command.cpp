// clio maelstrom: a drop-in for Maelstrom's commands `test` and `analyze`.
//
// Tested by tests/apps/cli/transcripts/maelstrom.txt and tests/testing/maelstrom/command_test.cpp.
#include "src/apps/cli/maelstrom/maelstrom_command.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>

#include "src/apps/cli/help/command_line.hpp"
#include "src/apps/cli/help/help.hpp"
#include "src/apps/cli/maelstrom/maelstrom_seeds.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/page.hpp"
#include "src/testing/maelstrom/store_folder.hpp"
#include "src/testing/maelstrom/swarm.hpp"

namespace clio::maelstrom::cli {
namespace {

constexpr const char* kMaelstromExamples = R"(Examples:
  clio maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10
  clio maelstrom test --help    show the options of test
  clio maelstrom analyze        recheck the latest run)";

constexpr const char* kMaelstromTestExamples = R"(Examples:
  clio maelstrom test -w echo --bin ./echo --node-count 1 --time-limit 10
  clio maelstrom test -w broadcast --bin ./gossip --rate 10 --nemesis partition --test-count 100
  clio maelstrom test -w lin-kv --bin ./raft --concurrency 2n --nemesis partition,kill --seed 7
  clio maelstrom test -w g-set --bin ./node -- --gossip-interval 50

Jepsen's options for SSH are accepted and have no effect. See docs/maelstrom.md.)";

constexpr const char* kMaelstromAnalyzeExamples = R"(Examples:
  clio maelstrom analyze
  clio maelstrom analyze store/txn-list-append/latest --consistency-models read-committed
  clio maelstrom analyze store/latest --report report.html)";

constexpr const char* kMaelstromStatuses = R"(

Exit status (Maelstrom's):
  0    valid
  1    invalid
  2    unknown
  254  bad usage
  255  a node crashed, the run ended early, a file could not be written, or an internal error)";

void describe_options(CLI::App& command, Subcommand subcommand) {
  for (const OptionRow& row : option_rows(subcommand)) {
    if (row.group.empty()) continue;
    const std::string names = row.letter.empty() ? row.name : row.letter + "," + row.name;
    CLI::Option* option = row.type.empty() ? command.add_flag(names) : command.add_option(names)->type_name(row.type);
    option->description(row.about)->group(row.group)->default_str(row.usual)->option_text(row.short_type);
  }
}

CLI::App& describe_maelstrom(CLI::App& program) {
  const auto add = [](CLI::App& parent, const char* name, const char* description, const char* examples) -> CLI::App& {
    CLI::App& command = *parent.add_subcommand(name, description)->group("Commands")->footer(std::string(examples) + kMaelstromStatuses);
    command.get_help_ptr()->description(help_description(full_name_of(command)));
    return command;
  };
  CLI::App& command =
      add(program, "maelstrom", "Test a program that speaks Maelstrom's protocol, with reproducible runs", kMaelstromExamples);
  CLI::App& test = add(command, "test", "Run the nodes under a workload and faults, and check the run", kMaelstromTestExamples);
  test.add_option("ARGUMENT")
      ->description("Arguments for every node. Put -- before them if any begins with a dash")
      ->type_name("")
      ->take_all();
  describe_options(test, Subcommand::test);
  test.get_option("--bin")->required();
  test.get_option("--node")->take_all();
  CLI::App& again = add(command, "analyze", "Recheck a run that Clio or Maelstrom stored", kMaelstromAnalyzeExamples);
  again.add_option("FOLDER")->description("The run's directory")->type_name("")->default_str("store/latest");
  describe_options(again, Subcommand::analyze);
  return command;
}

/// CLI11 gets here only if something precedes the word "maelstrom".
class MisplacedMaelstrom final : public Command {
 public:
  ExitStatus run(Console& /*console*/) override { throw UsageError("maelstrom must be the first argument"); }
};

int print_maelstrom_help(const std::string& subcommand, HelpLength length, Console& console) {
  CLI::App program("", "clio");
  const CLI::App& command = describe_maelstrom(program);
  const CLI::App& shown = subcommand.empty() ? command : *command.get_subcommand(subcommand);
  console.out << (length == HelpLength::one_screen ? short_help_text(shown) : help_text(shown));
  return 0;
}

Screen maelstrom_screen(const Words& words, Console& console) {
  CLI::App command;
  ColourOption colour;
  colour.add(command);
  try {
    command.parse(std::vector<std::string>{words.value("--color").value_or("auto"), "--color"});  // reversed
  } catch (const CLI::ParseError& error) {
    throw UsageError(error.what());
  }
  (void)colour.palette(console);
  const bool watched = console.out_is_terminal && console.err_is_terminal;
  return {.out = console.out, .coloured = console.raw->coloured, .terminal = watched ? &console.err : nullptr, .progress = &console.err};
}

std::filesystem::path folder_to_analyze(const Words& words) {
  std::vector<std::string> named = words.arguments();
  const std::optional<std::string> option = words.value("--test");
  if (option && *option != "-1") {
    if (option->find_first_not_of("-0123456789") == std::string::npos) {
      throw UsageError("--test " + *option + " is not supported: only -1 (the latest run) is accepted; pass the run's directory instead");
    }
    named.push_back(*option);
  }
  if (named.size() > 1) throw UsageError("expected one directory, found " + listed(named));
  if (named.empty()) return std::filesystem::path(kUsualStore) / "latest";
  std::filesystem::path path = named.front();
  if (path.filename() != "test.jepsen" && path.filename() != "history.edn") return path;
  return path.has_parent_path() ? path.parent_path() : ".";
}

/// The options of a stored run, under those of this command. It says which options it had to assume.
Test test_to_analyze(const Words& given, const StoredRun& stored, const std::filesystem::path& folder, std::ostream& out) {
  Words words(Subcommand::test, {});
  std::string unknown = stored.options.empty() ? "they were not saved in its directory" : "";
  try {
    const Words as_run(Subcommand::test, stored.options);
    (void)test_of(as_run);
    words = as_run;
  } catch (const UsageError& error) {
    unknown = error.what();
  }
  for (const char* name : {"--workload", "--node-count", "--concurrency", "--availability", "--consistency-models"}) {
    if (const std::optional<std::string> value = given.value(name)) words.set(name, *value);
  }
  if (!unknown.empty() && !words.has("--workload")) {
    std::error_code ignored;
    const std::string name = std::filesystem::canonical(folder, ignored).parent_path().filename().string();
    if (std::count(std::begin(kWorkloadNames), std::end(kWorkloadNames), name) == 0) {
      throw UsageError(folder.string() + " does not record its workload; pass it with -w");
    }
    words.set("--workload", name);
  }
  Test test = test_of(words);
  test.arguments.clear();
  if (stored.by_maelstrom) test.runtime = RuntimeKind::tcp;
  out << "Checking " << folder.string() << " as a run of " << name_of(test.workload) << ".\n";
  if (!unknown.empty()) {
    out << "The run's options are not known (" << unknown << ").\n"
        << "If the run used --node-count, --concurrency, --consistency-models or --availability, pass them again.\n";
  }
  return test;
}

int analyze_stored_run(const Words& words, Console& console) {
  const Screen screen = maelstrom_screen(words, console);
  const std::filesystem::path folder = folder_to_analyze(words);
  StoredRun stored = usable(read_stored_run(folder));
  const std::string history = (folder / (stored.run.printed_history.empty() ? "history.edn" : "history.txt")).string();
  if (words.value("--report") == "") throw UsageError("--report needs a file name, but the value is empty");
  clio::Outputs outputs(console, {history, (folder / "history.edn").string()});
  OutputFile* report = words.has("--report") ? &outputs.open({"--report", words.values("--report").back(), Derived::page}) : nullptr;

  const Test test = test_to_analyze(words, stored, folder, console.out);
  const auto [run, analysis, coverage] = judged_again(test, std::move(stored.run), folder);
  console.out << std::endl;
  print_findings(console.out, analysis, run, screen.coloured);
  if (report != nullptr) {
    write_page(report->stream(), test, {{"The whole run", run, analysis, folder}});
    report->commit();
  }
  console.out << (analysis.findings.empty() ? "" : "\n") << last_lines(analysis);
  return status_of(run, analysis);
}

std::string subcommand_refusal(const std::string& name) {
  if (name == "serve") return "maelstrom serve is not supported; open store/latest/report.html in a browser (no server is needed)";
  if (name == "demo") return "maelstrom demo is not supported; run a demo with: clio maelstrom test -w WORKLOAD --bin DEMO";
  if (name == "doc") return "maelstrom doc is not supported; read docs/maelstrom.md, or: clio maelstrom test --help";
  if (name.empty() || name.starts_with('-')) return "maelstrom needs a command first: test or analyze";
  return "unknown command \"maelstrom " + name + "\"; " + expected_word(name, {"test", "analyze"});
}

int run_subcommand(std::span<const std::string> all, Console& console) {
  const std::string name = all.empty() ? "" : all.front();
  if (name == "--help" || name == "-h") return print_maelstrom_help("", help_length_in(all), console);
  if (name != "test" && name != "analyze") throw UsageError(subcommand_refusal(name));
  const Words words(name == "test" ? Subcommand::test : Subcommand::analyze, all.subspan(1));
  if (words.has("--help")) return print_maelstrom_help(name, help_length_in(all), console);
  if (name == "analyze") return analyze_stored_run(words, console);
  const Screen screen = maelstrom_screen(words, console);
  Request request = request_of(words);
  if (words.has("--dry-run")) return 0;
  Test& test = request.test;
  if (test.swarm && test.swarm->scale == 0) {
    test.swarm->scale = time_scale_of(test);
    test = with_seed(test, test.seed);
  }
  if (!words.has("--write-scale")) return run_seeds(request, screen);
  std::ofstream(*words.value("--write-scale")) << (test.swarm ? test.swarm->scale : 0);
  return 0;
}

/// A failed assertion has printed what is wrong.
extern "C" void exit_as_broken_maelstrom(int /*signal*/) { _exit(kBroken); }

}  // namespace
}  // namespace clio::maelstrom::cli

namespace clio {

std::unique_ptr<Command> add_maelstrom(CLI::App& program) {
  maelstrom::cli::describe_maelstrom(program);
  return std::make_unique<maelstrom::cli::MisplacedMaelstrom>();
}

int run_maelstrom(std::span<const std::string> words, Console& console) {
  const auto before = std::signal(SIGABRT, maelstrom::cli::exit_as_broken_maelstrom);
  const int status = maelstrom::cli::status_after([&] { return maelstrom::cli::run_subcommand(words, console); }, console.out, console.err);
  (void)std::signal(SIGABRT, before);
  return status;
}

}  // namespace clio
