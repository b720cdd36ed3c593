// Runs of real systems: a shell's command that writes a history.
//
// The command runs below a guard (src/record/client_process.hpp) that ends it and all it has started, when its time is over or when this
// process ends. Its standard output and error go to output.txt in the run's folder; its history is read from the file that it was told to write.
//
// Tested by tests/gate/gate_test.cpp and tests/gate/servers_test.cpp.

#include "src/gate/external.hpp"

#include <filesystem>
#include <mutex>
#include <sstream>

#include "adapters/format.hpp"
#include "adapters/formats/native/native.hpp"
#include "adapters/text/shell_word.hpp"
#include "src/gate/file_text.hpp"
#include "src/gate/kept_secret.hpp"
#include "src/gate/maelstrom_run.hpp"
#include "src/gate/output_end.hpp"
#include "src/gate/server_run.hpp"
#include "src/gate/shell_run.hpp"
#include "src/record/settings.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

/// Real runs share the machine, and often a store: side by side they would change what the others see.
std::mutex one_at_a_time;

Run failed(std::uint64_t seed, Grade grade, std::string what) {
  Run run;
  run.seed = seed, run.grade = grade, run.what = std::move(what);
  return run;
}

}  // namespace

std::string history_name(const Case& one) {
  if (one.source == Source::maelstrom) return "history.edn";
  return one.format.empty() || one.format == "native" || one.source != Source::command ? "history.jsonl" : "history";
}

std::string command_of(const Case& one, std::uint64_t seed, const std::string& program, const std::string& folder) {
  const std::string out = folder + "/" + history_name(one), trace = folder + "/trace.jsonl";
  store::RunConfig config = one.config;
  config.seed = seed;
  switch (one.source) {
    case Source::command: {
      std::string command = one.command;
      replace_all(command, "{seed}", std::to_string(seed));
      replace_all(command, "{out}", out);
      return command;
    }
    case Source::client:
    case Source::system:
    case Source::server: return shell_quoted(program) + " " + record_arguments(one, seed) + " -o " + out;
    case Source::maelstrom: return shell_quoted(program) + " " + maelstrom_arguments(one, seed, "--store " + folder);
    case Source::processes: return shell_quoted(program) + " record " + options_of(config) + " --runtime tcp -o " + out + " --trace " + trace;
    case Source::simulated: return shell_quoted(program) + " record " + options_of(config) + " -o " + out;
  }
  return {};
}

Result<History, std::string> history_in_file(const Case& one, const std::string& path) {
  std::error_code unknown;
  if (!std::filesystem::exists(path, unknown)) return Unexpected(std::string("it has left no history"));
  if (!std::filesystem::is_regular_file(path, unknown)) return Unexpected(std::string("its history is no file"));  // a device or pipe might never end
  ReadOptions reading;
  reading.columns = one.columns;
  reading.object = one.object;
  if (one.source != Source::simulated && !one.expect.staleness.empty()) reading.staleness = duration_of(one.expect.staleness).value();
  if (!one.settled_after.empty()) reading.settled_after = duration_of(one.settled_after).value();
  Result<Loaded, std::vector<InputError>> loaded = load(path, one.format.empty() ? nullptr : format_named(one.format), reading);
  if (loaded) return std::move(loaded->history);
  const InputError& error = loaded.error().front();
  return Unexpected("its history cannot be read: " + (error.line > 0 ? "line " + std::to_string(error.line) + ": " : "") + error.message.substr(0, error.message.find('\n')));
}

Run judged_file(const Case& one, std::uint64_t seed, const std::string& path, const Config& config) try {
  if (one.source == Source::maelstrom) return judged_maelstrom_folder(one, seed, std::filesystem::path(path).parent_path(), config);
  Result<History, std::string> read = history_in_file(one, path);
  if (!read) return failed(seed, Grade::not_run, read.error());
  Run run;
  run.seed = seed;
  run.history = std::make_shared<const History>(std::move(read).value());
  std::ostringstream text;
  WriteOptions lossy;
  lossy.lossy = true;
  (void)write_native(*run.history, text, lossy);
  run.hash = hash_of(text.view());
  const History& history = *run.history;
  if (history.timed()) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      const auto op = static_cast<OpId>(i);
      if (history.status(op) == Status::ok) run.latencies.push_back(history.response(op) - history.call(op));
    }
  }
  judge_run(run, one, config);
  return run;
} catch (const std::exception& failure) {
  return failed(seed, Grade::not_run, std::string("it cannot be judged: ") + failure.what());
}

