// Tested by tests/testing/maelstrom/command_test.cpp.
#include "src/apps/cli/maelstrom/maelstrom_seed.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <ostream>

#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/apps/cli/maelstrom/maelstrom_replay.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/scenario/time_units.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/claims.hpp"
#include "src/testing/maelstrom/page.hpp"
#include "src/testing/maelstrom/run_record.hpp"
#include "src/testing/maelstrom/swarm.hpp"
#include "src/testing/saved_runs/saved_run.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "src/testing/search/shrink.hpp"
#include "src/testing/subjects/maelstrom_nodes.hpp"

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

std::string scenario_size(const Scenario& scenario) {
  return counted(scenario.plan->size(), "operation") + " and " + counted(scenario.schedule->size(), "fault");
}

}  // namespace

int status_of(const Run& run, const Analysis& analysis) {
  const auto crash = [](const Mistake& mistake) { return mistake.weight == Mistake::Weight::crash; };
  if (std::ranges::any_of(run.mistakes, crash) || !run.abandoned.empty()) return kBroken;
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
  text += test.runtime == RuntimeKind::sim
              ? ".\nTime is simulated, so --seed reproduces a run.\n"
              : ".\nThe test runs in real time (" + request.why_real + "), so --seed does not reproduce a run exactly.\n";
  const std::string faults = test.swarm ? test.swarm->list + ", at a time scale of " + milliseconds_text(test.swarm->scale)
                                        : joined(test.nemeses, ", ", nemesis_name);
  text += "Faults: " + (test.scenario ? "from the scenario" : faults.empty() ? "none" : faults) + ".\n";
  if (const Clients clients = clients_of(test); clients != Clients::as_in_maelstrom) {
    text += "Models: " + joined(test.consistency_models, ", ") + ". ";
    text += clients == Clients::moving ? "Clients move between nodes.\n" : "Each client stays at one node.\n";
  }
  if (count == 1 && !test.scenario && has_episodes(with_seed(test, seed))) {
    text += "This seed runs episodes, which hide single writes from single nodes (docs/swarm.md).\n";
  } else if (test.swarm && count == 1) {
    Test drawn = with_seed(test, seed);
    drawn.given.insert(std::begin(kDrawnOptions), std::end(kDrawnOptions));
    text += "Options generated from the seed: " + Secrets(joined(options_of(drawn), " ")).command() + "\n";
  }
  if (!has_usual_names(test)) text += "Node names: " + joined(test.nodes, ", ") + ".\n";
  if (!test.arguments.empty()) {
    const auto quoted = [](const std::string& word) { return shell_quoted(word); };
    text += "Each node runs: " + Secrets(shell_quoted(test.bin) + " " + joined(test.arguments, " ", quoted)).command() + "\n";
  }
  for (const std::string& warning : request.warnings) text += "!" + wrapped(printable(warning), 100, "  ").substr(1) + "\n";
  return text;
}

SeedRun::SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen)
    : request_(request), test_(with_seed(request.test, seed)), folder_(std::move(folder)), screen_(screen) {
  open_log();
  if (test_.scenario) write_stored(folder_ / "scenario.json", request.scenario_file);  // its path may lead through a link that has moved

  TwoStreams both(screen_.out, log_);
  std::ostream echo(&both);
  Result<JudgedRun, std::string> made = stored_new_run(test_, {.folder = folder_,
                                                               .log_stderr = request.log_stderr ? &echo : nullptr,
                                                               .log_net_send = request.log_net_send ? &echo : nullptr,
                                                               .log_net_recv = request.log_net_recv ? &echo : nullptr,
                                                               .progress = screen_.progress});
  if (!made) throw NoRun(made.error());
  whole_ = std::move(made).value();
  if (!request.record.empty()) write_record(request.record, record_of(test_, whole_.run, whole_.analysis.findings, request.locate));
}

SeedRun::SeedRun(const Request& request, std::uint64_t seed, std::filesystem::path folder, Screen screen, const run::RunRecord& record)
    : request_(request), test_(with_seed(request.test, seed)), folder_(std::move(folder)), screen_(screen) {
  open_log();
  Result<StoredRun, std::string> stored = read_stored_run(folder_);
  if (!stored) throw NoRun(stored.error());
  whole_ = judged_again(test_, std::move(stored->run), folder_);
  whole_.run.invoked = record.invoked;
  whole_.run.faults = record.schedule;
}

void SeedRun::open_log() {
  log_.open(folder_ / "jepsen.log");
  if (!log_) throw UnwritableStore(folder_ / "jepsen.log", std::strerror(errno));
  log_ << first_lines(request_, test_.seed, 1) << std::flush;
}

int SeedRun::status() const { return whole_.run.signal != 0 ? kSignalled + whole_.run.signal : status_of(whole_.run, whole_.analysis); }

std::string SeedRun::summary() const {
  const auto& [run, analysis, coverage] = whole_;
  const std::string seed = "Seed " + std::to_string(test_.seed);
  if (run.signal != 0) return seed + " was interrupted.";
  if (status() == kValid) return seed + " is valid.";
  const std::string why = analysis.findings.empty() ? run.abandoned : analysis.findings.front().text;
  return seed + (analysis.validity == Validity::invalid ? " is invalid: " : " is undecided: ") + why.substr(0, why.find('\n'));
}

void SeedRun::say(const std::string& text) {
  log_ << text << std::flush;
  out_ << text << std::flush;
}

void SeedRun::say_findings(const JudgedRun& judged) {
  print_findings(log_, judged.analysis, judged.run, false);
  print_findings(out_, judged.analysis, judged.run, screen_.coloured);
  say("");
}

