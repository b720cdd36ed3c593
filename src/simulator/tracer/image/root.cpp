// A root without namespaces: the tracer resolves each path itself, and passes the kernel a real path that contains no link.
//
// The layer starts with one *marker* for each top-level entry of the image. A marker is a symbolic link that names a lower file, and that
// leads nowhere for the kernel. Before a file changes, a copy replaces its marker. Before a directory is opened or changed, a directory of
// markers replaces its marker. Every descriptor of a directory therefore refers to the layer, and neither whiteouts nor merged listings are
// needed. These steps bypass the simulated disk, so a power failure does not undo them.
//
// Tested by tests/simulator/images/root_test.py, against chroot(2).
#include "src/simulator/tracer/image/root.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <deque>
#include <filesystem>
#include <ranges>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {
namespace {

constexpr int kLinksFollowedMax = 40;  // as in path_resolution(7)

bool is_provided_by_simulator(const std::string& seen) {
  constexpr std::string_view kFiles[] = {"/dev/full",     "/dev/null",  "/dev/random",        "/dev/tty",
                                         "/dev/urandom",  "/dev/zero",  "/etc/gai.conf",      "/etc/host.conf",
                                         "/etc/hostname", "/etc/hosts", "/etc/nsswitch.conf", "/etc/resolv.conf"};
  return std::ranges::count(kFiles, seen) > 0;
}

/// A trailing slash counts as a last component ".", because it also requires a directory.
std::deque<std::string> components_of(const std::string& path) {
  std::deque<std::string> names;
  for (std::size_t begin = 0, end = 0; (begin = path.find_first_not_of('/', end)) != std::string::npos;) {
    end = std::min(path.find('/', begin), path.size());
    names.push_back(path.substr(begin, end - begin));
  }
  if (path.ends_with('/')) names.emplace_back(".");
  return names;
}

void require_of_layer(bool done, const std::string& path) {
  if (!done) throw Error("cannot create " + path + " in the writable layer of an image: " + std::strerror(errno));
}

FileStatus status_of_entry(const std::string& path) {
  FileStatus status{};
  if (::lstat(path.c_str(), &status) != 0) throw Failure{errno};
  return status;
}

}  // namespace

Root::Root(const Container& container, std::string layer, std::map<std::string, std::string> windows, Hooks hooks)
    : container_(container), layer_(std::move(layer)), given_windows_(std::move(windows)), hooks_(std::move(hooks)) {
  origins_ = {{layer_, ""}, {container.image, ""}};
  for (const auto& [seen, real] : given_windows_) origins_[real] = seen;
}

std::string Root::lower_file_of(const std::string& entry) {
  const std::string target = link_target(entry);
  return is_within(target, kMarkerPrefix) ? target.substr(kMarkerPrefix.size()) : "";
}

// Resolving.

Root::Step Root::step_into(const Step& folder, const std::string& name) const {
  Step step{.kind = folder.kind, .seen = folder.seen + "/" + name, .real = folder.real + "/" + name};
  if (is_within(step.seen, "/proc") || is_within(step.seen, "/sys")) return {.kind = Step::Kind::system, .seen = step.seen, .real = ""};
  if (is_provided_by_simulator(step.seen)) return {.kind = Step::Kind::system, .seen = step.seen, .real = "", .mode = S_IFREG};
  if (const auto window = windows_.find(step.seen); window != windows_.end()) step = {.seen = step.seen, .real = window->second};

  FileStatus status{};
  const bool is_hidden = step.kind == Step::Kind::lower && hooks_.is_hidden(step.real);
  if (is_hidden || ::lstat(step.real.c_str(), &status) != 0) {
    if (!is_hidden && errno != ENOENT) throw Failure{errno};
    step.kind = Step::Kind::missing;
    return step;
  }
  if (const std::string lower = S_ISLNK(status.st_mode) ? lower_file_of(step.real) : ""; !lower.empty()) {
    step.kind = Step::Kind::lower;
    step.real = lower;
    status = status_of_entry(lower);
  }
  step.mode = status.st_mode;
  step.size = status.st_size;
  return step;
}

