// Python lists the folders on its path. One more name moves its objects in memory, and with them the order of its sets.
//
// Tested by tests/testing/gate/replay_inputs_test.cpp.
#include "src/simulator/tracer/files/input_watch.hpp"

#include <algorithm>
#include <iterator>

#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

/// A checkout gives the user's files new times, so their content counts. Installed files are many, and may be large.
std::string fingerprint_of_file(const std::string& path, bool by_content) {
  FileStatus status{};
  if (::stat(path.c_str(), &status) != 0) return "";
  const auto mark = by_content ? std::hash<std::string>()(content_of(path)) : static_cast<std::size_t>(status.st_mtime);
  return std::to_string(status.st_size) + " " + std::to_string(mark);
}

}  // namespace

InputWatch::InputWatch(const Options& options, const Paths& paths, const Inodes& inodes)
    : options_(options), paths_(paths), inodes_(inodes) {
  if (options.inputs == nullptr || !options.replays) return;
  const Paths own = paths;  // NOLINT(performance-unnecessary-copy-initialization): it remembers what it is asked
  for (const auto& [seen, fingerprint] : options.inputs->files) {
    const std::string path = own.real(seen);
    // Both ways, because the run has yet to follow the links that made a file outside the working folder the user's.
    if (fingerprint_of_file(path, false) == fingerprint || fingerprint_of_file(path, true) == fingerprint) continue;
    const bool is_users = is_within(path, own.working());
    changed_.insert(is_users ? changed_.begin() : changed_.end(), path);
    users_file_changed_ = users_file_changed_ || is_users;
  }
}

void InputWatch::reads(const std::string& path) {
  if (options_.inputs == nullptr || options_.replays) return;
  const std::string real = resolved_path(path);
  FileStatus status{};
  if (::stat(real.c_str(), &status) != 0 || !S_ISREG(status.st_mode) || inodes_.has_changed(key_of(status)) ||
      is_within(real, paths_.data()))
    return;
  const auto [entry, is_new] = options_.inputs->files.try_emplace(paths_.seen_if_inside(real));
  if (is_new) entry->second = fingerprint_of_file(real, Paths(paths_).moves_with_run(real));
}

void InputWatch::misses(const std::string& path) {
  if (options_.inputs == nullptr || options_.replays) return;
  const std::size_t slash = path.rfind('/');
  const std::string folder = resolved_path(path.substr(0, slash + 1));
  if (!folder.empty() && !is_within(folder, paths_.data()))
    options_.inputs->files.try_emplace(paths_.seen_if_inside((folder == "/" ? "" : folder) + path.substr(slash)));
}

std::string InputWatch::lists(const std::string& folder, Inputs::Listing& listing) {
  FileStatus status{};
  if (options_.inputs == nullptr || is_within(folder, paths_.data()) || ::stat(folder.c_str(), &status) != 0 ||
      inodes_.has_changed(key_of(status)))
    return "";
  auto& folders = options_.inputs->folders;
  const std::string seen = paths_.seen_if_inside(folder);
  if (!options_.replays) folders.try_emplace(seen, listing);
  // Changed code may need a new file.
  const auto earlier = folders.find(seen);
  if (earlier == folders.end() || users_file_changed_) return "";
  Inputs::Listing differences;
  std::set_symmetric_difference(listing.begin(), listing.end(), earlier->second.begin(), earlier->second.end(),
                                std::inserter(differences, differences.end()));
  listing = earlier->second;
  return differences.empty() || !is_within(folder, paths_.working()) ? "" : differences.begin()->first;
}

}  // namespace clio::tracer
