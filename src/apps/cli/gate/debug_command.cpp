// clio debug: goes to a moment of a kept run, or finds the moment at which it went wrong.
//
// Tested by tests/testing/gate/debug_test.cpp.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <ostream>
#include <ranges>

#include "base/text/shell_word.hpp"
#include "checker/history/parts.hpp"
#include "checker/platform/platform.hpp"
#include "checker/support/number_text.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/work_progress.hpp"
#include "src/simulator/runtime/debugger_stop.hpp"
#include "src/simulator/runtime/scratch.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/gate/config/kept_secret.hpp"
#include "src/testing/saved_runs/debugged_run.hpp"
#include "src/testing/saved_runs/when_report.hpp"
#include "src/testing/search/output_end.hpp"
#include "src/testing/subjects/shell_run.hpp"

namespace clio {
namespace {

constexpr const char* kDebugFooter = R"(Examples:
  clio debug RUN --at violation --node 1 --run 'redis-cli -p {port} info'
  clio debug RUN --node redis-1 --run 'redis-cli -h {host} role'     if the servers have roles
  clio debug RUN --at 2.5s --files disks/
  clio debug RUN --at line:5 --node 0 --gdb
  clio debug RUN --when

Exit status:
  0  success; with --run, the exit status of the command
  2  bad usage, or the run could not be replayed or ends before the requested time
  3  --when was interrupted
  4  internal error)";

class DebugCommand final : public Command {
 public:
  explicit DebugCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("debug", "Replay a saved run to inspect its servers, or to find when it went wrong");
    const auto add = [&](const char* name, std::string& value, const char* type, const char* about) {
      return command.add_option(name, value, about)->type_name(type);
    };
    add("RUN", folder_, "", "The directory of a run saved by clio gate or clio maelstrom test (docs/debug.md)")->required();
    add("--at", at_, "MOMENT",
        "When to stop the run. Pass a time such as 2.5s, 'line:N' to stop when the operation on line N of the history is sent, or "
        "'violation' to stop at the failure")
        ->default_str("violation");
    add("--node", node_, "NODE",
        "The node for --run, --gdb and --core, such as 1 or n1. If the servers have roles, pass a name such as volume-2")
        ->default_str("the failing node, else the first node");
    add("--run", stop_.command, "COMMAND",
        "Run this command inside the simulation. The command may use the node's placeholders, such as {port} and {folder}");
    add("--files", stop_.files, "DIR", "Copy the nodes' data directories into this new or empty directory");
    command.add_flag("--gdb", stop_.gdb, "Stop the node and attach gdb to it");
    add("--core", stop_.core, "FILE", "Write a core dump of the node, for a debugger such as gdb or delve");
    command.add_flag("--when", when_,
                     "Find when the failure became inevitable. Clio replays the run up to many points, and continues from each with new "
                     "random choices. It "
                     "reports the first point from which every attempt fails");
    command.add_flag("--json", json_, "With --when, print the result as JSON");
    command.add_flag("--whole", whole_, "Use the original failing run instead of the smallest run that shrinking found");
    command.footer(kDebugFooter);
  }

  ExitStatus run(Console& console) override {
    check_usage();
    const Scratch scratch;
    const StopOnSignal signals;
    const DebuggedRun kept(open_saved_run(folder_, gate::test_in_gate_file), whole_,
                           {.program = platform::own_program().string(), .stop = [] { return StopOnSignal::asked().load(); }});
    Replayed replayed = kept.replay();
    if (replayed.differs) {
      console.err << "clio: warning: " << kept.name() << " no longer behaves as it did when it was saved\n";
      for (const Warning& remark : replayed.record.remarks) console.err << "clio: warning: " << remark.text << '\n';
    }
    if (!replayed.finding && at_is_violation())
      throw UsageError(kept.name() + " no longer fails, so there is no violation to stop at; pass a time or line:N to --at");
    return when_ ? find_when(kept, std::move(replayed), console) : stop(kept, replayed, console);
  }

 private:
  using Replayed = DebuggedRun::Replayed;
  using Kind = RunStep::Kind;

  [[nodiscard]] bool debugs() const { return stop_.gdb || !stop_.core.empty(); }