std::vector<Root::Step> Root::walk(const std::string& path, Links links, const ProcessLinks& process_links) const {
  std::vector<Step> steps{{.seen = "", .real = layer_}};
  int links_followed = 0;
  for (std::deque<std::string> pending = components_of(path); !pending.empty();) {
    const std::string name = std::move(pending.front());
    pending.pop_front();
    if (name == ".." && steps.size() > 1) steps.pop_back();
    if (name == "." || name == "..") continue;

    Step step = step_into(steps.back(), name);
    const bool is_last = pending.empty();
    std::optional<std::string> target;
    if (!is_last || links == Links::follow) {
      if (S_ISLNK(step.mode)) target = link_target(step.real);
      if (step.kind == Step::Kind::system && process_links) target = process_links(step.seen);
    }
    if (target && !target->empty()) {
      if (++links_followed > kLinksFollowedMax) throw Failure{ELOOP};
      const std::deque<std::string> names = components_of(*target);
      pending.insert(pending.begin(), names.begin(), names.end());
      if (target->starts_with('/')) steps.resize(1);
      continue;
    }
    if (!is_last && (step.kind == Step::Kind::missing || target)) throw Failure{ENOENT};
    if (!is_last && !S_ISDIR(step.mode)) throw Failure{ENOTDIR};
    steps.push_back(std::move(step));
  }
  return steps;
}

Root::Resolved Root::resolve(const std::string& path, Links links, Use use, const ProcessLinks& process_links) {
  // A call that changes a directory entry never follows the last component, not even before a slash.
  const std::string walked = use == Use::names ? path.substr(0, path.find_last_not_of('/') + 1) : path;
  std::vector<Step> steps = walk(walked, links, process_links);
  Step& last = steps.back();
  if (last.kind == Step::Kind::system) return {.seen = last.seen, .real = ""};
  if (last.kind == Step::Kind::missing && use != Use::writes && use != Use::names) throw Failure{ENOENT};

  // A directory above the file may have been renamed.
  if (last.kind == Step::Kind::lower && seen(last.real) != last.seen) origins_[last.real] = last.seen;
  // An empty file is usually a lock, or a log that another descriptor will write.
  const bool is_empty_file = S_ISREG(last.mode) && last.size == 0;
  const bool needs_layer = use == Use::opens ? S_ISDIR(last.mode) || is_empty_file : use != Use::reads;
  if (needs_layer) {
    for (std::size_t i = 1; i < steps.size(); ++i) {
      const auto window = windows_.find(steps[i].seen);
      if (steps[i].kind == Step::Kind::lower) copy_up(steps[i]);
      steps[i].real = window != windows_.end() ? window->second : steps[i - 1].real + steps[i].seen.substr(steps[i - 1].seen.size());
    }
  }
  Resolved resolved{.seen = last.seen.empty() ? "/" : last.seen, .real = last.real};
  if (use != Use::names) return resolved;
  if (walked.ends_with("/..")) {
    resolved.ending = "/..";
  } else if (walked.ends_with("/.") || last.seen.empty() || windows_.contains(last.seen)) {
    resolved.ending = "/.";  // the kernel neither removes nor renames such a path
  } else if (walked != path) {
    resolved.ending = "/";
  }
  return resolved;
}

std::optional<std::string> Root::seen(std::string_view real) const {
  for (std::size_t end = real.size(); end != 0 && end != std::string_view::npos; end = real.rfind('/', end - 1)) {
    const auto origin = origins_.find(real.substr(0, end));
    if (origin == origins_.end()) continue;
    const std::string path = origin->second + std::string(real.substr(end));
    return path.empty() ? "/" : path;
  }
  return std::nullopt;
}

std::vector<std::string> Root::writable_folders() const {
  std::vector<std::string> folders{layer_};
  for (const auto& [seen, real] : windows_) {
    if (!is_within(real, layer_)) folders.push_back(real);
  }
  return folders;
}

bool Root::is_writable(std::string_view real) const {
  return std::ranges::any_of(writable_folders(), [&](const std::string& folder) { return is_within(real, folder); });
}

