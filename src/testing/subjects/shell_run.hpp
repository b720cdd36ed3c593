#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/simulator/runtime/client_process.hpp"
#include "src/testing/record/order.hpp"
#include "src/testing/search/subject.hpp"

// Runs that are processes.
namespace clio::run {

/// What a command runs. At its limit, a Clio that makes a run is asked to hand over what it has.
enum class Runs : std::uint8_t {
  other,      ///< its limit is real time
  real_time,  ///< likewise
  simulated   ///< its limit is CPU time
};
[[nodiscard]] inline Runs runs_of(const Subject& subject) { return subject.traits().repeats ? Runs::simulated : Runs::real_time; }

/// The limit of a simulated run. It counts CPU time, so that a busy machine changes no result, but it also ends a run that is stuck.
class CpuLimit {
 public:
  using Duration = std::chrono::milliseconds;
  explicit CpuLimit(Duration limit) : limit_(limit) {}

  /// Takes the times since the run began. Says why it must end now.
  [[nodiscard]] std::optional<std::string> look(Duration real, Duration cpu);

 private:
  Duration limit_;
  Duration real_before_{0}, cpu_before_{0};  ///< when it was last seen to make progress
};

/// Runs a shell command within the site's limit. If it begins with kClio, that is the site's program. Nothing that it has started outlives
/// this call, or this process. The error is the record of a run that could not be started or was cut short.
[[nodiscard]] Result<Ending, RunRecord> run_shell(const std::string& command, const Site& site, Runs runs = Runs::other);

/// The same for a `clio record` that carries out the order.
[[nodiscard]] Result<Ending, RunRecord> run_order(const Order& order, const Site& site, Runs runs);
/// Writes the order into the folder, which must be private, and returns that command.
[[nodiscard]] std::string command_for(const Order& order, const std::filesystem::path& folder);

/// The command, with the site's program in place of a kClio at its beginning.
[[nodiscard]] std::string with_program(std::string command, const Site& site);

/// Gets a process's output, and says whether that is all that was awaited.
using Listener = std::function<bool(std::string_view bytes)>;
/// Waits for that, or for the end of the process. Returns the record of a run that was cut short.
[[nodiscard]] std::optional<RunRecord> await(ClientProcess& process, const Site& site, const Listener& has_enough, Runs runs);

/// What a run has handed over, with the reason of `cut_short` in the place of its own. That is a record of await().
[[nodiscard]] RunRecord with_reason_of(const RunRecord& cut_short, RunRecord part);

/// The record of a run whose command ended as it should not have.
[[nodiscard]] RunRecord failed_command(const Ending& ending);

/// Rewrites what a command has printed, with *** wherever it repeats one of the command's passwords.
void hide_secrets_in_output(const std::filesystem::path& output, std::string_view command);
/// The same for each file of a folder, which may be missing.
void hide_secrets_in_logs(const std::filesystem::path& folder, const std::vector<std::string>& commands);

}  // namespace clio::run