  void check_usage() {
    namespace fs = std::filesystem;
    const bool inspects = debugs() || !stop_.command.empty() || !stop_.files.empty();
    if (when_ && (inspects || !at_.empty() || !node_.empty()))
      throw UsageError("--when cannot be used with --at, --node, --run, --files, --gdb or --core, because it tries many points in the run");
    if (!when_ && !inspects) throw UsageError("expected an action: --run COMMAND, --files DIR, --gdb, --core FILE or --when");
    if (debugs() && !stop_.command.empty()) throw UsageError("--run cannot be used with --gdb or --core, which stop the node permanently");
    if (json_ && !when_) throw UsageError("--json requires --when");
    std::error_code unknown;
    if (fs::exists(stop_.files, unknown) && !(fs::is_directory(stop_.files, unknown) && fs::is_empty(stop_.files, unknown)))
      throw UsageError("--files " + stop_.files + " is not an empty directory; pass a new or empty directory");
    if (fs::exists(stop_.core, unknown)) throw UsageError("--core " + stop_.core + " already exists; pass a new file name");
    if (stop_.core.contains('\n')) throw UsageError("--core contains a line break, which gdb does not accept");
    for (std::string* path : {&stop_.files, &stop_.core}) {
      if (!path->empty()) *path = fs::absolute(*path).string();
    }
  }

  [[nodiscard]] bool at_is_violation() const { return at_.empty() || at_ == "violation"; }

  static run::Time time_of_line(const DebuggedRun& kept, const Replayed& replayed, std::uint64_t line) {
    const History* const history = replayed.record.history.get();
    if (history == nullptr) throw UsageError("--at: " + kept.name() + " has no history that Clio can read; pass a time");
    for (const OpId op : all_operations(*history)) {
      if (history->line(op) == line) return history->call(op) / (history->header().time_unit.exponent == -9 ? 1000 : 1);
    }
    throw UsageError("--at: no operation begins on line " + std::to_string(line) + " of the history of " + kept.name());
  }

  [[nodiscard]] run::Time moment(const DebuggedRun& kept, const Replayed& replayed) const {
    if (at_is_violation()) return replayed.time_of_finding();
    constexpr std::string_view kLine = "line:";
    if (std::uint64_t line = 0; at_.starts_with(kLine) && read_number_text(at_.substr(kLine.size()), line))
      return time_of_line(kept, replayed, line);
    constexpr run::Time kDay = 86'400 * run::kSecond;
    const std::string microseconds = in_microseconds(at_);
    if (run::Time at = 0; (microseconds != at_ || at_ == "0") && read_number_text(microseconds, at) && at >= 0 && at <= kDay) return at;
    throw UsageError("--at is \"" + at_ +
                     "\"; expected a time with its unit such as 2500ms, a line of the history such as line:5, or the word 'violation'");
  }

  [[nodiscard]] std::size_t node(const Replayed& replayed) const {
    const RunStep* const failing = replayed.finding ? replayed.step_of_finding() : nullptr;
    if (node_.empty()) return failing != nullptr ? failing->node : 0;
    const std::vector<std::string>& names = replayed.nodes;
    const auto found = std::ranges::find_if(names, [this](const std::string& name) { return name == node_ || name == "n" + node_; });
    if (found == names.end()) throw UsageError("--node is " + node_ + "; expected one of " + joined(names, ", "));
    return static_cast<std::size_t>(found - names.begin());
  }

  /// A debugger gets a failing node while that writes its last line. For anything else the moment is just before its end.
  void aim_at_failing_node(const Replayed& replayed) {
    constexpr run::Time kBeforeExit = 10;
    const RunStep* const failing = replayed.step_of_finding();
    if (failing == nullptr) return;
    const auto is_last_words = [&](const RunStep& step) {
      return &step <= failing && step.kind == Kind::log && step.node == stop_.node && step.at > failing->at - DebuggerStop::kLineTakes;
    };
    const auto words = std::ranges::find_if(std::views::reverse(replayed.steps), is_last_words);
    if (debugs() && stop_.node == failing->node && words != replayed.steps.rend()) {
      stop_.line = words->said, stop_.at = words->at + 1;
    } else if (failing->kind == Kind::exit) {
      stop_.at = std::max<run::Time>(0, failing->at - kBeforeExit);
    }
  }

