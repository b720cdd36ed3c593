// Tested by tests/testing/gate/gate_test.cpp.
#include "src/testing/subjects/command.hpp"

#include "base/text/shell_word.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/subjects/shell_run.hpp"

namespace clio::run {

CommandSubject::CommandSubject(std::string command, const Reading& reading)
    : Subject({.files = {.history = reading.format.empty() || reading.format == "native" ? "history.jsonl" : "history"}}, reading),
      command_(std::move(command)) {}

std::string filled_in(std::string command, std::uint64_t seed, const std::string& history) {
  replace_all(command, "{seed}", std::to_string(seed));
  replace_all(command, "{out}", history);
  return command;
}

RunRecord CommandSubject::run(const Scenario& scenario, const Site& site) const {
  const std::string history = shell_quoted(site.folder.string()) + "/" + traits().files.history;
  const Result<Ending, RunRecord> end = run_shell(filled_in(command_, scenario.seed, history), site);
  Secrets(command_).hide_in_files(site.folder / kOutputFile);
  if (!end || !end->has_status(0)) return end ? failed_command(*end) : end.error();
  RunRecord record = stored(site.folder / traits().files.history, reading());
  if (record.history) record.remarks = record.history->header().notes;
  return record;
}

TestDescription CommandSubject::test_of(const Scenario& /*scenario*/) const {
  return {.what = HistoryCommand{command_}, .runtime = RuntimeKind::tcp};
}

Subject::Description CommandSubject::describe(std::optional<std::uint64_t> /*seed*/) const {
  return {.command = Secrets(command_).hidden_in_command(command_)};
}

}  // namespace clio::run
