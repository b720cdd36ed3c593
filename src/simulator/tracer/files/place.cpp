// Finds out what a program's path leads to. The tracer looks for itself, through /proc, which is cheaper than a second stop of the program.

#include <sys/sysmacros.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

constexpr std::string_view kOwnProcess = "/proc/self", kOwnDescriptors = "/proc/self/fd";

bool is_kernel_path(std::string_view path) { return is_within(path, "/proc") || is_within(path, "/sys"); }
bool is_system_path(std::string_view path) { return is_kernel_path(path) || is_within(path, "/dev") || is_within(path, "/etc"); }

/// One spelling for each of the program's own entries.
std::string usual_system_path(const Call& call, const std::string& given) {
  std::string path = std::filesystem::path(given).lexically_normal().string();
  if (path.size() > 1 && path.ends_with('/')) path.pop_back();
  if (const std::string by_id = "/proc/" + std::to_string(call.process().id); is_within(path, by_id))
    path.replace(0, by_id.size(), kOwnProcess);
  using Alias = std::pair<std::string_view, std::string_view>;
  static constexpr Alias kAliases[] = {{"/dev/stdin", "/proc/self/fd/0"},  {"/dev/stdout", "/proc/self/fd/1"},
                                       {"/dev/stderr", "/proc/self/fd/2"}, {"/dev/fd", kOwnDescriptors},
                                       {"/proc/self/net", "/proc/net"},    {"/proc/self/mounts", "/proc/mounts"},
                                       {"/etc/mtab", "/proc/mounts"}};
  for (const auto& [alias, usual] : kAliases) {
    if (is_within(path, alias)) return path.replace(0, alias.size(), usual);
  }
  return path;
}

/// Python checks its cache by a source's time and size. The user's sources have a fixed time here, so a stale cache would pass the check.
bool is_users_bytecode(const Place& place) {
  return place.path.contains("__pycache__") && !is_python_library(place.path) && (place.rewritten || !place.path.starts_with('/'));
}

/// A folder that really lies in /dev/shm is left alone, since it may hold the user's programs or data.
bool names_shared_memory(const std::string& path) {
  if (!is_within(path, kSharedMemoryFolder)) return false;
  const std::size_t name = kSharedMemoryFolder.size() + 1;
  std::error_code missing;
  return path.size() <= name || !std::filesystem::is_directory(path.substr(0, path.find('/', name)), missing);
}

Place place_of_path(FileSystem& files, const Call& call, int folder, const std::string& seen, Links links, Use use) {
  if (files.root_of(call.host().id) != nullptr) return place_in_image(files, call, folder, seen, links, use);
  if (is_system_path(seen)) {
    if (std::optional<Place> place = system_place(files, call, seen, links)) return std::move(*place);
  }
  Place place{.kind = Paths::is_level(seen) ? Place::Kind::level : Place::Kind::real, .path = files.real_path(call, folder, seen)};
  if (!seen.starts_with('/') && Paths::may_descend(seen)) {
    place.path = files.paths.descend(link_target(call.path_of(folder)), seen).value_or(place.path);
  }
  if (names_shared_memory(seen)) place.path = files.in_shared_memory(call.host().id, seen);
  place.rewritten = place.path != seen;
  place.outside = place.path.starts_with('/') ? place.path : call.path_of(folder) + "/" + place.path;
  if (is_users_bytecode(place) || is_jvm_counters(seen)) return Place::hidden();

  place.look(Links::keep);
  if (place.error == 0 && S_ISLNK(place.status.st_mode) && links == Links::follow) {
    // A log file may be a link to /dev/stdout, which means something else to the tracer.
    if (const std::string target = link_target(place.outside); is_system_path(target)) {
      if (std::optional<Place> linked = system_place(files, call, target, links)) return std::move(*linked);
    }
    place.look(Links::follow);
  }
  if (place.error == 0 && is_kernel_device(place.status.st_dev)) return Place::hidden();
  if (place.error == ENOENT && !seen.starts_with('/') && folder != AT_FDCWD && place_of_descriptor(call, folder).error != 0) {
    place.error = EBADF;
  }
  if (place.error == ENOENT) files.inputs.misses(place.outside);
  return place;
}

}  // namespace

std::optional<Place> system_place(FileSystem& files, const Call& call, const std::string& given, Links links) {
  const std::string path = usual_system_path(call, given);
  if (std::optional<std::string> text = system_text(files, call, path)) {
    const off_t size = is_kernel_path(path) ? 0 : static_cast<off_t>(text->size());
    return Place{.kind = Place::Kind::invented, .status = Inodes::invented(S_IFREG | 0444, size), .text = std::move(*text)};
  }
  if (!is_kernel_path(path)) return std::nullopt;
  constexpr std::string_view kProc = "/proc/";
  Place place = is_within(path, "/proc")
                    ? place_in_proc(files, call, std::string_view(path).substr(std::min(kProc.size(), path.size())), links)
                    : place_in_sys(path, files.options.cores);
  if (place.kind == Place::Kind::invented) place.path = path;
  return place;
}