namespace {

Run not_made(std::uint64_t seed, const ShellEnd& end, const std::string& run_folder) {
  if (end.grade != Grade::passed) return failed(seed, end.grade, end.how);
  return failed(seed, Grade::not_run, "the command " + end.how + "; " + run_folder + "/output.txt has what it said");
}

Run guarded_run(const Case& one, std::uint64_t seed, const Config& config, const std::string& program, const std::string& run_folder, const std::string& folder) {
  const ShellEnd end = run_shell({.command = command_of(one, seed, program, shell_quoted(folder)), .output = folder + "/output.txt", .limit = config.run_limit, .environment = environment_of_run(one, seed)});
  hide_secrets_in_output(folder + "/output.txt", one.command);
  const bool unavailable = one.source == Source::processes && end.has_status(1);
  if (!end.has_status(0) && !unavailable) return not_made(seed, end, run_folder);
  Run run = judged_file(one, seed, folder + "/" + history_name(one), config);
  if (unavailable && run.grade == Grade::passed && one.expect.available) run.grade = Grade::not_available, run.what = "not everything was answered once faults had healed";
  return run;
}

/// What `clio record` says of a process that ended by itself. The trace lacks those that end before the first operation or run on no node.
std::string exit_in_output(const std::string& output) {
  const std::size_t end = output.find("; it is started again");
  if (end == std::string::npos) return "";
  const std::size_t begin = output.find_first_not_of(' ', output.rfind('\n', end) + 1);
  return printable_text(output.substr(begin, end - begin));
}

/// Adds why `clio record` has exited with status 1. A violation stays the finding.
void blame_servers(Run& run, const Case& one, const std::string& folder) {
  const bool traced = std::filesystem::exists(folder + "/trace.jsonl");  // if not, a second run was different
  const std::optional<ServerExit> exit = first_exit(folder + "/trace.jsonl");
  if (const std::string told = exit_in_output(file_text(folder + "/output.txt")); exit || !told.empty()) {
    const std::string what = "the " + (exit ? "server of " + exit->node + " " + exit->how + " at " + duration_text(std::chrono::microseconds(exit->at)) : told);
    if (run.grade == Grade::violated) run.what += "; " + what;
    else run.grade = Grade::server_exited, run.what = what;
    run.output = exit ? exit->output : output_end(folder + "/output.txt");
  } else if ((one.expect.available || !traced) && (run.grade == Grade::passed || run.grade == Grade::undecided)) {
    run.grade = Grade::not_available;
    run.what = traced ? "the servers did not recover once faults had healed" : "a server ended by itself, or the servers did not recover";
    run.output = output_end(folder + "/output.txt");
  }
}

Run run_of_servers(const ServerRuns& servers, Runs runs, const std::string& run_folder, const std::string& folder) {
  const Case& one = servers.one;
  const bool traced = !one.simulated_servers || runs == Runs::twice;
  const ShellEnd end = servers.record(folder, traced ? ServerRuns::Traced::yes : ServerRuns::Traced::no);
  const bool recorded = end.has_status(0) || end.has_status(1);
  if (!recorded && !(one.simulated_servers && end.has_status(2))) return not_made(servers.seed, end, run_folder);
  Run run = judged_file(one, servers.seed, folder + "/history.jsonl", servers.config);
  // The status is also 2 if no operation succeeded, which other seeds need not share.
  if (!recorded) return run.grade == Grade::nothing_done ? run : not_made(servers.seed, end, run_folder);
  if (run.grade == Grade::not_run) return run;
  const bool differs = one.simulated_servers && (runs == Runs::twice || end.has_status(1)) && !servers.repeat(folder).empty();
  if (end.has_status(1)) blame_servers(run, one, folder);
  if (differs) mark_not_the_same(run);
  return run;
}

/// What failed outside of the store is told by the command itself.
bool told_by_the_command(Grade grade) { return grade == Grade::not_run || grade == Grade::cut_short || grade == Grade::nothing_done; }

}  // namespace

Run external_run(const Case& one, std::uint64_t seed, const Config& config, const std::string& program, Evidence& evidence,
                 const std::string& run_folder, Runs runs) {
  evidence.keep_beginning(run_folder, one, seed);
  const std::string folder = std::filesystem::absolute(evidence.folder() / run_folder).string();
  std::unique_lock alone(one_at_a_time, std::defer_lock);
  if (!one.simulated_servers) alone.lock();
  Run run = one.source == Source::maelstrom ? maelstrom_run({one, seed, config, program}, folder, runs == Runs::twice)
            : one.has_servers()             ? run_of_servers({one, seed, config, program}, runs, run_folder, folder)
                                            : guarded_run(one, seed, config, program, run_folder, folder);
  if (told_by_the_command(run.grade)) run.output = output_end(folder + "/output.txt");
  return run;
}

}  // namespace clio::gate
