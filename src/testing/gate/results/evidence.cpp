// What a gate writes, and in which order: first what regenerates a run, then what came of it.
//
// Tested by tests/testing/gate/gate_test.cpp.

#include "src/testing/gate/results/evidence.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <ctime>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <tuple>

#include "adapters/formats/native/native.hpp"
#include "checker/history/parts.hpp"
#include "src/testing/gate/config/kept_secret.hpp"
#include "src/analysis/report/commit.hpp"
#include "src/analysis/report/json.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/simulator/run/ending_json.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;
namespace fs = std::filesystem;

[[noreturn]] void cannot_write(const fs::path& path, int reason = errno) { throw UnwritableEvidence(path.string() + " cannot be written: " + std::strerror(reason)); }

void make_folder(const fs::path& path) {
  std::error_code error;
  fs::create_directories(path, error);
  if (error) throw UnwritableEvidence(path.string() + " cannot be created: " + error.message());
}

std::string timestamp() {
  const std::time_t now = std::time(nullptr);
  std::tm utc{};
  gmtime_r(&now, &utc);
  char text[32];
  return {text, std::strftime(text, sizeof text, "%Y%m%dT%H%M%SZ", &utc)};
}

Json what_is_run(const Case& one, std::uint64_t seed) {
  Json json{{"case", one.name()}, {"seed", seed}, {"source", name_of(one.source())}};
  const run::Subject::Description described = one.runs->describe(seed);
  if (!described.options.empty()) json["options"] = described.options;
  if (!described.command.empty()) json["command"] = described.command;
  if (!described.client.empty()) json["client"] = described.client;
  if (one.simulated_servers()) json["simulated_servers"] = true;
  return json;
}

Json judged(const Run& run) {
  Json json{{"finding", name_of(run.grade)}};
  if (!run.what.empty()) json["what"] = run.what;
  if (!run.known.empty()) json["known"] = run.known;
  if (std::ranges::count(run.findings, run::kOwnLimit, &run::Finding::code) > 0) json["own_limit"] = true;
  run::add_ending(json, run.ending);
  json["strongest"] = run.strongest == nullptr ? Json(nullptr) : Json(run.strongest->id);
  json["violated"] = ids_of(run.violated);
  if (!run.undecided.empty()) json["undecided"] = ids_of(run.undecided);
  if (run.staleness) json["staleness"] = least_bound_json(*run.staleness);
  if (run.lost_writes > 0) json["lost_writes"] = run.lost_writes;
  json["hash"] = hex_text(run.hash);
  json["operations"] = run.operations, json["ok"] = run.ok, json["failed"] = run.failed, json["unknown"] = run.unknown;
  if (run.messages > 0) json["messages"] = run.messages, json["bytes"] = run.bytes;
  return json;
}

std::string kept_text(const History& history) {
  std::ostringstream text;
  WriteOptions lossy;
  lossy.lossy = true;
  (void)write_native(history, text, lossy);
  return std::move(text).str();
}

}  // namespace

History as_kept(const History& history) {
  ReadOptions options;
  options.object = history.header().user;
  options.allow_untested = true;  // a gate looks at all runs together
  Result<Loaded, std::vector<InputError>> loaded = load_bytes("history.jsonl", kept_text(history), options);
  if (loaded && loaded->history.size() == history.size()) return std::move(loaded->history);
  return sub_history(history, all_operations(history)).history;
}

std::string folder_name(std::string_view name) {
  constexpr std::size_t kLongest = 80;
  std::string text;
  bool changed = name.empty() || name.front() == '-';  // then a hash tells it from others that would be called alike
  for (const char c : name) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_' || (c == '.' && !text.empty());
    if (plain) {
      text += c;
    } else {
      changed = true;
      if (!text.empty() && !text.ends_with('-')) text += '-';
    }
  }
  while (text.starts_with('-')) text.erase(0, 1);
  while (text.ends_with('-')) text.pop_back();
  if (changed || text.size() > kLongest) text = text.substr(0, kLongest) + (text.empty() ? "" : "-") + hex_text(hash_of(name)).substr(0, 8);
  return text;
}

