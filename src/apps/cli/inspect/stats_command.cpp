// clio stats: what can be counted in a history: sizes, concurrency, latency, staleness, which replicas answered.

#include <filesystem>
#include <ostream>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options/options.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/apps/cli/output/progress_line.hpp"
#include "src/analysis/draw/measures.hpp"
#include "src/analysis/judgement/replica_trace.hpp"
#include "src/analysis/report/html/shades.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/statistics_json.hpp"
#include "src/analysis/report/statistics_text.hpp"
#include "src/analysis/report/text.hpp"
#include "src/support/text/words.hpp"
#include "src/analysis/judgement/partial_logs.hpp"

namespace clio {
namespace {

constexpr const char* kStatsFooter = R"(Staleness is how far out of date a read's value was, in writes and in time. Clio reports a lower
bound, so the true staleness may be higher.

Examples:
  clio stats history.jsonl                      print the measurements
  clio stats --settled-after 5s history.jsonl   also count the lost writes
  clio stats --report plots.html run.jsonl      plot staleness, latency, throughput and availability

Exit status:
  0  every history was measured, even if a search reached a limit
  2  bad usage, unreadable input, or nothing to plot
  3  out of memory
  4  internal error)";

class StatsCommand final : public Command {
 public:
  explicit StatsCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("stats", "Measure size, concurrency, latency, staleness and lost writes");
    input_.add_paths(command);
    command.add_flag("--json", json_, "Print one line of JSON for each history");
    command.add_option("--report", report_, "Plot a single history. The extension of OUT selects the format: .html, .svg, or .json for the raw data")->type_name("OUT")->group(kPlots);
    command.add_option("--trace", trace_, "Use this trace from 'clio record --trace' to count lost writes, and to shade the faults in plots")->type_name("FILE")->group(kPlots);
    add_choice(command, "--unit", unit_, {"ns", "us", "ms", "s"}, "The unit of the history's times, for the axes")->default_str("from the file")->group(kPlots);
    colour_.add(command);
    limits_.add(command);
    command.get_option("--timeout")
        ->description("Stop each search after this time")
        ->default_str("no limit for k-atomicity; for the smallest staleness bound, " + std::to_string(kLeastBoundTime.count()) + " s plus " + std::to_string(kLeastBoundReadings) + " times the history's loading time");
    command.get_option("--memory")->description("Stop a search that needs more memory than this");
    input_.add_reading(command);
    command.footer(kStatsFooter);
  }

  ExitStatus run(Console& console) override {
    const Format* format = input_.format();
    ReadOptions reading = input_.read_options();
    const std::vector<Input> inputs = input_.inputs(console);
    if (report_.empty() && !unit_.empty()) throw UsageError("--unit applies only to plots; pass --report OUT");
    if (!trace_.empty() && inputs.size() != 1) throw UsageError("--trace requires a single history");
    if (!trace_.empty() && report_.empty() && !std::filesystem::exists(trace_)) throw UsageError("--trace: " + printable(trace_) + " does not exist");
    if (!report_.empty() && inputs.size() != 1) throw UsageError("--report requires a single history; found " + std::to_string(inputs.size()));
    if (!report_.empty() && !report_.ends_with(".html") && !report_.ends_with(".svg") && !report_.ends_with(".json")) throw UsageError("--report: found " + report_ + "; expected a name that ends with .html, .svg or .json");
    const Palette palette = colour_.palette(console);
    Outputs outputs(console, {inputs.front().path, trace_, input_.columns()});
    OutputFile* const plots = report_.empty() ? nullptr : &outputs.open({"--report", report_, kind_of(report_)});
    ProgressLine progress(console, inputs.size());
    Limits limits = limits_.limits();
    limits.progress = progress.engine();
    reading.jobs = limits.jobs;
    ExitStatus outcome = ExitStatus::holds;
    bool first = true;
    for (const Input& input : inputs) {
      progress.engine()->phase = "reading";
      const Result<std::string, InputError> text = text_of(input, format, reading, limits, plots, palette);
      progress.history_done();
      progress.clear();
      if (text) {
        console.out << (first || json_ ? "" : "\n") << *text << std::flush;
        first = false;
        continue;
      }
      if (json_) console.out << judgement_json({.path = input.path, .error = text.error()}) << '\n';
      console.out << std::flush;
      if (!json_) console.err << error_text(input.path, text.error()) << '\n';
      outcome = worse(outcome, ExitStatus::unusable);
    }
    return outcome;
  }

