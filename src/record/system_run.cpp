// Tested by tests/systems/.
#include "src/record/system_run.hpp"

#include <algorithm>
#include <memory>
#include <system_error>
#include <utility>

#include "adapters/format.hpp"
#include "adapters/input/temporary.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/text/shell_word.hpp"
#include "src/record/history_of_run.hpp"
#include "src/record/servers.hpp"

namespace clio {

store::RunConfig default_system_config() {
  store::RunConfig config = default_client_config();
  config.options.nodes = 3;
  config.workload.operations = 2000;
  config.workload.think = 20 * store::kMillisecond;
  config.duration = 10 * store::kSecond;
  config.settle = store::kSecond;
  return config;
}

Result<ClientRunResult, std::string> run_system(const store::RunConfig& config, const SystemRun& run, ClientRunHooks hooks) {
  const Result<SystemProgram, std::string> program = SystemProgram::named(run.system);
  if (!program) return Unexpected(program.error());
  std::string settings;
  if (!run.reads.empty()) settings += " --reads " + run.reads;
  if (!run.object.empty()) settings += " --object " + shell_quoted(run.object);
  if (run.reads == "any") {
    hooks.random_replicas =
        run.at.empty() ? config.options.nodes : 1 + static_cast<std::size_t>(std::count(run.at.begin(), run.at.end(), ','));
  }
  if (!run.at.empty()) return run_clients(config, "exec " + program->line("client", settings + " --at " + shell_quoted(run.at)), hooks);

  settings += " --nodes " + std::to_string(config.options.nodes);
  std::unique_ptr<TemporaryFolder> folder;
  try {
    folder = std::make_unique<TemporaryFolder>();
  } catch (const std::system_error& error) {
    return Unexpected(std::string("no temporary folder: ") + error.what());
  }
  const Result<std::unique_ptr<Servers>, std::string> servers = Servers::start(*program, settings, folder->path().string(), config);
  if (!servers) return Unexpected("the servers cannot be started: " + servers.error());
  hooks.record = [&servers, record = std::move(hooks.record)](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
    Recorder& recorder = record(std::move(initial), std::move(clock));
    (*servers)->begin();
    return recorder;
  };
  hooks.healed = [&servers] { return (*servers)->healed(); };
  hooks.recovered = [&servers] { return (*servers)->recovered(); };
  Result<ClientRunResult, std::string> result =
      run_clients(config, "exec " + program->line("client", settings + " " + (*servers)->arguments()), hooks);
  if (result) {
    result->events = (*servers)->events();
    result->faults = (*servers)->faults();
  }
  return result;
}

Result<RecordedRun, std::string> record_system(const store::RunConfig& config, const SystemRun& run, const std::string& path,
                                               std::size_t transaction_max) {
  const std::shared_ptr<const UserObject> text = run.object.empty() ? nullptr : object_named_or_built_in(run.object);
  const std::unique_ptr<ObjectWorkload> workload = text ? std::make_unique<ObjectWorkload>(*text) : nullptr;
  std::unique_ptr<Journal> journal;
  std::string said;
  const ClientRunHooks hooks{.record = [&](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
                               journal = std::make_unique<Journal>(path, run.system + ", seed " + std::to_string(config.seed), "",
                                                                   std::move(initial), run.object, std::move(clock));
                               return journal->recorder();
                             },
                             .said = [&](const std::string& line) { said += "\n" + line; },
                             .workload = workload.get(),
                             .built_in = true,
                             .transaction_max = transaction_max};
  Result<ClientRunResult, std::string> result = run_system(config, run, hooks);
  if (!result) return Unexpected(result.error() + said);
  if (!result->stopped.empty()) return Unexpected(result->stopped);
  Result<Loaded, std::vector<InputError>> loaded = load(journal->path(), format_named("recording"));
  if (!loaded) return Unexpected(journal->path() + ": " + loaded.error().front().message);
  History history = with_faults(std::move(loaded->history), result->faults);
  return RecordedRun{std::move(result).value(), std::move(history)};
}

}  // namespace clio
