// From a report's files to one history, with notes on what is left out. report_text.cpp reads the requests, and calls.cpp turns them into
// operations. Tested by tests/adapters/objects/etcd_test.cpp.
#include "adapters/formats/etcd/etcd.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "adapters/formats/etcd/calls.hpp"
#include "adapters/formats/etcd/report_text.hpp"
#include "base/files/files.hpp"
#include "base/text/utf8.hpp"
#include "checker/support/listed.hpp"

namespace clio {
namespace etcd {
namespace {

/// The first few of the names, quoted.
std::string some_of(const std::vector<std::string>& names) {
  constexpr std::size_t kNamedMax = 3;
  std::vector<std::string> shown;
  for (std::size_t i = 0; i < std::min(names.size(), kNamedMax); ++i) shown.push_back(Value(shortened(names[i], 120)).to_json());
  if (names.size() > kNamedMax) shown.push_back(std::to_string(names.size() - kNamedMax) + " more");
  return listed(shown);
}

std::vector<Warning> notes_on_members(const Report& report) {
  if (report.unknown_members.empty()) return {};
  const std::string names = some_of({report.unknown_members.begin(), report.unknown_members.end()});
  return {{std::string(kReaderNote), "ignored these unknown fields, which are all empty: " + names}};
}

/// Names the clients' files that were not read, and the servers' data.
void add_notes_on_folder(const std::string& folder, std::span<const SessionFile> read, std::vector<Warning>& notes) {
  const auto note = [&](std::string text) { notes.push_back({std::string(kReaderNote), std::move(text)}); };
  const Result<std::vector<std::string>, InputError> files = files_at(folder, {.wanted = [](std::string_view) { return true; }});
  if (!files) {
    note("watches and other files of the report are skipped: " + files.error().message);
    return;
  }
  std::vector<std::string> watches;
  std::vector<std::string> others;
  bool servers = false;
  for (const std::string& path : *files) {
    const std::string name = path.substr(std::min(path.find_first_not_of('/', folder.size()), path.size()));
    if (std::ranges::any_of(read, [&](const SessionFile& file) { return file.name == name; })) continue;
    if (name.starts_with("server-")) {
      servers = true;
    } else if (name.contains("watch")) {
      watches.push_back(name);
    } else if (name.starts_with("client-")) {
      others.push_back(name);
    }
  }
  if (!watches.empty()) note("watches are not checked; skipped: " + some_of(watches));
  if (!others.empty()) note("skipped client files with unrecognised names: " + some_of(others));
  if (servers) note("the servers' data is ignored; Clio checks only what the clients saw");
}

}  // namespace
}  // namespace etcd

HistoryOrErrors read_etcd(std::string_view text, const ReadOptions& options) {
  etcd::Report report;
  if (std::optional<InputError> error = etcd::read_requests(text, report)) return Unexpected(std::vector{*std::move(error)});
  std::vector<Warning> notes = etcd::notes_on_members(report);
  // A client goes on under a new id after an unanswered request, so one client's requests are known by not overlapping.
  const auto overlap = [](const etcd::Request& a, const etcd::Request& b) { return b.call < a.response && a.client != b.client; };
  if (!report.requests.empty() && std::ranges::adjacent_find(report.requests, overlap) == report.requests.end()) {
    notes.push_back({"one-client",
                     "this file may contain only one client's requests; if other clients ran at the same time, pass the whole report "
                     "directory, which contains the requests of all clients",
                     "this file may cover only one client; to check all clients, pass the report's directory"});
  }
  return etcd::history_of(report.requests, options.object, std::move(notes));
}

HistoryOrErrors read_etcd_folder(std::span<const SessionFile> files, const ReadOptions& options) {
  etcd::Report report;
  for (const SessionFile& file : files) {
    if (std::optional<InputError> error = etcd::read_requests(file.text, report)) {
      return Unexpected(std::vector<InputError>{{error->line, file.name + ": " + error->message}});
    }
  }
  std::vector<Warning> notes = etcd::notes_on_members(report);
  if (!options.file.empty()) etcd::add_notes_on_folder(options.file, files, notes);
  return etcd::history_of(report.requests, options.object, std::move(notes));
}

bool recognises_etcd(std::string_view beginning) {
  std::string dense;
  std::ranges::copy_if(beginning, std::back_inserter(dense), [](char letter) { return !std::string_view(" \t\r\n").contains(letter); });
  return dense.starts_with("{\"ClientId\":") && dense.contains("\"Input\":{\"Type\":");
}

bool is_etcd_client_file(std::string_view name) {
  constexpr std::string_view kClientFolder = "client-";
  const std::size_t end = name.find_first_not_of("0123456789", kClientFolder.size());
  return name.starts_with(kClientFolder) && end > kClientFolder.size() && end != std::string_view::npos && name.substr(end) == ".json";
}

}  // namespace clio