 private:
  static constexpr const char* kPlots = "Plots";
  static constexpr std::chrono::seconds kLeastBoundTime{2};
  static constexpr int kLeastBoundReadings = 20;

  static Derived kind_of(const std::string& path) { return path.ends_with(".html") ? Derived::page : path.ends_with(".svg") ? Derived::svg : Derived::charts; }

  Result<std::string, InputError> text_of(const Input& input, const Format* format, const ReadOptions& reading, const Limits& limits, OutputFile* plots, const Palette& palette) const {
    if (input.error) return Unexpected(*input.error);
    const Budget::Clock::time_point start = Budget::Clock::now();
    const Result<Loaded, std::vector<InputError>> loaded = load(input.path, format, reading);
    const std::chrono::nanoseconds for_least_bound = kLeastBoundTime + kLeastBoundReadings * (Budget::Clock::now() - start);
    if (!loaded) return Unexpected(loaded.error().front());
    limits.progress->phase = "counting";
    const History& log = loaded->history;
    MeasuredHistory measured{.statistics = statistics_of(log), .completed = completed_if_partial(log)};
    const auto doubt = log.header().partial == Partial::unsaid ? question_about_missing_writes(BaseRelations(log)) : std::nullopt;
    if (doubt) measured.completed = with_assumed_writes(log, Partial::unsaid);
    const History& history = measured.completed ? *measured.completed : log;
    const BaseRelations relations(history);
    measured.staleness = measure_staleness(relations);
    if (measured.staleness) measured.atomicity = decide_atomicity(relations, limits);
    Limits bounded = limits;
    bounded.time = limits.time.value_or(for_least_bound);
    const bool can_reread_trace = plots == nullptr || std::filesystem::is_regular_file(trace_);
    const std::string trace = trace_.empty() ? trace_beside(input.path) : can_reread_trace ? trace_ : "";
    measured.asynchrony = measure_asynchrony(history, bounded, replica_events_in_file(trace, history).get());
    if (plots) plot(input.path, history, measured.staleness, *plots);
    return json_ ? statistics_json(input.path, log, measured) + "\n" : statistics_text(input.path, log, measured, palette);
  }

  void plot(const std::string& path, const History& history, const std::optional<Staleness>& staleness, OutputFile& file) const {
    std::optional<Trace> trace;
    if (!trace_.empty()) {
      Result<Trace, InputError> read = trace_file(trace_, history);
      if (!read) throw UsageError(error_text(trace_, read.error()));
      trace = std::move(read).value();
    }
    const draw::MeasureOptions options{.unit = unit_, .faults = shades_of(trace, history)};
    std::vector<draw::Chart> charts = draw::charts_of(history, staleness, options);
    if (!report_.ends_with(".json")) std::stable_partition(charts.begin(), charts.end(), [](const draw::Chart& chart) { return chart.dots; });
    if (charts.empty()) throw UsageError("--report: " + path + " has nothing to plot: it has no timestamps, and no reads whose staleness can be measured");
    if (report_.ends_with(".json")) {
      file.stream() << draw::json_of(charts) << '\n';
    } else if (report_.ends_with(".svg")) {
      file.stream() << draw::svg_of(charts);
    } else {
      const std::string& name = history.header().name;
      file.stream() << draw::page_of(name.empty() ? path : name, path + ": " + counted(history.size(), "operation") + ". Staleness is a lower bound; the true value may be higher.", charts);
    }
    file.commit();
  }

  InputOptions input_;
  std::string report_, trace_, unit_;
  bool json_ = false;
  LimitOptions limits_;
  ColourOption colour_;
};

}  // namespace

std::unique_ptr<Command> add_stats(CLI::App& program) { return std::make_unique<StatsCommand>(program); }

}  // namespace clio