Evidence::Evidence(const fs::path& parent, std::string_view configuration, const std::string& path) {
  const fs::path latest = parent / "latest", fresh = parent / (".latest-" + std::to_string(getpid()));
  std::error_code unknown;
  if (const fs::file_type type = fs::symlink_status(latest, unknown).type(); type != fs::file_type::not_found && type != fs::file_type::symlink && type != fs::file_type::none)
    throw UnwritableEvidence(latest.string() + " exists and is not a link to a gate's latest results, so Clio will not replace it; choose another output directory, or move \"latest\" elsewhere");
  make_folder(parent);
  if (parent.filename() == "clio-gate") std::ofstream(parent / ".gitignore", std::ios::noreplace) << "*\n";  // other names may be meant for git
  const std::string now = timestamp();
  for (int i = 1; folder_.empty(); ++i) {
    const fs::path folder = parent / (i == 1 ? now : now + "-" + std::to_string(i));
    if (mkdir(folder.c_str(), 0777) == 0) folder_ = folder;
    else if (errno != EEXIST) cannot_write(folder);
  }
  const std::string copy = configuration_without_secrets(configuration);
  write("configuration.json", copy);
  if (copy != configuration) source_of_secrets_ = path;
  const fs::path runs = folder_ / "runs.jsonl";
  runs_ = open(runs.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
  if (runs_ < 0) cannot_write(runs);
  unlink(fresh.c_str());
  if (symlink(folder_.filename().c_str(), fresh.c_str()) != 0 || rename(fresh.c_str(), latest.c_str()) != 0) cannot_write(latest);
}

Evidence::~Evidence() {
  if (runs_ >= 0) close(runs_);
}

void Evidence::line(const std::string& json) {
  const std::string text = json + "\n";
  const std::scoped_lock lock(runs_mutex_);
  const off_t whole_lines = lseek(runs_, 0, SEEK_END);
  for (std::string_view rest = text; !rest.empty();) {  // a short write sets no errno, but the next write does
    const ssize_t written = ::write(runs_, rest.data(), rest.size());
    if (written < 0) {
      const int reason = errno;
      std::ignore = ftruncate(runs_, whole_lines);
      cannot_write(folder_ / "runs.jsonl", reason);
    }
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
}

void Evidence::begins(const Case& one, std::uint64_t seed) {
  Json json{{"event", "begins"}};
  json.update(what_is_run(one, seed));
  line(json_line(json));
}

void Evidence::ran(const Case& one, const Run& run) {
  Json json{{"event", "judged"}, {"case", one.name()}, {"seed", run.seed}};
  json.update(judged(run));
  if (run.coverage.runs > 0) json["tested"] = nlohmann::json(run.coverage);
  line(json_line(json));
}

std::string Evidence::run_folder(std::string_view kind, const Case& one, std::uint64_t seed) {
  const std::string name = std::string(kind) + "/" + folder_name(one.name()) + "/seed-" + std::to_string(seed);
  make_folder(folder_ / name);
  return name;
}

void Evidence::keep_beginning(const std::string& run_folder, const Case& one, std::uint64_t seed) {
  Json meta{{"schema", kJsonSchema}, {"program", version_and_commit()}};
  meta.update(what_is_run(one, seed));
  write(run_folder + "/meta.json", meta.dump(2, ' ', false, Json::error_handler_t::replace) + "\n");
}

void Evidence::keep(const std::string& run_folder, const Case& one, const Run& run) {
  // The history of a simulated run stays as it was written, because replays are compared with it.
  if (run.history && !one.runs->traits().repeats && !one.runs->traits().validates) write(run_folder + "/history.jsonl", kept_text(*run.history));
  Json meta{{"schema", kJsonSchema}, {"program", version_and_commit()}};
  meta.update(what_is_run(one, run.seed));
  if (!source_of_secrets_.empty()) meta["secrets_in"] = source_of_secrets_;
  meta.update(judged(run));
  if (!run.output.empty()) meta["output"] = run.output;
  write(run_folder + "/meta.json", meta.dump(2, ' ', false, Json::error_handler_t::replace) + "\n");
}

void Evidence::remove(const std::string& run_folder) {
  std::error_code ignored;
  fs::remove_all(folder_ / run_folder, ignored);
}

void Evidence::write(const std::string& name, std::string_view text, bool executable) {
  const fs::path path = folder_ / name, partial = folder_ / (name + ".partial");
  std::ofstream file(partial, std::ios::binary | std::ios::trunc);
  file.write(text.data(), static_cast<std::streamsize>(text.size()));
  file.close();
  if (!file || (executable && chmod(partial.c_str(), 0755) != 0)) discard(name + ".partial");
  if (rename(partial.c_str(), path.c_str()) != 0) cannot_write(path);
}

void Evidence::discard(const std::string& name) {
  const int reason = errno;
  unlink((folder_ / name).c_str());
  cannot_write(folder_ / name, reason);
}

}  // namespace clio::gate
