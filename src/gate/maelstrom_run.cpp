// Each run is a `clio maelstrom test` process, because a process can simulate only one run at a time. The gate reads the files that it
// stores, and none of its output. A run passes only if results.json and the exit status both say so.
//
// Tested by tests/gate/maelstrom_test.cpp.
#include "src/gate/maelstrom_run.hpp"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <system_error>

#include "adapters/asked_durations.hpp"
#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/read_maps.hpp"
#include "adapters/input/temporary.hpp"
#include "adapters/text/shell_word.hpp"
#include "checker/history/duration.hpp"
#include "src/gate/file_text.hpp"
#include "src/gate/kept_secret.hpp"
#include "src/gate/output_end.hpp"
#include "src/gate/run_difference.hpp"
#include "src/maelstrom/store_folder.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

Run unjudged_run(std::uint64_t seed, Grade grade, std::string what) {
  Run run;
  run.seed = seed;
  run.grade = grade;
  run.what = std::move(what);
  return run;
}

/// The first line, without its full stop.
std::string as_finding(std::string sentence) {
  sentence.erase(std::min(sentence.find('\n'), sentence.size()));
  if (sentence.ends_with('.') || sentence.ends_with(':')) sentence.pop_back();
  return sentence;
}

/// Moves the only run of `store` into `folder`.
void take_from_store(const fs::path& store, const fs::path& folder, const std::string& options) {
  const fs::path stored = fs::exists(store / "latest") ? store / fs::read_symlink(store / "latest") : fs::path();
  std::string output = file_text(folder / "output.txt");
  if (!stored.empty()) {
    for (const fs::path& data : {stored / "node-data", stored / "smallest/node-data"}) fs::remove_all(data);
    const std::vector<fs::path> files(fs::directory_iterator(stored), {});
    for (const fs::path& file : files) fs::rename(file, folder / file.filename());
    replace_all(output, stored.string() + "/", "");
  }
  fs::remove_all(store);
  replace_all(output, folder.string() + "/", "");  // reports quote it, and must not depend on where a run was made
  std::ofstream(folder / "output.txt", std::ios::binary) << output;
  for (const fs::path& file : fs::recursive_directory_iterator(folder)) {
    if (file.filename() != "history.edn" && file.filename() != "scenario.json") hide_secrets_in_output(file, options);
  }
}

/// As Maelstrom counts, so that availability and messages for each operation are its figures. It works for every workload.
void count_maelstrom_operations(const maelstrom::Run& stored, Run& run) {
  const std::string padded_text = stored.history + std::string(kPaddingBytes, '\0');
  const auto log = jepsen::read_maps(std::string_view(padded_text.data(), stored.history.size()), edn::Syntax::edn, {});
  run.operations = log ? log->operations.size() : 0;
  run.ok = run.failed = 0;
  for (std::size_t i = 0; i < run.operations; ++i) {
    const jepsen::Recorded& operation = log->operations[i];
    if (operation.outcome == jepsen::Outcome::fail) ++run.failed;
    if (operation.outcome != jepsen::Outcome::ok) continue;
    ++run.ok;
    if (!operation.final) run.latencies.push_back((operation.response - operation.call) / 1000);
  }
  run.unknown = run.operations - run.ok - run.failed;
  run.messages = stored.traffic ? stored.traffic->servers.sent : 0;
}

/// Classifies the history, and holds it to the models that the case names. Echo has no history that the checkers read.
Run judged_for_models(const Case& one, std::uint64_t seed, const fs::path& folder, const Config& config) {
  Run run = unjudged_run(seed, Grade::passed, "");
  Result<History, std::string> history = maelstrom_history(one, folder / "history.edn");
  if (history) {
    run.history = std::make_shared<const History>(std::move(history).value());
    judge_run(run, one, config);
  } else {
    run.grade = Grade::not_run;
    run.what = "the models that the subject names cannot be judged: " + as_finding(history.error());
    run.undecided = one.expect.keeps;
  }
  if (one.expect.keeps.empty() && one.expect.caught.empty()) {
    run.grade = Grade::passed;
    run.what.clear();
  }
  return run;
}

