// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/tracer/image/shared_mounts.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// Loggers check whether their file exists. No read follows if it does not, so only the name tells them from stores.
bool is_in_log_folder(const std::string& seen) { return seen.contains("/log/") || seen.contains("/logs/"); }

[[noreturn]] void reject_exchange(const std::string& reader, const std::string& writer, const std::string& seen) {
  throw WrongSetup(reader + " reads " + seen + ", which " + writer +
                   " writes through a shared bind mount. Each simulated node has its own disk, so nodes cannot share files; "
                   "give each service its own directory, or leave one out with --without");
}

}  // namespace

void SharedMounts::writes(const Call& call, const Root& root, const std::string& seen, const std::string& real) {
  const std::string source = root.source_of(seen), &writer = root.container().node_name;
  if (source.empty()) return;
  users_[source].writers[writer] = real;
  for (const auto& [reader, opened] : users_[source].readers) {
    if (reader != writer && is_open_in(call.kernel().processes().running(), opened)) reject_exchange(reader, writer, seen);
  }
}

void SharedMounts::opens(const Root& root, const std::string& seen, const std::string& real, int flags) {
  const bool only_writes = (flags & O_ACCMODE) == O_WRONLY;
  const std::string source = root.source_of(seen), &reader = root.container().node_name;
  if (source.empty() || (only_writes && (flags & O_EXCL) == 0)) return;
  if (!real.empty()) users_[source].readers[reader] = real;
  const auto users = users_.find(source);
  if (users == users_.end()) return;
  for (const auto& [writer, written] : users->second.writers) {
    if (writer != reader) reject_exchange(reader, writer, seen);
  }
}

void SharedMounts::misses(const Root& root, const std::string& seen) {
  if (!is_in_log_folder(seen)) opens(root, seen, "", O_RDONLY);
}

std::vector<std::string> SharedMounts::files_of_others(const Root& root, const std::string& seen) const {
  std::vector<std::string> names;
  const std::string folder = root.source_of(seen) + "/";
  if (folder == "/") return names;
  for (auto file = users_.lower_bound(folder); file != users_.end() && file->first.starts_with(folder); ++file) {
    if (file->first.find('/', folder.size()) != std::string::npos) continue;
    for (const auto& [writer, real] : file->second.writers) {
      if (writer != root.container().node_name && ::access(real.c_str(), F_OK) == 0) names.push_back(file->first.substr(folder.size()));
    }
  }
  return names;
}

bool can_both_write(const Root& root, const std::string& seen, const Container& other) {
  const std::string source = root.source_of(seen);
  return !source.empty() && std::ranges::any_of(other.mounts, [&](const Mount& mount) {
    return !mount.source.empty() && !mount.is_read_only && is_within(source, resolved_path(mount.source));
  });
}

}  // namespace clio::tracer