  void say_where(const DebuggedRun& kept, const Replayed& replayed, Console& console) const {
    std::vector<std::string> faults;
    for (const RunStep& step : replayed.steps) {
      if (step.at < stop_.at && step.kind == Kind::fault && !step.said.empty()) faults.push_back(step.said);
      if (step.at < stop_.at && step.kind == Kind::healing) std::erase(faults, step.said);
    }
    if (!faults.empty()) console.err << "Active faults: " << joined(faults, "; ") << ".\n";
    const bool names_host = stop_.command.contains("host") || stop_.command.contains("address");
    if (!replayed.scenario.roles.empty() && !stop_.command.empty() && !names_host)
      console.err << "The command runs on a separate host, like a client, so it must connect to {host} instead of localhost.\n";
    console.err << "At " << time_text(stop_.at) << " of " << kept.name() << ", on " << replayed.nodes[stop_.node] << ":" << std::endl;
  }
  static std::string time_text(run::Time at) { return decimals(static_cast<double>(at) / run::kMillisecond, 3) + " ms"; }

  /// The run is a child in this process's group, so that gdb gets the terminal.
  ExitStatus stop(const DebuggedRun& kept, const Replayed& replayed, Console& console) {
    const TemporaryFolder folder;
    stop_.at = moment(kept, replayed), stop_.node = node(replayed), stop_.done = folder / "done";
    if (at_is_violation()) aim_at_failing_node(replayed);
    say_where(kept, replayed, console);
    std::string line = "export " + std::string(DebuggerStop::kVariable) + "=" + shell_quoted(stop_.text());
    for (const auto& [name, value] : kept.site().environment) line += " " + name + "=" + shell_quoted(value);
    line += "; " + with_program(kept.command(folder.path()), kept.site()) + " 3>&1 4>&2 >" + shell_quoted(folder / "said") + " 2>&1";
    (void)!std::system(line.c_str());  // NOLINT(cert-env33-c)
    if (int status = 0; std::ifstream(stop_.done) >> status) return static_cast<ExitStatus>(status);
    const run::Time last = replayed.steps.empty() ? 0 : replayed.steps.back().at;
    if (stop_.at <= last)
      throw UsageError("the replay of " + kept.name() + " stopped before the requested time. Its output ends with:\n" +
                       run::output_end(folder.path() / "said"));
    throw UsageError(kept.name() + " ended before the requested time; its last step is at " + time_text(last) +
                     (kept.is_smallest() ? ". To use the times of the original run, pass --whole" : ""));
  }

  [[nodiscard]] ExitStatus find_when(const DebuggedRun& kept, Replayed replayed, Console& console) const {
    std::vector<run::Time> moments = moments_to_branch(replayed.steps, replayed.time_of_finding());
    for (run::Time& at : moments) at = std::max<run::Time>(0, at - replayed.origin);
    std::optional<WorkProgress> progress(console);
    const auto watch = [&](std::size_t runs, std::size_t runs_max) {
      progress->show([&](double seconds) { return "trying alternative runs  " + runs_text(seconds, runs, runs_max); });
    };
    run::When when = when_it_went_wrong(kept.subject(), replayed.scenario, *replayed.finding, moments,
                                        {.site = kept.site(), .check = kept.check_options(false), .watch = watch});
    progress.reset();
    for (run::Chance& chance : when.chances) chance.at += replayed.origin;
    for (std::optional<run::Time>* at : {&when.certain, &when.uncertain}) {
      if (*at) **at += replayed.origin;
    }
    const WhenReport report{kept.name(), std::move(when), std::move(replayed.steps)};
    if (StopOnSignal::asked() && !report.when.certain) return console.err << "clio: interrupted\n", ExitStatus::undecided;
    console.out << (json_ ? report.json() + "\n" : report.text()) << std::flush;
    try {
      if (report.add_to_page(kept.folder() / "report.html")) console.err << "\nThe plot is in " << folder_ << "/report.html.\n";
    } catch (const std::runtime_error& error) {
      throw UsageError(error.what());
    }
    return ExitStatus::holds;
  }

  std::string folder_, at_, node_;
  DebuggerStop stop_;
  bool when_ = false, json_ = false, whole_ = false;
};

}  // namespace

std::unique_ptr<Command> add_debug(CLI::App& program) { return std::make_unique<DebugCommand>(program); }

}  // namespace clio
