// Tested by tests/maelstrom/command_test.cpp.
#include "src/cli/maelstrom_seed.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <ostream>

#include "adapters/text/shell_word.hpp"
#include "src/cli/maelstrom_replay.hpp"
#include "src/maelstrom/failure_place.hpp"
#include "src/maelstrom/page.hpp"
#include "src/maelstrom/shrink.hpp"
#include "src/maelstrom/store_folder.hpp"
#include "src/text/joined.hpp"
#include "src/text/secrets.hpp"
#include "src/text/words.hpp"

namespace clio::maelstrom::cli {
namespace {

/// Passes everything on to two streams, and flushes the first after each line.
class TwoStreams final : public std::streambuf {
 public:
  TwoStreams(std::ostream& first, std::ostream& second) : first_(first), second_(second) {}

 protected:
  std::streamsize xsputn(const char* text, std::streamsize size) override {
    first_.write(text, size);
    second_.write(text, size);
    if (size > 0 && text[size - 1] == '\n') first_.flush();
    return size;
  }
  int_type overflow(int_type next) override {
    const char one = traits_type::to_char_type(next);
    if (next != traits_type::eof()) xsputn(&one, 1);
    return traits_type::not_eof(next);
  }

 private:
  std::ostream& first_;
  std::ostream& second_;
};

Run stored_new_run(const Test& test, const Outputs& outputs) {
  Result<Run, std::string> run = run_test(test, outputs);
  if (!run) throw NoRun(run.error());
  store_run(outputs.folder, options_of(test), *run);
  return std::move(run).value();
}

Analysis stored_analysis(const Test& test, const Run& run, const std::filesystem::path& folder) {
  Analysis analysis = analyze(test, run, Depth::everything, (folder / "history.edn").string());
  store_results(folder, analysis);
  return analysis;
}

std::string scenario_size(const Scenario& scenario) {
  return counted(scenario.operations.size(), "operation") + " and " + counted(scenario.faults.size(), "fault");
}

}  // namespace

int status_of(const Run& run, const Analysis& analysis) {
  const auto crash = [](const Mistake& mistake) { return mistake.weight == Mistake::Weight::crash; };
  if (std::any_of(run.mistakes.begin(), run.mistakes.end(), crash) || !run.abandoned.empty()) return kBroken;
  return analysis.validity == Validity::valid ? kValid : analysis.validity == Validity::invalid ? kInvalid : kUnknown;
}

std::string last_lines(const Analysis& analysis) {
  const std::string map = analysis.results_edn + (analysis.results_edn.ends_with('\n') ? "\n\n" : "\n\n\n");
  if (analysis.validity == Validity::valid) return map + "Everything looks good! ヽ(‘ー`)ノ\n";
  if (analysis.validity == Validity::invalid) return map + "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻\n";
  return map + "Errors occurred during analysis, but no anomalies found. ಠ~ಠ\n";
}

std::string first_lines(const Request& request, std::uint64_t seed, std::size_t count) {
  const Test& test = request.test;
  std::string text = "Testing " + shell_quoted(test.bin) + " with " + std::string(name_of(test.workload)) + " on " +
                     counted(test.nodes.size(), "node") + ", ";
  text += count == 1 ? "seed " + std::to_string(seed) : "seeds " + std::to_string(seed) + " to " + std::to_string(seed + count - 1);
  text += test.runtime == RuntimeKind::sim ? ".\nTime is simulated, so --seed repeats a run.\n"
                                           : ".\nTime is real, so --seed does not repeat a run exactly: " + request.why_real + ".\n";
  const std::string faults = joined(test.nemeses, ", ", [](Nemesis nemesis) { return name_of(nemesis); });
  text += "Faults: " + (test.scenario ? "those of the scenario" : faults.empty() ? "none" : faults) + ".\n";
  if (!has_usual_names(test)) text += "Names of the nodes: " + joined(test.nodes, ", ") + ".\n";
  if (!test.arguments.empty()) {
    const auto quoted = [](const std::string& word) { return shell_quoted(word); };
    text += "Each node runs: " + Secrets(shell_quoted(test.bin) + " " + joined(test.arguments, " ", quoted)).command() + "\n";
  }
  for (const std::string& warning : request.warnings) text += "!" + wrapped(printable(warning), 100, "  ").substr(1) + "\n";
  return text;
}

SeedRun::SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen)
    : request_(request), test_(request.test), folder_(std::move(folder)), screen_(screen), log_(folder_ / "jepsen.log") {
  if (!log_) throw UnwritableStore(folder_ / "jepsen.log", std::strerror(errno));
  test_.seed = seed;
  log_ << first_lines(request, seed, 1) << std::flush;
  if (test_.scenario) write_stored(folder_ / "scenario.json", request.scenario_file);  // its path may lead through a link that has moved

  TwoStreams both(screen_.out, log_);
  std::ostream echo(&both);
  run_ = stored_new_run(test_, {.folder = folder_,
                                .log_stderr = request.log_stderr ? &echo : nullptr,
                                .log_net_send = request.log_net_send ? &echo : nullptr,
                                .log_net_recv = request.log_net_recv ? &echo : nullptr,
                                .progress = screen_.progress});
  if (run_.signal == 0) analysis_ = stored_analysis(test_, run_, folder_);
}

int SeedRun::status() const { return run_.signal != 0 ? kSignalled + run_.signal : status_of(run_, analysis_); }

