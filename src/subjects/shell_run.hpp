#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/runtime/client_process.hpp"
#include "src/search/subject.hpp"

// Runs that are processes.
namespace clio::run {

/// Runs a shell command within the site's limit. If it begins with kClio, that is the site's program. Nothing that it has started outlives
/// this call, or this process. The error is the record of a run that could not be started or was cut short.
[[nodiscard]] Result<Ending, RunRecord> run_shell(const std::string& command, const Site& site);

/// The command, with the site's program in place of a kClio at its beginning.
[[nodiscard]] std::string with_program(std::string command, const Site& site);

/// Gets a process's output, and says whether that is all that was awaited.
using Listener = std::function<bool(std::string_view bytes)>;
/// Waits for that, or for the end of the process. Returns the record of a run that was cut short.
[[nodiscard]] std::optional<RunRecord> await(ClientProcess& process, const Site& site, const Listener& has_enough);

/// The record of a run whose command ended as it should not have.
[[nodiscard]] RunRecord failed_command(const Ending& ending);

/// Rewrites what a command has printed, with *** wherever it repeats one of the command's passwords.
void hide_secrets_in_output(const std::filesystem::path& output, std::string_view command);
/// The same for each file of a folder, which may be missing.
void hide_secrets_in_logs(const std::filesystem::path& folder, const std::vector<std::string>& commands);

}  // namespace clio::run
