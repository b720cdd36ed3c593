// Tested by tests/testing/search/second_run_test.cpp.
#include "src/testing/search/second_run.hpp"

#include <algorithm>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <vector>

#include "src/support/text/words.hpp"
#include "src/testing/search/output_end.hpp"

namespace clio::run {
namespace {

namespace fs = std::filesystem;

struct LineDifference {
  std::string file;
  std::size_t line = 1;
  std::optional<std::string> first = {}, second = {};  ///< nothing: the file ends before that line
  std::size_t repeats = 0;                             ///< how often `second` occurs on earlier lines
  std::optional<std::chrono::nanoseconds> at = {};
};

std::optional<std::string> next_line(std::istream& file) {
  std::string line;
  if (!std::getline(file, line)) return std::nullopt;
  return line;
}

std::optional<LineDifference> differing_line(const fs::path& first, const fs::path& second, const std::string& file) {
  std::ifstream one(first / file, std::ios::binary), other(second / file, std::ios::binary);
  std::map<std::string, std::size_t> seen;
  for (LineDifference found{.file = file};; ++found.line) {
    found.first = next_line(one), found.second = next_line(other);
    if (found.first != found.second || one.eof() != other.eof()) {
      found.repeats = seen[found.second.value_or("")];
      return found;
    }
    if (!found.first) return std::nullopt;
    if (file.starts_with("logs/")) ++seen[*found.first];
  }
}

/// The time of a line of a trace or a history, in the file's unit.
std::optional<std::int64_t> time_in_line(const std::optional<std::string>& line) {
  const nlohmann::json json = nlohmann::json::parse(line.value_or(""), nullptr, false);
  for (const char* member : {"at", "return", "call", "end"}) {
    if (json.contains(member) && json[member].is_number_integer()) return json[member].get<std::int64_t>();
  }
  return std::nullopt;
}

/// A server's log has no times, but the trace of the second run has its lines. Logs are called "NODE-PROCESS.log".
std::optional<std::int64_t> time_of_log_line(const LineDifference& found, const fs::path& trace) {
  if (!found.second) return std::nullopt;
  const std::string log = fs::path(found.file).filename().string();
  std::ifstream events(trace);
  std::optional<std::int64_t> at;
  std::size_t matches = 0;
  std::map<std::string, std::string> names;  // of nodes with roles, by number
  for (std::string line; matches <= found.repeats && std::getline(events, line);) {
    const nlohmann::json event = nlohmann::json::parse(line, nullptr, false);
    if (!event.is_object()) continue;
    const std::string node = event.value("node", nlohmann::json()).dump(), text = event.value("text", "");
    if (event.value("event", "") == "started" && !text.empty()) names[node] = text;
    if (event.value("event", "") != "logged" || !text.ends_with(*found.second)) continue;
    if (!log.starts_with((names.contains(node) ? names[node] : "n" + node) + "-")) continue;
    at = time_in_line(line);
    ++matches;
  }
  return at;
}

std::optional<std::chrono::nanoseconds> time_of_difference(const LineDifference& found, const fs::path& second) {
  std::optional<std::int64_t> at;
  if (found.file.starts_with("logs/")) {
    at = time_of_log_line(found, second / "trace.jsonl");
  } else {
    for (const std::optional<std::int64_t> time : {time_in_line(found.first), time_in_line(found.second)}) {
      if (time && (!at || *time < *at)) at = time;
    }
  }
  if (!at) return std::nullopt;
  return std::chrono::microseconds(*at);
}

/// The part of a line around the place where it differs from the other one.
std::string excerpt(const std::optional<std::string>& line, const std::optional<std::string>& other) {
  constexpr std::size_t kContextBytes = 100;
  if (!line) return "nothing";
  const std::string rest = other.value_or("");
  const auto at = static_cast<std::size_t>(std::mismatch(line->begin(), line->end(), rest.begin(), rest.end()).first - line->begin());
  const auto at_character = [&](std::size_t i) {
    while (i > 0 && i < line->size() && (static_cast<unsigned char>((*line)[i]) & 0xC0U) == 0x80U) --i;
    return std::min(i, line->size());
  };
  const std::size_t begin = at_character(at - std::min(at, kContextBytes)), end = at_character(at + kContextBytes);
  return (begin > 0 ? "`..." : "`") + printable(line->substr(begin, end - begin)) + (end < line->size() ? "...`" : "`");
}

}  // namespace

SecondRun run_again(const Subject& subject, const Scenario& scenario, const Site& first) {
  const RunFiles& files = subject.traits().files;
  Site site = first;
  site.folder = first.folder / kSecondRun;
  site.keep = Site::Keep::everything;
  site.snapshots = nullptr;  // so it also shows that a snapshot has changed nothing
  fs::create_directories(site.folder);
  SecondRun second{.record = subject.run(scenario, site), .difference = {}};
  if (second.record.find(Grade::cut_short) != nullptr) {
    fs::remove_all(site.folder);
    return second;
  }
  if (const Finding* why = second.record.why_unfinished()) std::ofstream(site.folder / kOutputFile, std::ios::app) << why->what << '\n';
  second.difference = first_difference(first.folder, site.folder, files);
  if (!second.difference.empty()) return second;
  fs::rename(site.folder / files.trace, first.folder / files.trace);
  if (fs::exists(site.folder / files.capture)) fs::rename(site.folder / files.capture, first.folder / files.capture);
  fs::remove_all(site.folder);
  return second;
}

std::string first_difference(const fs::path& first, const fs::path& second, const RunFiles& names) {
  std::error_code ignored;
  const std::string history = names.history, log_folder = names.logs + "/";
  if (!fs::exists(second / history, ignored)) {
    std::string said = output_end(second / kOutputFile);
    std::ranges::replace(said, '\n', ' ');
    return "The second run left no history (" + said.substr(0, said.find_last_not_of(' ') + 1) + ").";
  }
  std::set<std::string> logs;
  for (const fs::path& folder : {first, second}) {
    for (const auto& log : fs::directory_iterator(folder / log_folder, ignored)) logs.insert(log_folder + log.path().filename().string());
  }
  std::vector<std::string> files(logs.begin(), logs.end());
  if (fs::exists(first / names.trace, ignored)) files.push_back(names.trace);
  files.push_back(history);

  std::optional<LineDifference> earliest;
  for (const std::string& file : files) {
    std::optional<LineDifference> found = differing_line(first, second, file);
    if (!found) continue;
    found->at = time_of_difference(*found, second);
    // What has no time was mostly logged before the trace began.
    if (!earliest || (names.trace_has_all_logs ? found->at.has_value() : found->at < earliest->at)) earliest = std::move(found);
  }
  if (!earliest) return {};
  return "Two runs of this seed first differ in line " + std::to_string(earliest->line) + " of " + earliest->file +
         (earliest->at ? ", at " + duration_text(*earliest->at) + " of virtual time" : "") + ". The first run has " +
         excerpt(earliest->first, earliest->second) + ", the second run has " + excerpt(earliest->second, earliest->first) +
         ". The second run is kept in " + second.filename().string() + "/.";
}

}  // namespace clio::run
