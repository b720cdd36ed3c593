// Tested by tests/testing/gate/gate_test.cpp.
#include "src/testing/subjects/command.hpp"

#include "adapters/text/shell_word.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/subjects/shell_run.hpp"

namespace clio::run {

CommandSubject::CommandSubject(std::string command, const Reading& reading)
    : Subject({.files = {.history = reading.format.empty() || reading.format == "native" ? "history.jsonl" : "history"}}, reading),
      command_(std::move(command)) {}

std::string CommandSubject::filled_in(std::string command, std::uint64_t seed, const std::string& folder) const {
  replace_all(command, "{seed}", std::to_string(seed));
  replace_all(command, "{out}", folder + "/" + traits().files.history);
  return command;
}

RunRecord CommandSubject::run(const Scenario& scenario, const Site& site) const {
  const Result<Ending, RunRecord> end = run_shell(filled_in(command_, scenario.seed, shell_quoted(site.folder.string())), site);
  Secrets(command_).hide_in_files(site.folder / kOutputFile);
  if (!end || !end->has_status(0)) return end ? failed_command(*end) : end.error();
  RunRecord record = stored(site.folder / traits().files.history, reading());
  if (record.history) record.remarks = notes_of(record.history->header());
  return record;
}

Replay CommandSubject::replay(const Scenario& scenario, const std::string& /*file*/, const std::string& folder) const {
  const Secrets secrets(command_);
  return {filled_in(secrets.command(), scenario.seed, folder), !secrets.empty(), traits().files};
}

Subject::Description CommandSubject::describe(std::optional<std::uint64_t> /*seed*/) const {
  return {.command = Secrets(command_).command()};
}

}  // namespace clio::run