std::string SeedRun::summary() const {
  const std::string seed = "Seed " + std::to_string(test_.seed);
  if (run_.signal != 0) return seed + " was interrupted.";
  if (status() == kValid) return seed + " is valid.";
  const std::string why = analysis_.findings.empty() ? run_.abandoned : analysis_.findings.front().text;
  return seed + (analysis_.validity == Validity::invalid ? " is invalid: " : " is undecided: ") + why.substr(0, why.find('\n'));
}

void SeedRun::say(const std::string& text) {
  log_ << text << std::flush;
  screen_.out << text << std::flush;
}

void SeedRun::say_findings(const Analysis& analysis, const Run& run) {
  print_findings(log_, analysis, run, false);
  print_findings(screen_.out, analysis, run, screen_.coloured);
  say("");
}

std::optional<SeedRun::Smallest> SeedRun::find_smallest() {
  const auto finding = std::find_if(analysis_.findings.begin(), analysis_.findings.end(),
                                    [](const Finding& one) { return one.validity == Validity::invalid; });
  const bool wanted = test_.runtime == RuntimeKind::sim && request_.shrink_limit.count() > 0;
  if (!wanted || finding == analysis_.findings.end() || !run_.abandoned.empty()) return std::nullopt;

  const std::string limit = short_decimals(static_cast<double>(request_.shrink_limit.count()) / 1000, 3);
  say("\nShrinking " + scenario_size(run_.scenario) + " for up to " + limit + " s (--shrink-limit; Ctrl-C ends it early).\n");
  const Shrunk shrunk = shrink(test_, run_, *finding, request_.shrink_limit);
  const char* const not_repeated =
      "The failure did not repeat, so the nodes depend on something outside the simulator (docs/simulator.md).\n";
  if (!shrunk.repeatable) {
    say(not_repeated);
    return std::nullopt;
  }
  if (shrunk.scenario == run_.scenario) {
    say("No smaller run fails like it" + (shrunk.unfinished.empty() ? "" : " so far: " + shrunk.unfinished) + ".\n");
    return std::nullopt;
  }

  Test test = test_;
  test.scenario = shrunk.scenario;
  const std::filesystem::path folder = folder_ / "smallest";
  write_stored(folder / "scenario.json", scenario_text(shrunk.scenario, test));
  Smallest smallest{.run = stored_new_run(test, {.folder = folder}), .analysis = {}};
  const bool interrupted = smallest.run.signal != 0;
  if (!interrupted) smallest.analysis = stored_analysis(test, smallest.run, folder);
  if (same_failure(smallest.analysis.findings, *finding) == nullptr) {
    say(interrupted ? "The smallest run was interrupted.\n" : not_repeated);
    std::filesystem::remove_all(folder);
    return std::nullopt;
  }
  say("\nAfter " + counted(shrunk.tried, "attempt") + ", the smallest run that fails has " + scenario_size(shrunk.scenario) + ":\n" +
      scenario_lines(shrunk.scenario, test));
  say(shrunk.unfinished.empty() ? "\n" : "There may be a smaller one: " + shrunk.unfinished + ".\n\n");
  say_findings(smallest.analysis, smallest.run);
  return smallest;
}

void SeedRun::write_report(const std::optional<Smallest>& smallest) const {
  std::vector<ShownRun> runs;
  if (smallest) runs.push_back({"The smallest run that fails", smallest->run, smallest->analysis, folder_ / "smallest"});
  runs.push_back({"The whole run", run_, analysis_, folder_});
  write_stored(folder_ / "report.html", [&](std::ostream& out) { write_page(out, test_, runs); });
}

void SeedRun::close_log() {
  log_ << "\n" << last_lines(analysis_);
  log_.close();
  if (!log_) throw UnwritableStore(folder_ / "jepsen.log", std::strerror(errno));
}

void SeedRun::finish_quietly() {
  print_findings(log_, analysis_, run_, false);
  write_report(std::nullopt);
  close_log();
}

void SeedRun::finish() {
  if (run_.signal != 0) {
    say("\nThe run was interrupted and is not judged. What it has written is in " + folder_.string() + ".\n");
    return;
  }
  say("\n");
  say_findings(analysis_, run_);
  const std::optional<Smallest> smallest = find_smallest();
  write_report(smallest);
  if (status() != kValid) {
    write_repro_script(request_, test_, folder_);
    say("\nTo run seed " + std::to_string(test_.seed) + " again:\n  " +
        replay_command(request_, test_, test_.scenario ? folder_ / "scenario.json" : "") + "\n");
    if (smallest) say("To replay the smallest run:\n  " + replay_command(request_, test_, folder_ / "smallest" / "scenario.json") + "\n");
  }
  const std::string report = (folder_ / "report.html").string();
  say("Report: " + report + "\n");
  close_log();  // first, so that a full disk does not end with a green line
  screen_.out << "\n" << last_lines(analysis_) << std::flush;
  if (screen_.terminal == nullptr) return;
  if (!request_.warnings.empty() || (status() == kValid && !run_.mistakes.empty()))
    *screen_.terminal << "\nSee the warnings (!) above the map." << std::endl;
  if (status() == kValid) return;
  *screen_.terminal << "\n" << summary() << "\nThe explanation and the replay command are above the map. Report: " << report << std::endl;
}

}  // namespace clio::maelstrom::cli
