#include "src/simulator/tracer/files/paths.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <filesystem>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {
namespace {

constexpr std::string_view kSeenRoot = "/clio", kLevelName = "up", kWorkingName = "cwd", kDataName = "data";

std::string canonical_folder(const std::string& path, const std::string& what) {
  std::error_code error;
  std::string found = std::filesystem::canonical(path, error).string();
  if (error) throw Error("cannot use " + what + ": " + error.message());
  return found;
}

std::string_view seen_level(std::size_t level) {
  const std::size_t length = kSeenRoot.size() + (level + 1) * (kLevelName.size() + 1);
  return length < kWorkingFolder.rfind('/') + 1 ? kWorkingFolder.substr(0, length) : kWorkingFolder;
}

/// `rest` is empty or begins with a slash.
std::string path_below(std::string_view folder, std::string_view rest) {
  return folder == "/" && !rest.empty() ? std::string(rest) : std::string(folder).append(rest);
}

std::string moved_path(std::string_view path, std::string_view from, std::string_view to) {
  return path_below(to, from == "/" && path != "/" ? path : path.substr(from.size()));
}

/// The first name of a path, and what follows it.
std::pair<std::string_view, std::string_view> split_first_name(std::string_view path) {
  path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
  const std::size_t end = std::min(path.find('/'), path.size());
  return {path.substr(0, end), path.substr(end)};
}

}  // namespace

bool is_within(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && (folder == "/" || path.size() == folder.size() || path[folder.size()] == '/');
}

std::string link_target(const std::string& path) {
  std::array<char, PATH_MAX> target;
  const ssize_t length = ::readlink(path.c_str(), target.data(), target.size());
  return {target.data(), static_cast<std::size_t>(std::max<ssize_t>(length, 0))};
}

std::string resolved_path(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_PATH | O_CLOEXEC);
  if (descriptor < 0) return "";
  std::string resolved = link_target("/proc/self/fd/" + std::to_string(descriptor));
  ::close(descriptor);
  return resolved;
}

bool is_python_library(std::string_view path) { return path.contains("lib/python3") || path.contains("/site-packages/"); }

Paths::Paths(const std::string& data_folder) : data_(canonical_folder(data_folder, "the data directory " + data_folder)) {
  std::filesystem::path folder = canonical_folder(".", "the working directory");
  for (std::size_t level = kLevels; level-- > 0; folder = folder.parent_path()) levels_[level] = folder.string();
  // Programs reach these through links such as /lib, without naming them.
  for (const char* installed : {"/usr/bin", "/usr/sbin", "/usr/lib", "/usr/lib64", "/usr/libexec", "/usr/share", "/usr/local/bin",
                                "/usr/local/lib", "/bin", "/lib", "/lib64", "/etc", "/dev", "/proc"}) {
    (void)real(installed);
  }
}

std::string Paths::real(std::string_view seen) const {
  if (!seen.starts_with('/')) return std::string(seen);
  auto [name, rest] = split_first_name(seen);
  if (name != kSeenRoot.substr(1)) {
    if (const std::size_t level = level_of(seen); level < kLevels) {
      if (const std::string_view branch = branch_of(seen, level); !named_.contains(branch)) named_.emplace(branch);
    }
    return std::string(seen);
  }
  // /clio itself stands for the data folder, which has no entry that could be mistaken for "up" or "data".
  std::size_t depth = 0;
  for (;;) {
    const auto [next, after] = split_first_name(rest);
    if (next == kDataName && depth == 0) return path_below(data_, after);
    if (next == ".." && depth == 0) return real(path_below("/", after));
    if (next == "..") {
      --depth;
    } else if (depth < kLevels && next == (depth + 1 == kLevels ? kWorkingName : kLevelName)) {
      ++depth;
    } else if (next != ".") {
      return path_below(depth == 0 ? data_ : levels_[depth - 1], rest);
    }
    rest = after;
  }
}

bool Paths::may_descend(std::string_view relative) {
  const std::string_view name = split_first_name(relative).first;
  return name == kLevelName || name == kWorkingName || name == kDataName || name == kSeenRoot.substr(1);
}

std::optional<std::string> Paths::descend(const std::string& folder, std::string_view relative) const {
  const auto [name, rest] = split_first_name(relative);
  if (folder == working()) return std::nullopt;
  if (folder == "/" && name == kSeenRoot.substr(1)) return real("/" + std::string(relative));
  if (folder == data_ && (name == kDataName || name == kLevelName)) return real(std::string(kSeenRoot) + "/" + std::string(relative));
  const std::size_t level = level_of(folder), parent = kLevels - 2;
  if (level == kLevels || levels_[level] != folder) return std::nullopt;
  // Several levels may be "/", so the walk can reach the parent early. It waits there.
  if (name == kLevelName) return path_below(levels_[std::min(level + 1, parent)], rest);
  if (name == kWorkingName && level == parent) return path_below(working(), rest);
  return std::nullopt;
}

bool Paths::is_level(std::string_view seen) {
  if (seen.ends_with('/')) seen.remove_suffix(1);
  return seen.size() >= kSeenRoot.size() && seen.size() < kWorkingFolder.size() && is_within(kWorkingFolder, seen);
}

std::string Paths::seen(std::string_view real) const {
  if (is_data(real)) return moved_path(real, data_, kDataFolder);
  const std::size_t level = level_of(real);
  if (level == kLevels || (real != working() && named_.contains(branch_of(real, level)))) return std::string(real);
  return moved_path(real, levels_[level], seen_level(level));
}

std::string Paths::seen_if_inside(std::string_view real) const {
  return is_data(real) || (is_within(real, working()) && working() != "/") ? seen(real) : std::string(real);
}

bool Paths::moves_with_run(std::string_view real) const { return !is_python_library(real) && seen(real) != real; }

std::string Paths::with_real_paths(std::string_view text) const {
  std::string result;
  for (std::size_t at = text.find(kSeenRoot); at != std::string_view::npos; at = text.find(kSeenRoot)) {
    result += text.substr(0, at);
    text.remove_prefix(at);
    std::string_view from = kSeenRoot, to = kSeenRoot;
    if (text.starts_with(kDataFolder)) from = kDataFolder, to = data_;
    for (std::size_t level = 0; level < kLevels; ++level) {
      if (level + 1 == kLevels ? text.starts_with(kWorkingFolder) : is_within(text, seen_level(level))) {
        from = seen_level(level), to = levels_[level];
      }
    }
    text.remove_prefix(from.size());
    if (to != "/" || !text.starts_with('/')) result += to;
  }
  return result.append(text);
}

bool Paths::is_data(std::string_view real) const {
  return is_within(real, data_) && !(working().size() > data_.size() && is_within(real, working()));
}

std::size_t Paths::level_of(std::string_view real) const {
  for (std::size_t level = kLevels; level-- > 0;) {
    if (is_within(real, levels_[level])) return level;
  }
  return kLevels;
}

std::string_view Paths::branch_of(std::string_view real, std::size_t level) const {
  return real.substr(0, real.find('/', levels_[level].size() + 1));
}

}  // namespace clio::tracer
