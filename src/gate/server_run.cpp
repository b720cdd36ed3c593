// Runs of servers that Clio starts: each is a `clio record` process.
//
// A simulated run is first made without a trace, because most runs pass. Whoever needs the trace makes the run again, which also shows
// whether it can be repeated.
//
// Tested by tests/gate/servers_test.cpp.
#include "src/gate/server_run.hpp"

#include <deque>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <system_error>

#include "adapters/input/temporary.hpp"
#include "adapters/json/configuration_text.hpp"
#include "adapters/text/shell_word.hpp"
#include "src/gate/deployment.hpp"
#include "src/gate/evidence.hpp"
#include "src/gate/file_text.hpp"
#include "src/gate/kept_secret.hpp"
#include "src/gate/output_end.hpp"
#include "src/gate/run_difference.hpp"
#include "src/record/run_options.hpp"
#include "src/record/settings.hpp"
#include "src/text/words.hpp"

namespace clio::gate {

namespace fs = std::filesystem;

std::string record_arguments(const Case& one, std::uint64_t seed, const std::string& scenario) {
  RunOptions options;
  SystemRun& run = options.run;
  if (one.source == Source::client && !asks_deployment(one)) run.client = one.command;
  if (one.source == Source::system) run.system = one.command;
  if (one.source == Source::server) (one.server_file ? run.server_file : run.server) = one.command, run.client = one.client;
  run.object = one.object_name;
  run.runtime = one.simulated_servers ? RuntimeKind::sim : RuntimeKind::tcp;
  if (!one.key_prefix.empty()) options.key_prefix = one.key_prefix;
  store::RunConfig config = one.config;
  config.seed = seed;
  const store::RunConfig usual = default_config(run);
  if (config.reads != usual.reads) run.reads = setting_named("reads")->get(config);
  if (asks_deployment(one))
    return "record " + one.command + (run.reads.empty() ? "" : " --reads " + run.reads) + " " + options_of(options, config, usual);
  return "record " +
         (scenario.empty() ? options_of(options, config, usual) : options_of(options, config, config) + " --scenario " + scenario);
}

ShellEnd ServerRuns::record(const fs::path& folder, Traced traced, const fs::path& scenario) const try {
  fs::create_directories(folder);
  const TemporaryFolder data;
  ShellRun run{.command = "exec " + shell_quoted(program) + " ", .output = folder / "output.txt", .limit = config.run_limit, .stop = stop};
  run.command += record_arguments(one, seed, scenario.empty() ? "" : shell_quoted(scenario.string()));
  run.command += " -o " + shell_quoted((folder / "history.jsonl").string()) + " --folder " + shell_quoted(data.path().string());
  if (traced == Traced::yes) run.command += " --trace " + shell_quoted((folder / "trace.jsonl").string());
  if (!one.simulated_servers) run.environment = environment_of_run(one, seed);
  ShellEnd end = run_shell(run);

  // Reports quote the output, and must not depend on where a run was made.
  std::string output = file_text(run.output);
  replace_all(output, data / "logs", "logs/ in the run's folder");
  for (const fs::path& place : {data.path(), folder}) replace_all(output, place.string() + "/", "");
  std::ofstream(run.output, std::ios::binary) << output;

  if (!fs::is_directory(data.path() / "logs")) return end;
  fs::copy(data.path() / "logs", folder / "logs", fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  // `clio record` has hidden the passwords in its other outputs.
  const Result<std::string, std::string> file = one.server_file ? configuration_text(one.command) : one.command;
  for (const fs::path& log : fs::directory_iterator(folder / "logs")) {
    hide_secrets_in_output(log, file ? *file : "");
    hide_secrets_in_output(log, one.client);
  }
  return end;
} catch (const std::system_error& error) {
  return {Grade::not_run, std::string("its files cannot be written: ") + error.what()};
}

std::string ServerRuns::repeat(const fs::path& folder) const {
  const fs::path second = folder / kSecondRun;
  const ShellEnd end = record(second, Traced::yes);
  std::error_code ignored;
  if (end.grade != Grade::passed) std::ofstream(second / "output.txt", std::ios::app) << end.how << '\n';
  std::string difference = first_difference(folder, second);
  if (!difference.empty()) return difference;
  fs::rename(second / "trace.jsonl", folder / "trace.jsonl", ignored);
  fs::remove_all(second, ignored);
  return {};
}

std::optional<ServerExit> first_exit(const fs::path& trace) {
  std::map<std::uint64_t, std::deque<std::string>> last_lines;  // by node
  std::ifstream lines(trace);
  for (std::string line; std::getline(lines, line);) {
    const bool logged = line.find(R"("event":"logged")") != std::string::npos;
    if (!logged && line.find(R"("event":"stopped")") == std::string::npos) continue;
    const nlohmann::json event = nlohmann::json::parse(line, nullptr, false);
    if (!event.is_object()) continue;
    const auto node = event.value("node", std::uint64_t{0});
    const std::string text = event.value("text", "");
    std::deque<std::string>& last = last_lines[node];
    if (logged) {
      last.push_back(text);
      if (last.size() > kOutputLinesMax) last.pop_front();
    } else if (!text.empty()) {
      ServerExit exit{.at = event.value("at", std::int64_t{0}), .node = "n" + std::to_string(node), .how = text, .output = {}};
      for (const std::string& said : last) exit.output += printable_text(said) + "\n";
      return exit;
    }
  }
  return std::nullopt;
}

}  // namespace clio::gate
