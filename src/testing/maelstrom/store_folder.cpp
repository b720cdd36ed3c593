// Tested by tests/testing/maelstrom/command_test.cpp.
#include "src/testing/maelstrom/store_folder.hpp"

#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <ctime>
#include <fstream>
#include <iomanip>
#include <nlohmann/json.hpp>
#include <sstream>
#include <system_error>

#include "base/json/configuration_text.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/simulator/run/ending_json.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/maelstrom/command_line/request.hpp"
#include "src/testing/maelstrom/scenario_file.hpp"
#include "src/testing/maelstrom/stored_record.hpp"

namespace clio::maelstrom {
namespace {

namespace fs = std::filesystem;

constexpr int kRunFileVersion = 1;
constexpr std::array<std::string_view, 3> kStoredWeights{"warning", "invalid", "crash"};

/// "20260131T120000.250Z", as Maelstrom names folders in UTC.
std::string folder_timestamp(std::chrono::milliseconds since_epoch) {
  const std::time_t seconds = std::chrono::duration_cast<std::chrono::seconds>(since_epoch).count();
  std::tm parts{};
  gmtime_r(&seconds, &parts);
  std::ostringstream text;
  text << std::put_time(&parts, "%Y%m%dT%H%M%S.") << std::setfill('0') << std::setw(3) << since_epoch.count() % 1000 << 'Z';
  return text.str();
}

void make_store_folders(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) throw UnwritableStore(folder, error.message());
}

/// The new link is made inside the run's folder, where no other command writes.
void replace_store_link(const fs::path& link, const fs::path& target, const fs::path& folder) {
  std::error_code error;
  const fs::file_status status = fs::symlink_status(link, error);
  if (fs::exists(status) && !fs::is_symlink(status))
    throw UnwritableStore(link, "it already exists and is not a symbolic link; move it away, or pass a different --store");
  fs::create_symlink(target, folder / ".link", error);
  if (!error) fs::rename(folder / ".link", link, error);
  if (error) throw UnwritableStore(link, error.message());
}

nlohmann::ordered_json run_file_of(const std::vector<std::string>& options, const Run& run) {
  std::vector<std::string> remarks;
  for (const Warning& remark : run.remarks) remarks.push_back(remark.text);
  nlohmann::ordered_json json{{"maelstrom_run", kRunFileVersion},
                              {"options", options},
                              {"began", run.began},
                              {"abandoned", run.abandoned},
                              {"hints", run.hints},
                              {"remarks", remarks},
                              {"mistakes", nlohmann::ordered_json::array()}};
  for (const Mistake& mistake : run.mistakes) {
    json["mistakes"].push_back({{"kind", mistake.kind},
                                {"weight", kStoredWeights.at(static_cast<std::size_t>(mistake.weight))},
                                {"node", mistake.node},
                                {"at", mistake.at},
                                {"line", mistake.line},
                                {"text", mistake.text},
                                {"count", mistake.count}});
    run::add_ending(json["mistakes"].back(), mistake.ending);
    if (!mistake.reason.empty()) json["mistakes"].back()["reason"] = mistake.reason;
  }
  if (run.reached_limit) json["reached_limit"] = true;
  if (run.traffic) {
    json["clients"] = {{"sent", run.traffic->clients.sent}, {"received", run.traffic->clients.received}};
    json["servers"] = {{"sent", run.traffic->servers.sent}, {"received", run.traffic->servers.received}};
  }
  return json;
}

/// Throws if the file is not what run_file_of() makes.
void read_run_file(const nlohmann::ordered_json& json, StoredRun& stored) {
  if (json.at("maelstrom_run") != kRunFileVersion) throw std::runtime_error("its version is " + json.at("maelstrom_run").dump());
  Run& run = stored.run;
  json.at("options").get_to(stored.options);
  json.at("began").get_to(run.began);
  json.at("abandoned").get_to(run.abandoned);
  run.reached_limit = json.value("reached_limit", false);
  json.at("hints").get_to(run.hints);
  for (const std::string& text : json.at("remarks").get<std::vector<std::string>>()) run.remarks.push_back({"simulator", text});
  for (const nlohmann::ordered_json& one : json.at("mistakes")) {
    const auto* weight = std::ranges::find(kStoredWeights, one.at("weight").get<std::string>());
    if (weight == kStoredWeights.end())
      throw std::runtime_error(R"(an entry in "mistakes" has the unknown "weight" )" + one.at("weight").dump());
    run.mistakes.push_back({.kind = one.at("kind"),
                            .weight = static_cast<Mistake::Weight>(weight - kStoredWeights.begin()),
                            .node = one.at("node"),
                            .at = one.at("at"),
                            .line = one.at("line"),
                            .text = one.at("text"),
                            .count = one.at("count"),
                            .ending = run::ending_in(one),
                            .reason = one.value("reason", "")});
  }
  const auto count = [&](const char* name) { return Traffic::Count{json.at(name).at("sent"), json.at(name).at("received")}; };
  if (json.contains("clients")) run.traffic = Traffic{.clients = count("clients"), .servers = count("servers")};
}

/// Jepsen logs the command before anything runs. It puts double quotes around words that need them.
std::vector<std::string> options_in_jepsen_log(const fs::path& log) {
  constexpr std::string_view kCommand = "lein run test ";
  constexpr int kLinesSearched = 20;
  std::ifstream file(log);
  std::string line;
  for (int i = 0; i < kLinesSearched && std::getline(file, line); ++i) {
    if (!line.starts_with(kCommand)) continue;
    std::istringstream words(line.substr(kCommand.size()));
    std::vector<std::string> options;
    for (std::string word; words >> std::quoted(word);) options.push_back(word);
    return options;
  }
  return {};
}

}  // namespace

