// Tested by tests/gate/maelstrom_test.cpp.
#include "src/gate/maelstrom_failure.hpp"

#include <fstream>
#include <system_error>

#include "src/gate/maelstrom_run.hpp"
#include "src/gate/run_difference.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

/// Counts the operations, final ones included, and the faults in a run's trace.
void count_traced(const fs::path& folder, std::size_t& operations, std::size_t& faults) {
  std::ifstream trace(folder / "trace.jsonl");
  for (std::string line; std::getline(trace, line);) {
    const std::string_view event = std::string_view(line).substr(line.find(',') + 1);  // it follows the time
    if (event.starts_with(R"("event":"invoked")")) ++operations;
    if (event.starts_with(R"("event":"fault")")) ++faults;
  }
}

/// Makes the run again with --shrink-limit. The second run stays only if it differs.
void repeat_and_shrink(const ServerRuns& runs, const fs::path& folder, Failure& failure) {
  const fs::path second = folder / kSecondRun;
  const auto stopped = [&] { return runs.stop != nullptr && runs.stop->load() != 0; };
  const auto began = std::chrono::steady_clock::now();
  if (!fs::exists(second)) {
    const ShellEnd end = stopped() ? ShellEnd{} : store_maelstrom_run(runs, second, runs.config.server_shrink_limit);
    if (stopped() || end.grade != Grade::passed) {
      failure.shrinking = stopped() ? "the gate was interrupted" : end.how;
      fs::remove_all(second);
      return;
    }
  }
  if (const std::string difference = first_difference(folder, second); !difference.empty()) {
    failure.difference = difference + " The run is not shrunk.";
    return;
  }
  if (std::chrono::steady_clock::now() - began >= runs.config.server_shrink_limit) failure.shrinking = "limits.shrink was reached";
  if (maelstrom_results(second / "smallest") && fs::exists(second / "report.html")) {
    for (const char* file : {"smallest", "report.html", "output.txt", "jepsen.log"}) fs::rename(second / file, folder / file);
  }
  fs::remove_all(second);
}

std::optional<History> violating_history(const ServerRuns& runs, const fs::path& file, const Model& model) {
  Result<History, std::string> history = maelstrom_history(runs.one, file);
  if (!history || check(*history, model, check_options(runs.config, false)).answer != Answer::violated) return std::nullopt;
  return std::move(history).value();
}

}  // namespace

std::optional<History> look_into_maelstrom(const ServerRuns& runs, const Run& run, Evidence& evidence, Failure& failure) try {
  const fs::path folder = fs::absolute(evidence.folder() / failure.folder);
  const std::optional<MaelstromResults> results = maelstrom_results(folder);
  failure.history = "history.edn";
  if (!results || run.grade == Grade::not_run || run.grade == Grade::cut_short) return std::nullopt;
  if (runs.one.simulated_servers) repeat_and_shrink(runs, folder, failure);

  if (run.grade == Grade::server_exited) failure.model = nullptr;
  if (run.invalid && failure.model == nullptr) {
    if (failure.what.empty()) failure.what = results->text;
    if (contains(run.violated, model_named(results->kind))) failure.model = model_named(results->kind);
    if (failure.model != nullptr && run.grade != Grade::not_the_same) failure.what = results->kind + " is violated";
  }
  std::optional<History> history;
  if (const std::optional<MaelstromResults> smallest = maelstrom_results(folder / "smallest")) {
    count_traced(folder, failure.operations_before, failure.faults_before);
    count_traced(folder / "smallest", failure.operations_after, failure.faults_after);
    if (failure.model != nullptr) history = violating_history(runs, folder / "smallest/history.edn", *failure.model);
    if (history) failure.history = "smallest/history.edn";
    if (!history) failure.remarks.push_back("In smallest/history.edn: " + smallest->text);
  }
  if (failure.model != nullptr && !history) history = violating_history(runs, folder / "history.edn", *failure.model);
  if (run.grade == Grade::violated && !results->invalid && runs.one.simulated_servers) failure.shrinking = "only invalid runs are shrunk";
  if (!results->stricter.empty()) failure.remarks.push_back("Clio is stricter than Maelstrom here. " + results->stricter);
  return history;
} catch (const std::system_error& error) {
  throw UnwritableEvidence(std::string("a run cannot be shrunk: ") + error.what());
}

}  // namespace clio::gate
