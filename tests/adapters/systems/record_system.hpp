#pragma once

#include <memory>
#include <string>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"
#include "src/simulator/run/in_history.hpp"
#include "src/simulator/servers/system_run.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {

struct RecordedRun {
  ClientRunResult result;
  History history;
};

/// Calls run_system() and loads the recorded history. The workload must use registers or another built-in object. The recording is kept at
/// `path`.
inline Result<RecordedRun, std::string> record_system(const run::Scenario& config, const SystemRun& run, const std::string& path) {
  const std::shared_ptr<const UserObject> text =
      config.workload.object.empty() ? nullptr : object_named_or_built_in(config.workload.object);
  const std::unique_ptr<ObjectWorkload> workload = text ? std::make_unique<ObjectWorkload>(*text) : nullptr;
  std::unique_ptr<Journal> journal;
  std::string said;
  const ClientRunHooks hooks{.record = [&](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
                               journal = std::make_unique<Journal>(path, run.servers.system + ", seed " + std::to_string(config.seed), "",
                                                                   std::move(initial), config.workload.object, std::move(clock));
                               return journal->recorder();
                             },
                             .said = [&](const std::string& line) { said += "\n" + line; },
                             .workload = workload.get(),
                             .built_in = true};
  Result<ClientRunResult, std::string> result = run_system(config, run, hooks);
  if (!result) return Unexpected(result.error() + said);
  if (!result->stopped.empty()) return Unexpected(result->stopped);
  Result<Loaded, std::vector<InputError>> loaded = load(journal->path(), format_named("recording"), {.allow_untested = true});
  if (!loaded) return Unexpected(journal->path() + ": " + loaded.error().front().message);
  History history = with_faults(std::move(loaded->history), result->faults);
  return RecordedRun{std::move(result).value(), std::move(history)};
}

}  // namespace clio