fs::path make_run_folder(const fs::path& store, Workload workload) {
  const fs::path parent = store / name_of(workload);
  make_store_folders(parent);
  auto now = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch());
  for (;; ++now) {
    fs::path folder = parent / folder_timestamp(now);
    std::error_code error;
    if (fs::create_directory(folder, error)) {
      link_as_latest(folder);
      return folder;
    }
    if (error) throw UnwritableStore(folder, error.message());
  }
}

void link_as_latest(const fs::path& folder) {
  const fs::path of_workload = folder.parent_path();
  replace_store_link(of_workload / "latest", folder.filename(), folder);
  for (const char* name : {"latest", "current"}) {
    replace_store_link(of_workload.parent_path() / name, of_workload.filename() / folder.filename(), folder);
  }
}

void write_stored(const fs::path& file, const std::function<void(std::ostream&)>& write) {
  make_store_folders(file.parent_path());
  std::ofstream out(file, std::ios::binary);
  if (!out) throw UnwritableStore(file, std::strerror(errno));
  write(out);
  out.close();
  if (out) return;
  const std::string why = std::strerror(errno);
  std::error_code ignored;
  fs::remove(file, ignored);  // nobody may judge half a history later
  throw UnwritableStore(file, why);
}

void write_stored(const fs::path& file, std::string_view text) {
  write_stored(file, [&](std::ostream& out) { out << text; });
}

Result<JudgedRun, std::string> stored_new_run(const Test& test, const Outputs& outputs) {
  const fs::path& folder = outputs.folder;
  Result<Run, std::string> made = run_test(test, outputs);
  if (!made) return Unexpected(made.error());
  JudgedRun judged{.run = std::move(made).value(), .analysis = {}};
  const nlohmann::ordered_json run_file = run_file_of(cli::options_of(test), judged.run);
  write_stored(folder / "run.json", run_file.dump(1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n");
  write_stored(folder / "history.edn", judged.run.history);
  if (judged.run.signal != 0) return judged;
  judged.analysis = analyze(test, judged.run, Depth::everything, (folder / "history.edn").string());
  const auto ended = [](const std::string& text) { return text.ends_with('\n') ? text : text + "\n"; };
  write_stored(folder / "results.edn", ended(judged.analysis.results_edn));
  write_stored(folder / "results.json", ended(judged.analysis.results_json));
  judged.coverage = coverage_of(test, judged.run);
  write_stored(folder / "tested.json", json_text(judged.coverage));
  return judged;
}

JudgedRun judged_again(const Test& test, Run run, const fs::path& folder) {
  if (const Result<std::string, std::string> scenario = configuration_text((folder / "scenario.json").string()))
    run.faults = *usable(read_scenario(*scenario, test), "scenario.json: ").schedule;
  Analysis analysis =
      analyze(test, run, Depth::everything, (folder / (run.printed_history.empty() ? "history.edn" : "history.txt")).string());
  return {std::move(run), std::move(analysis)};
}

Result<StoredRun, std::string> read_stored_run(const fs::path& folder) {
  std::error_code unknown;
  if (!fs::is_regular_file(folder / "history.edn", unknown)) {
    return Unexpected(folder.string() + (fs::exists(folder, unknown) ? " has no history.edn" : " does not exist") +
                      "; expected the directory of a run, such as store/latest");
  }
  StoredRun stored;
  std::ifstream history(folder / "history.edn", std::ios::binary);
  if (!history) return Unexpected("cannot read " + (folder / "history.edn").string() + ": " + std::strerror(errno));
  stored.run.history.assign(std::istreambuf_iterator<char>(history), {});

  const fs::path run_file = folder / "run.json";
  stored.by_maelstrom = !fs::exists(run_file, unknown);
  if (stored.by_maelstrom) {
    stored.options = options_in_jepsen_log(folder / "jepsen.log");
    if (stored.run.history.contains(":f :poll") && fs::is_regular_file(folder / "history.txt", unknown)) {
      std::ifstream printed(folder / "history.txt", std::ios::binary);
      stored.run.printed_history.assign(std::istreambuf_iterator<char>(printed), {});
    }
    return stored;
  }
  const Result<std::string, std::string> text = configuration_text(run_file.string());
  if (!text) return Unexpected(text.error());
  try {
    read_run_file(nlohmann::ordered_json::parse(*text), stored);
  } catch (const std::exception& error) {
    return Unexpected(run_file.string() + " is damaged, or a newer Clio wrote it: " + error.what());
  }
  return stored;
}

}  // namespace clio::maelstrom