Place Place::simulated(std::shared_ptr<Description> description) {
  constexpr unsigned kPseudoTerminals = 136;  // the major number of /dev/pts
  const bool is_terminal = description->looks_like_terminal();
  FileStatus status = Inodes::invented((is_terminal ? S_IFCHR : description->type()) | S_IRUSR | S_IWUSR);
  if (is_terminal) status.st_rdev = makedev(kPseudoTerminals, 0);
  return {.kind = Kind::simulated, .status = status, .description = std::move(description)};
}

Place Place::invented_folder(std::vector<std::string> names) {
  return {.kind = Kind::invented, .status = Inodes::invented(S_IFDIR | 0555), .names = std::move(names)};
}

void Place::look(Links links) {
  error = ::fstatat(AT_FDCWD, outside.c_str(), &status, links == Links::keep ? AT_SYMLINK_NOFOLLOW : 0) == 0 ? 0 : errno;
}

bool is_kernel_device(dev_t device) {
  const auto device_of = [](const char* path) {
    FileStatus status{};
    return ::stat(path, &status) == 0 ? status.st_dev : 0;
  };
  static const dev_t proc = device_of("/proc/self"), sys = device_of("/sys/kernel");
  return device == proc || device == sys;
}

Place find_place(FileSystem& files, const Call& call, PathArgument argument, Links links, Use use, int flags) {
  const int folder = argument.folder == PathArgument::kNone ? AT_FDCWD : call.integer(static_cast<std::size_t>(argument.folder));
  const Address address = call.argument(static_cast<std::size_t>(argument.path));
  const bool may_be_empty = (flags & AT_EMPTY_PATH) != 0;
  const std::string seen = may_be_empty && address == 0 ? "" : call.text(address);
  const std::string* const above = seen.starts_with('/') ? nullptr : path_of_invented_folder(call, folder);
  if (above != nullptr) return place_of_path(files, call, AT_FDCWD, *above + "/" + seen, links, use);
  if (!seen.empty()) return place_of_path(files, call, folder, seen, links, use);
  const bool has_image = files.root_of(call.host().id) != nullptr;
  if (has_image && !may_be_empty) throw Failure{ENOENT};
  if (has_image && use == Use::changes) return place_in_image(files, call, AT_FDCWD, link_to_descriptor(folder), Links::follow, use);
  return may_be_empty ? place_of_descriptor(call, folder) : Place{.error = ENOENT};
}

std::string link_to_descriptor(int descriptor) {
  return descriptor == AT_FDCWD ? "/proc/self/cwd" : "/proc/self/fd/" + std::to_string(descriptor);
}

Place place_of_descriptor(const Call& call, int descriptor) {
  if (std::shared_ptr<Description> description = simulated_description(call, descriptor)) return Place::simulated(std::move(description));
  Place place{.outside = call.path_of(descriptor)};
  place.look(Links::follow);
  if (place.error != 0) {
    place.error = EBADF;
  } else if (is_kernel_device(place.status.st_dev)) {
    place.kind = Place::Kind::process;
  }
  return place;
}

std::array<std::uint64_t, 6> arguments_for(Call& call, PathArgument argument, const Place& place) {
  std::array<std::uint64_t, 6> arguments = call.arguments();
  if (place.rewritten) arguments[static_cast<std::size_t>(argument.path)] = call.scratch(place.path);
  return arguments;
}

Outcome forward_to(Call& call, PathArgument argument, const Place& place) {
  if (place.kind == Place::Kind::hidden) return fail(ENOENT);
  if (place.kind == Place::Kind::invented || place.kind == Place::Kind::simulated) return fail(EACCES);
  return place.rewritten ? answer(call.execute(call.number(), arguments_for(call, argument, place))) : pass();
}

std::shared_ptr<Description> simulated_description(const Call& call, int descriptor) {
  std::shared_ptr<Description> description = call.description(descriptor);
  return description && !description->is_real() ? description : nullptr;
}

std::string process_entry(const Call& call, std::string_view name) {
  std::string path = call.path_of(AT_FDCWD);
  return path.erase(path.rfind('/') + 1).append(name);
}

std::string content_of(const std::string& path) {
  std::string content;
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return content;
  std::array<char, 16384> piece;
  for (ssize_t count = 0; (count = ::read(descriptor, piece.data(), piece.size())) > 0;) {
    content.append(piece.data(), static_cast<std::size_t>(count));
  }
  ::close(descriptor);
  return content;
}

}  // namespace clio::tracer