/// Whether the exit status fits the files. It is also 255 if a file could not be written.
bool fits_the_files(const ShellEnd& end, const Run& run, const MaelstromResults& results) {
  return end.has_status(run.grade == Grade::server_exited ? 255 : results.valid ? 0 : results.invalid ? 1 : 2);
}

}  // namespace

std::string maelstrom_arguments(const Case& one, std::uint64_t seed, const std::string& more) {
  return "maelstrom test --seed " + std::to_string(seed) + (one.simulated_servers ? " --runtime sim " : " --runtime real ") + more + " " +
         one.command;
}

std::optional<std::string> maelstrom_refusal(const Config& config, const std::string& program) try {
  for (const Case& one : config.cases) {
    if (one.source != Source::maelstrom) continue;
    const TemporaryFolder folder;
    const fs::path output = folder.path() / "output.txt";
    // A syntax error would otherwise come before the output is redirected.
    const std::string command = shell_quoted(program) + " " + maelstrom_arguments(one, config.seeds.from, "--dry-run");
    const ShellEnd end = run_shell({.command = "eval " + shell_quoted(command), .output = output, .limit = config.run_limit});
    if (end.has_status(0)) continue;
    hide_secrets_in_output(output, one.command);
    std::string said = output_end(output);
    if (said.starts_with("clio: ")) said.erase(0, std::string_view("clio: ").size());
    return "\"" + one.name() + "\" cannot be run: " + (said.empty() ? end.how : said.substr(0, said.size() - 1));
  }
  return std::nullopt;
} catch (const std::system_error& error) {
  return error.what();
}

ShellEnd store_maelstrom_run(const ServerRuns& runs, const fs::path& folder, std::chrono::milliseconds shrink_limit) try {
  fs::create_directories(folder);
  const fs::path store = folder / "store";
  const std::string more = "--store " + shell_quoted(store.string()) + " --shrink-limit " + std::to_string(shrink_limit.count()) + "ms";
  // After shrinking, the last try and the smallest run have to end.
  const auto limit = shrink_limit.count() == 0 ? runs.config.run_limit : 3 * runs.config.run_limit + shrink_limit;
  ShellEnd end = run_shell({.command = "exec " + shell_quoted(runs.program) + " " + maelstrom_arguments(runs.one, runs.seed, more),
                            .output = folder / "output.txt",
                            .limit = limit,
                            .stop = runs.stop});
  take_from_store(store, folder, runs.one.command);
  return end;
} catch (const std::system_error& error) {
  return {Grade::not_run, std::string("its files cannot be written: ") + error.what()};
}

Run maelstrom_run(const ServerRuns& runs, const fs::path& folder, bool twice) {
  const ShellEnd end = store_maelstrom_run(runs, folder);
  if (end.grade != Grade::passed) return unjudged_run(runs.seed, end.grade, end.how);
  const std::optional<MaelstromResults> results = maelstrom_results(folder);
  Run run = judged_maelstrom_folder(runs.one, runs.seed, folder, runs.config);
  if (!results || (run.grade != Grade::not_run && !fits_the_files(end, run, *results)))
    return unjudged_run(runs.seed, Grade::not_run, "clio maelstrom test " + end.how);
  if (!twice || run.grade == Grade::not_run) return run;
  const fs::path second = folder / kSecondRun;
  (void)store_maelstrom_run(runs, second);  // if it fails, its files differ
  std::error_code ignored;
  if (first_difference(folder, second).empty())
    fs::remove_all(second, ignored);
  else
    mark_not_the_same(run);
  return run;
}