bool Root::are_on_one_device(std::string_view one, std::string_view other) const {
  return std::ranges::all_of(writable_folders(),
                             [&](const std::string& folder) { return is_within(one, folder) == is_within(other, folder); });
}

const Mount* Root::mount_around(std::string_view seen) const {
  const auto found = std::ranges::find_if(std::views::reverse(mounts_), [&](const Mount& one) { return is_within(seen, one.target); });
  return found == mounts_.rend() ? nullptr : &*found;
}

bool Root::is_read_only(const std::string& seen) const {
  if (const Mount* const around = mount_around(seen)) return around->is_read_only;
  return container_.is_read_only && !is_within(seen, "/dev") && !is_within(seen, kDataFolder);
}

std::string Root::source_of(const std::string& seen) const {
  const Mount* const around = mount_around(seen);
  return around == nullptr || around->source.empty() ? "" : around->source + seen.substr(around->target.size());
}

std::string Root::take_original_of(const std::string& real) {
  const auto original = originals_.extract(real);
  return original ? original.mapped() : "";
}

// Filling the layer.

void Root::add_link(const std::string& entry, const std::string& target) const {
  if (::symlink(target.c_str(), entry.c_str()) != 0) return require_of_layer(errno == EEXIST, entry);
  hooks_.created(status_of_entry(entry), nullptr);
}

void Root::add_folder(const std::string& entry, mode_t mode) const {
  require_of_layer(::mkdir(entry.c_str(), S_IRWXU) == 0 && ::chmod(entry.c_str(), usable_mode(mode | S_IFDIR)) == 0, entry);
  hooks_.created(status_of_entry(entry), nullptr);
}

void Root::add_markers(const std::string& folder, const std::string& lower) const {
  std::error_code error;
  for (std::filesystem::directory_iterator file(lower, error), end; file != end; file.increment(error)) {
    if (hooks_.is_hidden(file->path())) continue;
    add_link(folder + "/" + file->path().filename().string(), std::string(kMarkerPrefix) + file->path().string());
  }
  if (error) throw Error("cannot read " + lower + ": " + error.message());
}

/// Precondition: the step's parent is in the layer, which therefore has a marker for the step.
void Root::copy_up(Step& step) {
  const FoundFile original{step.real, status_of_entry(step.real)};
  if (!S_ISDIR(step.mode) && !S_ISLNK(step.mode) && !S_ISREG(step.mode)) throw Failure{EPERM};
  const std::string entry = layer_ + step.seen;
  require_of_layer(::unlink(entry.c_str()) == 0, entry);
  if (S_ISDIR(step.mode)) {
    add_folder(entry, step.mode);
    add_markers(entry, original.path);
  } else if (S_ISLNK(step.mode)) {
    add_link(entry, link_target(original.path));
  } else {
    std::error_code error;
    if (!std::filesystem::copy_file(original.path, entry, error)) throw Error("cannot copy " + original.path + ": " + error.message());
    require_of_layer(::chmod(entry.c_str(), usable_mode(step.mode)) == 0, entry);
    if (step.size > 0) originals_[entry] = original.path;
  }
  hooks_.created(status_of_entry(entry), &original);
  step.kind = Step::Kind::writable;
}

std::string Root::make_folders(const std::string& seen) {
  std::string path, real = layer_;
  for (const std::string& name : components_of(seen)) {
    path += "/" + name;
    real = resolve(path, Links::follow, Use::writes).real;
    if (real.empty()) throw Failure{EPERM};
    if (::access(real.c_str(), F_OK) != 0) add_folder(real, 0755);
    if (!S_ISDIR(status_of_entry(real).st_mode)) throw Failure{ENOTDIR};
  }
  return real;
}

/// Returns "" if the mount begins as an empty directory.
std::string Root::lower_file_for(const Mount& mount) try {
  if (mount.type != Mount::Type::copy) return "";
  if (!mount.source.empty()) return resolved_path(mount.source);
  const Step found = walk(mount.target, Links::follow, {}).back();
  return found.kind == Step::Kind::lower ? found.real : "";
} catch (const Failure&) {
  return "";
}

