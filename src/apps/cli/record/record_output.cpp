// Tested by tests/apps/cli/transcripts/record.txt and record_clients.txt.

#include "src/apps/cli/record/record_output.hpp"

#include <filesystem>
#include <ostream>
#include <system_error>

#include "checker/check.hpp"
#include "checker/models/catalogue.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

UsageError old_journal_error(const std::string& out) {
  return UsageError{out +
                    ".rec is the recording of an unfinished run; check it with 'clio check', or move it elsewhere before you record again"};
}

}  // namespace

std::string statuses_text(std::size_t ok, std::size_t failed, std::size_t unknown) {
  std::string text = std::to_string(ok) + " ok";
  if (failed > 0) text += ", " + std::to_string(failed) + " failed";
  if (unknown > 0) text += ", " + std::to_string(unknown) + " unknown";
  return text;
}

std::string statuses_of(const store::RunResult& run) {
  std::size_t ok = 0, failed = 0, unknown = 0;
  for (const store::Recorded& operation : run.operations) {
    switch (operation.status) {
      case store::Completed::Status::ok: ++ok; break;
      case store::Completed::Status::fail: ++failed; break;
      case store::Completed::Status::unknown: ++unknown; break;
    }
  }
  return statuses_text(ok, failed, unknown);
}

void write_coverage(run::Coverage coverage, const History& history, OutputFile& file) {
  coverage.gaps = gaps_of(history, catalogue());
  file.stream() << json_text(coverage);
  file.commit();
}

void refuse_old_journal(const std::string& out) {
  if (Journal::left_behind(out)) throw old_journal_error(out);
}

std::unique_ptr<Journal> journal_for(const std::string& out, const std::string& name, const std::string& about, Journal::Initial initial,
                                     const std::string& object, Journal::Clock clock) {
  std::error_code unknown;
  // Nothing can stand beside a device or a pipe.
  const bool device = std::filesystem::exists(out, unknown) && !std::filesystem::is_regular_file(out, unknown);
  try {
    return std::make_unique<Journal>(device ? "-" : out, name, about, std::move(initial), object, std::move(clock));
  } catch (const std::system_error& error) {
    if (error.code() == std::errc::file_exists) throw old_journal_error(out);
    throw UsageError(std::string("the run cannot be recorded: ") + error.what());
  }
}

void refuse_change_of_scenario(std::string_view setting) {
  if (setting != "protocol" && setting != "nodes" && setting != "clients" && setting != "keys") return;
  throw UsageError("--" + std::string(setting) +
                   " cannot be used with this scenario, because the scenario's operations and faults depend on that setting");
}

ExitStatus compare_with(const ScenarioStory& scenario, RunOutcome outcome, const History& history, std::ostream& out) {
  ExitStatus status = ExitStatus::holds;
  const auto line = [&](const std::string& what, const std::string& found, const std::string& required) {
    out << "  " << padded(what, 22) << padded(found, 11)
        << (found == required ? "as expected" : "FAILED: the scenario requires '" + required + "'") << '\n';
    if (found != required) status = worse(status, ExitStatus::violated);
  };
  const auto held = [](bool is_true) { return is_true ? "held" : "broken"; };
  const auto yes = [](bool is_true) { return is_true ? "yes" : "no"; };
  if (!outcome.of_servers || outcome.only_asserts) {
    line(outcome.of_servers ? "assertions" : "invariants", held(outcome.intact), held(scenario.invariants));
  } else {
    line("servers kept running", yes(outcome.intact), yes(scenario.invariants));
  }
  line("store recovered", yes(outcome.available), yes(scenario.available));

  std::vector<const Model*> models;
  models.reserve(scenario.expect.size());
  for (const auto& [id, holds] : scenario.expect) models.push_back(model_named(id));
  const std::vector<Verdict> verdicts = check(history, models, {.explain = false, .future_reads = FutureReads::forbidden});
  for (std::size_t i = 0; i < verdicts.size(); ++i) {
    if (verdicts[i].answer == Answer::unknown) status = worse(status, ExitStatus::undecided);
    line(std::string(models[i]->id), std::string(name_of(verdicts[i].answer)),
         std::string(name_of(scenario.expect[i].second ? Answer::satisfied : Answer::violated)));
  }
  return status;
}

}  // namespace clio