Run judged_maelstrom_folder(const Case& one, std::uint64_t seed, const fs::path& folder, const Config& config) try {
  const Result<maelstrom::StoredRun, std::string> stored = maelstrom::read_stored_run(folder);
  const std::optional<MaelstromResults> results = maelstrom_results(folder);
  if (!stored || stored->by_maelstrom || !results)
    return unjudged_run(seed, Grade::not_run, "its history.edn, run.json or results.json is missing or damaged");
  if (results->seed != seed || results->simulated != one.simulated_servers)
    return unjudged_run(seed, Grade::not_run, "the options set --seed or --runtime, which are the gate's to set");
  const std::vector<maelstrom::Mistake>& mistakes = stored->run.mistakes;
  const auto crash = std::find_if(mistakes.begin(), mistakes.end(),
                                  [](const maelstrom::Mistake& mistake) { return mistake.weight == maelstrom::Mistake::Weight::crash; });
  if (crash == mistakes.end() && !stored->run.abandoned.empty()) return unjudged_run(seed, Grade::not_run, as_finding(results->text));

  Run run = judged_for_models(one, seed, folder, config);
  run.hash = hash_of(stored->run.history);
  run.stable = results->stable;
  count_maelstrom_operations(stored->run, run);
  const auto find = [&](Grade grade, const std::string& sentence) {
    run.grade = grade;
    run.what = as_finding(sentence);
  };
  if (crash != mistakes.end()) {
    const std::string sentence = crash->sentence();
    find(Grade::server_exited, sentence);
    if (const std::size_t end = sentence.find('\n'); end != std::string::npos) run.output = printable_text(sentence.substr(end + 1));
    return run;
  }
  run.invalid = results->invalid;
  if (run.grade == Grade::violated || results->valid) return run;
  if (!results->invalid) find(Grade::undecided, results->text);
  if (results->invalid) one.expect.invariants ? find(Grade::invalid, results->text) : find(Grade::passed, "");
  return run;
} catch (const std::exception& failure) {
  return unjudged_run(seed, Grade::not_run, std::string("it cannot be judged: ") + failure.what());
}

Result<History, std::string> maelstrom_history(const Case& one, const fs::path& file) {
  const std::string padded_text = file_text(file) + std::string(kPaddingBytes, '\0');
  const std::string_view text(padded_text.data(), padded_text.size() - kPaddingBytes);
  ReadOptions options;
  if (!one.expect.staleness.empty()) options.staleness = duration_of(one.expect.staleness).value();
  Result<jepsen::Log, std::vector<InputError>> log = jepsen::read_maps(text, edn::Syntax::edn, options);
  if (!log) return Unexpected(log.error().front().message);
  log->time_unit = TimeUnit{.exponent = -9};
  HistoryOrErrors history = jepsen::history_of(std::move(log).value(), text, edn::Syntax::edn, jepsen::Dialect::maelstrom, options);
  if (history) history = with_asked_durations(std::move(history).value(), format_named(one.format), options);
  if (!history) return Unexpected(history.error().front().message);
  return std::move(history).value();
}

std::vector<std::string> maelstrom_remarks(const fs::path& folder) {
  const Result<maelstrom::StoredRun, std::string> stored = maelstrom::read_stored_run(folder);
  if (!stored) return {};
  std::vector<std::string> remarks = stored->run.remarks;
  for (const maelstrom::Mistake& mistake : stored->run.mistakes) {
    if (mistake.weight == maelstrom::Mistake::Weight::warning)
      remarks.push_back("a node made the mistake " + mistake.kind + ", which leaves a run valid; clio maelstrom test shows where");
  }
  return remarks;
}

std::optional<MaelstromResults> maelstrom_results(const fs::path& folder) try {
  const nlohmann::json json = nlohmann::json::parse(file_text(folder / "results.json"));
  MaelstromResults results;
  results.valid = json.at("valid?") == true;
  results.invalid = json.at("valid?") == false;
  results.seed = json.at("seed");
  results.simulated = json.at("runtime") == "sim";
  if (const nlohmann::json& workload = json.at("workload"); workload.contains("stable-latencies")) {
    const nlohmann::json& quantiles = workload["stable-latencies"];
    results.stable = {.runs = 1, .median_ms = quantiles.at("0.5"), .greatest_ms = quantiles.at("1")};
  }
  if (results.valid) return results;
  const nlohmann::json& first = json.at("findings").at(0);
  results.kind = first.at("kind");
  results.text = first.at("text");
  if (first.at("stricter").is_string()) results.stricter = first.at("stricter");
  return results;
} catch (const nlohmann::json::exception&) {
  return std::nullopt;
}

}  // namespace clio::gate