std::optional<JudgedRun> SeedRun::find_smallest(const run::Subject& nodes) {
  const bool wanted = test_.runtime == RuntimeKind::sim && request_.shrink_limit.count() > 0;
  if (!wanted || whole_.analysis.validity != Validity::invalid || !whole_.run.abandoned.empty()) return std::nullopt;
  std::optional<StopOnSignal> signals(std::in_place);
  const std::vector<Finding>& findings = whole_.analysis.findings;
  run::RunRecord record = record_of(test_, whole_.run, findings);
  const std::string limit = short_decimals(static_cast<double>(request_.shrink_limit.count()) / 1000, 3);
  say("\nShrinking a run of " + scenario_size(as_run({}, record)) + " for up to " + limit +
      " s (set by --shrink-limit). Ctrl-C stops shrinking.\n");

  record = record_of(test_, whole_.run, findings, record.findings.front().code);
  const run::Finding finding = record.findings.front();
  const run::ShrinkOptions options{.site = {.folder = folder_, .stop = [] { return StopOnSignal::asked().load(); }},
                                   .limit = request_.shrink_limit};
  const run::Shrunk shrunk = shrink(nodes, test_.as_scenario(), {run::Trial::Outcome::fails, std::move(record), finding}, options);
  if (shrunk.repeats && shrunk.smallest == shrunk.whole) {
    say("Clio found no smaller run that fails in the same way" +
        (shrunk.unfinished.empty() ? "" : ". A smaller run may still exist: " + shrunk.unfinished) + ".\n");
    return std::nullopt;
  }
  signals.emplace();  // forgets a signal, so that the smallest run so far can be made once more
  if (!shrunk.repeats || !keep_smallest(nodes, shrunk.smallest, finding, options)) {
    say(StopOnSignal::asked()
            ? "The smallest run was interrupted.\n"
            : "The failure did not reproduce, so the nodes depend on something outside the simulator (docs/simulator.md).\n");
    return std::nullopt;
  }
  say("\nAfter " + counted(shrunk.tried, "attempt") + ", the smallest run that fails has " + scenario_size(shrunk.smallest) + ":\n" +
      scenario_lines(shrunk.smallest, test_));
  if (!shrunk.unfinished.empty())
    say("A smaller run may exist: " + shrunk.unfinished + ".\n" + wrapped(shrunk.needed_text(), 100, "") + "\n");
  say("\n");
  JudgedRun smallest = judged_again(test_, usable(read_stored_run(folder_ / "smallest")).run, folder_ / "smallest");
  say_findings(smallest);
  return smallest;
}

void SeedRun::tell_how_to_replay(const run::Subject& nodes, const std::optional<JudgedRun>& smallest) {
  namespace fs = std::filesystem;
  const std::string seed = "seed " + std::to_string(test_.seed);
  SavedRun saved = saved_run_of(nodes, test_.as_scenario(), folder_, SavedRun::Mode::maelstrom);
  const std::vector<run::Finding> findings = record_of(test_, whole_.run, whole_.analysis.findings).findings;
  if (nodes.traits().repeats && !findings.empty()) saved.failure = SavedFailure::of(findings.front());
  write_stored(folder_ / kSavedRunFile, saved_run_json(saved));
  write_stored(folder_ / kReplayScript, replay_script("Runs " + seed + " again", platform::own_program().string()));
  std::error_code ignored;
  fs::permissions(folder_ / kReplayScript, fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec, fs::perm_options::add,
                  ignored);
  say("\nTo run " + seed + " again:\n  " + replay_command(request_, test_, test_.scenario ? folder_ / "scenario.json" : "") + "\n");
  if (smallest) say("To replay the smallest run:\n  " + replay_command(request_, test_, folder_ / "smallest" / "scenario.json") + "\n");
  if (test_.runtime != RuntimeKind::sim) return;
  store_meta(test_.seed, folder_);
  say("To debug it:\n  clio debug " + shell_quoted(folder_.string()) + " --when\n");
}

void SeedRun::finish() {
  if (whole_.run.signal != 0) {
    say("\nThe run was interrupted and was not checked. Its files are in " + folder_.string() + ".\n");
    return;
  }
  say("\n");
  say_findings(whole_);
  const std::vector<Warning> warnings = status() == kValid ? run::coverage_warnings(whole_.coverage) : std::vector<Warning>();
  for (const Warning& warning : warnings) say("!" + wrapped(printable(warning.text), 100, "  ").substr(1) + "\n");
  const run::MaelstromNodes nodes(options_for_any_seed(request_), test_);
  const std::optional<JudgedRun> smallest = find_smallest(nodes);
  store_page(folder_, test_, whole_, smallest);
  if (status() != kValid && request_.into.empty()) tell_how_to_replay(nodes, smallest);
  const std::string report = (folder_ / "report.html").string();
  say("Report: " + report + "\n");
  log_ << "\n" << last_lines(whole_.analysis);
  log_.close();  // first, so that a full disk does not end with a green line
  if (!log_) throw UnwritableStore(folder_ / "jepsen.log", std::strerror(errno));
  out_ << "\n" << last_lines(whole_.analysis) << std::flush;
  if (screen_.terminal == nullptr) return;
  if (!request_.warnings.empty() || !warnings.empty() || (status() == kValid && !whole_.run.mistakes.empty()))
    *screen_.terminal << "\nSee the warnings (!) above the results map." << std::endl;
  if (status() == kValid) return;
  *screen_.terminal << "\n"
                    << summary() << "\nThe explanation and the replay command are above the results map. Report: " << report << std::endl;
}

}  // namespace clio::maelstrom::cli
