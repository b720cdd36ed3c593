// Shrinking a run of simulated servers. The shrinker (shrink.cpp) chooses what to try; each try is a `clio record --scenario` process.
//
// Tested by tests/gate/servers_test.cpp.
#include "src/gate/smallest_servers.hpp"

#include <fstream>

#include "adapters/input/temporary.hpp"
#include "checker/check.hpp"
#include "src/gate/external.hpp"
#include "src/gate/file_text.hpp"
#include "src/gate/run_difference.hpp"
#include "src/gate/shrink.hpp"
#include "src/record/client_run.hpp"
#include "src/record/scenario.hpp"
#include "src/record/server_faults.hpp"
#include "src/text/joined.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

/// Says which faults the smallest run needs, as far as replays have shown it.
std::string needed_faults_text(const Shrunk& shrunk) {
  if (shrunk.needed.empty() && shrunk.untested.empty()) return "It fails without any fault.";
  std::vector<std::string> sentences;
  if (shrunk.needed.size() == 1) sentences.push_back("The smallest run does not fail without this fault: " + shrunk.needed.front() + ".");
  if (shrunk.needed.size() > 1)
    sentences.push_back("The smallest run does not fail if any one of these faults is left out: " + joined(shrunk.needed, "; ") + ".");
  if (!shrunk.untested.empty()) sentences.push_back("No replay has shown whether it needs: " + joined(shrunk.untested, "; ") + ".");
  return joined(sentences, " ");
}

class ServerShrinking {
 public:
  ServerShrinking(const ServerRuns& runs, Evidence& evidence, Failure& failure)
      : runs_(runs), evidence_(evidence), failure_(failure), folder_(fs::absolute(evidence.folder() / failure.folder)) {}

  std::optional<SmallestRun> run() {
    if (!repeats() || (failure_.model == nullptr && failure_.grade != Grade::server_exited && failure_.grade != Grade::not_available))
      return std::nullopt;
    exit_ = first_exit(folder_ / "trace.jsonl");
    store::RunConfig config = runs_.one.config;
    config.protocol = nullptr;
    config.seed = runs_.seed;
    config.plan = plan_of_clients(config);
    config.schedule = schedule_of_servers(config);
    const auto replay = [this](const store::RunConfig& candidate) { return tried(candidate, TemporaryFolder(), ServerRuns::Traced::no); };
    const Replayed original = judged(config, folder_, Servers::failed);
    if (original.outcome != Replayed::Outcome::fails) return not_shrunk("no counterexample was found within limits.timeout");
    return kept(shrink_run(config, original, replay, runs_.config.server_shrink_limit, runs_.stop));
  }

 private:
  [[nodiscard]] bool stopped() const { return runs_.stop != nullptr && runs_.stop->load() != 0; }

  std::nullopt_t not_shrunk(const char* why) {
    failure_.shrinking = stopped() ? "the gate was interrupted" : why;
    return std::nullopt;
  }

  /// Whether a second run has the same history, logs and trace. A run that was made without a trace needs two more.
  bool repeats() {
    const fs::path second = folder_ / kSecondRun;
    std::string difference = fs::exists(second) ? first_difference(folder_, second) : "";
    for (int left = fs::exists(folder_ / "trace.jsonl") ? 1 : 2; left > 0 && difference.empty(); --left) {
      difference = runs_.repeat(folder_);
      if (!stopped()) continue;
      evidence_.remove(failure_.folder + "/" + kSecondRun);  // the signal may have ended it
      not_shrunk("");
      return false;
    }
    if (!difference.empty()) failure_.difference = difference + " The run is not shrunk.";
    return difference.empty();
  }

  Replayed tried(const store::RunConfig& config, const TemporaryFolder& folder, ServerRuns::Traced traced) const {
    std::ofstream(folder / "smallest.json") << scenario_json({.name = {}, .about = {}, .config = config, .expect = {}});
    if (failure_.model == nullptr) traced = ServerRuns::Traced::yes;  // only the trace says how a server ended
    const ShellEnd end = runs_.record(folder.path(), traced, folder / "smallest.json");
    if (!end.has_status(0) && !end.has_status(1)) return {};
    return judged(config, folder.path(), end.has_status(1) ? Servers::failed : Servers::fine);
  }

  /// What the exit status of `clio record` says.
  enum class Servers : std::uint8_t { fine, failed };
  [[nodiscard]] Replayed judged(const store::RunConfig& config, const fs::path& folder, Servers servers) const {
    const Result<History, std::string> history = history_in_file(runs_.one, (folder / "history.jsonl").string());
    if (!history) return {};
    if (failure_.model != nullptr) {
      const Verdict verdict = check(*history, *failure_.model, check_options(runs_.config, true));
      if (verdict.answer == Answer::satisfied) return {.outcome = Replayed::Outcome::passes};
      if (verdict.answer != Answer::violated) return {};
      return failing_run(config, *history, verdict.counterexample ? verdict.counterexample->operations : std::vector<OpId>());
    }
    const std::optional<ServerExit> exit = first_exit(folder / "trace.jsonl");
    const bool same = exit_ ? exit && exit->how == exit_->how : servers == Servers::failed && !exit;
    return same ? failing_run(config, *history, {}, exit ? exit->at : Replayed::kEnd) : Replayed{.outcome = Replayed::Outcome::passes};
  }

  /// Makes the smallest run once more, with its trace, and keeps its files.
  std::optional<SmallestRun> kept(const Shrunk& shrunk) {
    const TemporaryFolder made;
    if (tried(shrunk.config, made, ServerRuns::Traced::yes).outcome != Replayed::Outcome::fails)
      return not_shrunk("the shrunk run did not fail again");
    const std::string smallest = failure_.folder + "/smallest";
    SmallestRun run{history_in_file(runs_.one, made / "history.jsonl").value(), file_text(made / "trace.jsonl")};
    evidence_.write(smallest + ".json", file_text(made / "smallest.json"));
    evidence_.write(smallest + ".jsonl", file_text(made / "history.jsonl"));
    evidence_.write(smallest + "-trace.jsonl", run.trace);
    fs::copy(made / "logs", folder_ / "smallest-logs", fs::copy_options::recursive);
    note_sizes(shrunk, failure_);
    failure_.needed_faults = shrunk.needed;
    failure_.cause = needed_faults_text(shrunk);
    return run;
  }

  const ServerRuns& runs_;
  Evidence& evidence_;
  Failure& failure_;
  const fs::path folder_;
  std::optional<ServerExit> exit_;  ///< in the original run
};

}  // namespace

std::optional<SmallestRun> shrink_servers(const ServerRuns& runs, Evidence& evidence, Failure& failure) try {
  return ServerShrinking(runs, evidence, failure).run();
} catch (const std::system_error& error) {
  throw UnwritableEvidence(std::string("a run cannot be shrunk: ") + error.what());
}

}  // namespace clio::gate