void Root::mount(const std::string& lower, Mount given) try {
  const std::string& target = given.target;
  (void)make_folders(std::filesystem::path(target).parent_path());
  const Resolved place = resolve(target, Links::follow, Use::writes);
  if (windows_.contains(place.seen)) return;  // each host already has its own
  if (place.real.empty()) throw Error("cannot mount " + target + ", because the simulator provides that file; remove the mount");
  if (place.real == layer_ || !is_within(place.real, layer_)) throw Failure{EBUSY};
  std::filesystem::remove_all(place.real);
  std::error_code unreadable;
  if (!given.source.empty()) given.source = std::filesystem::weakly_canonical(std::filesystem::absolute(given.source), unreadable);
  mounts_.emplace_back(given).target = place.seen;
  if (lower.empty()) return add_folder(place.real, 0755);
  add_link(place.real, std::string(kMarkerPrefix) + lower);
  origins_.try_emplace(lower, place.seen);
} catch (const Failure& failure) {
  throw Error("cannot mount " + given.target + " in the image " + container_.image_name + ": " + std::strerror(failure.error));
}

void Root::add_windows_of_mounts() {
  for (std::size_t i = 0; i < mounts_.size(); ++i) {
    const std::string& seen = mounts_[i].target;
    const Mount* const outer = mount_around(seen.substr(0, seen.rfind('/')));
    if (outer != nullptr && outer->type == Mount::Type::tmpfs) windows_[seen] = layer_ + seen;
    if (mounts_[i].type != Mount::Type::tmpfs) continue;
    windows_[seen] = hooks_.tmpfs_folder(i);
    origins_[windows_[seen]] = seen;
  }
}

/// Creates the directories that lead to the windows in `folder`, and an entry for each window, so that listings show it.
void Root::show_windows(const std::string& folder) {
  for (const auto& [seen, real] : windows_) {
    if (!seen.starts_with(folder + "/")) continue;
    const std::filesystem::path window = seen;
    const std::string entry = make_folders(window.parent_path()) + "/" + window.filename().string();
    if (FileStatus status{}; ::lstat(entry.c_str(), &status) == 0) continue;
    folder.empty() ? add_folder(entry, 0755) : add_link(entry, std::string(kMarkerPrefix) + real);  // a mount may be a file
  }
}

void Root::empty_tmpfs_mounts() try {
  for (const Mount& one : mounts_) {
    if (one.type != Mount::Type::tmpfs) continue;
    empty_folder(windows_.at(one.target));
    show_windows(one.target);
  }
} catch (const Failure& failure) {
  throw Error("cannot mount a tmpfs in the image " + container_.image_name + ": " + std::strerror(failure.error));
}

void Root::lay_out() try {
  windows_ = given_windows_;
  mounts_.clear();
  require_of_layer(::chmod(layer_.c_str(), 0755) == 0, layer_);
  originals_.clear();
  add_markers(layer_, container_.image);
  std::multimap<std::ptrdiff_t, std::pair<std::string, Mount>> lower_by_depth;  // Docker also mounts in this order
  for (const Mount& one : container_.mounts)
    lower_by_depth.emplace(std::ranges::count(one.target, '/'), std::pair(lower_file_for(one), one));

  for (const char* folder : {"/dev", "/proc", "/sys"}) {
    std::filesystem::remove_all(layer_ + folder);
    add_folder(layer_ + folder, 0755);
  }
  add_link(layer_ + "/dev/fd", "/proc/self/fd");
  add_link(layer_ + "/dev/stdin", "/proc/self/fd/0");
  add_link(layer_ + "/dev/stdout", "/proc/self/fd/1");
  add_link(layer_ + "/dev/stderr", "/proc/self/fd/2");
  if (walk("/etc", Links::follow, {}).back().kind == Step::Kind::missing) (void)make_folders("/etc");
  show_windows("");
  for (const std::string& folder : container_.folders) (void)make_folders(folder);
  for (const auto& [depth, lower] : lower_by_depth) mount(lower.first, lower.second);
  add_windows_of_mounts();
  empty_tmpfs_mounts();
} catch (const Failure& failure) {
  throw Error("cannot use the image " + container_.image_name + " as a root directory: " + std::strerror(failure.error));
}

}  // namespace clio::tracer
