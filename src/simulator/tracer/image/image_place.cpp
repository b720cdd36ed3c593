// Connects the handlers of file system calls to the Root of a host that has an image.
//
// Tested by tests/simulator/images/root_test.py.
#include <cerrno>
#include <filesystem>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

/// Returns the seen path of the file that a link in the real /proc refers to, or "" if the file is deleted or outside the root.
std::string seen_target_of(const Root& root, const std::string& link) {
  const std::string real = link_target(link);
  if (is_within(real, "/proc")) return "/proc/self/fd";  // the only real directory in /proc that programs can open
  return real.ends_with(" (deleted)") ? "" : root.seen(real).value_or("");
}

std::optional<std::string> process_link(FileSystem& files, const Call& call, const Root& root, const std::filesystem::path& seen) {
  const std::string name = seen.filename();
  if (name == "root") return "/";
  if (name != "cwd" && name != "exe" && seen.parent_path().filename() != "fd") return std::nullopt;
  const std::optional<Place> place = system_place(files, call, seen, Links::keep);
  if (!place || place->kind != Place::Kind::process || !S_ISLNK(place->status.st_mode)) return std::nullopt;
  return seen_target_of(root, place->outside);
}

/// Real files in such places are the machine's devices, the real /proc, and open files that have no name.
Place provided_place(FileSystem& files, const Call& call, const Root& root, const std::string& seen, Links links, Use use) {
  std::optional<Place> place = system_place(files, call, seen, links);
  if (!place) {
    place = Place{.path = seen, .rewritten = true, .outside = seen};
    place->look(Links::follow);
  }
  if (place->kind != Place::Kind::real && place->kind != Place::Kind::process) return std::move(*place);
  if (place->error != 0) throw Failure{place->error};
  if (place->kind == Place::Kind::real && S_ISDIR(place->status.st_mode)) throw Failure{ENOENT};
  const std::string file = place->kind == Place::Kind::real ? link_target(place->outside) : "";
  const bool is_own = root.is_writable(file) || file.starts_with("/memfd:");
  if (use == Use::names || (use == Use::changes && !is_own)) throw Failure{EPERM};
  return std::move(*place);
}

constexpr const char* kHowToGetACopy = "; start with an empty file, or let the entrypoint run touch on the file";

}  // namespace

bool is_open_in(const std::vector<Process*>& processes, const std::string& real) {
  for (const Process* process : processes) {
    if (process->status) continue;
    std::error_code ended;
    for (const auto& descriptor : std::filesystem::directory_iterator("/proc/" + std::to_string(process->real_id) + "/fd", ended)) {
      if (link_target(descriptor.path()) == real) return true;
    }
  }
  return false;
}

void require_no_reader_of_original(FileSystem& files, const Call& call, const std::string& real) {
  Root* const root = files.root_of(call.host().id);
  const std::string original = root == nullptr ? "" : root->take_original_of(real);
  if (original.empty() || !is_open_in(call.kernel().processes().of(call.host()), original)) return;
  throw Error("a program writes " + files.seen_path(call.host().id, real) +
              " while it is open for reading. The file comes from the image or a mount, so the reader would miss the change" +
              kHowToGetACopy);
}

void require_own_file_to_lock(FileSystem& files, const Call& call, int descriptor) {
  const Root* const root = files.root_of(call.host().id);
  if (root == nullptr) return;
  const std::string real = link_target(call.path_of(descriptor));
  const std::optional<std::string> seen = root->seen(real);
  if (!seen || root->is_writable(real)) return;
  throw Error("a program locks " + *seen + ". The file comes from the image or a mount, so all nodes would share the lock" +
              kHowToGetACopy);
}

Root::Resolved resolve_in_image(FileSystem& files, const Call& call, int folder, const std::string& path, Links links, Use use) {
  Root& root = *files.root_of(call.host().id);
  if (path.empty()) throw Failure{ENOENT};
  std::string start;
  if (!path.starts_with('/')) {
    const Place above = place_of_descriptor(call, folder);
    if (above.error != 0) throw Failure{above.error};
    if (!S_ISDIR(above.status.st_mode)) throw Failure{ENOTDIR};
    start = seen_target_of(root, above.outside);
    if (start.empty()) throw Failure{ENOENT};
    start += '/';
  }
  try {
    return root.resolve(start + path, links, use, [&](const std::string& seen) { return process_link(files, call, root, seen); });
  } catch (const Failure&) {
    const std::string seen = std::filesystem::path(start + path).lexically_normal();
    use == Use::opens ? files.shared_mounts.opens(root, seen, "", O_RDONLY) : files.shared_mounts.misses(root, seen);
    throw;
  }
}

Place place_in_image(FileSystem& files, const Call& call, int folder, const std::string& path, Links links, Use use) {
  const Root::Resolved resolved = resolve_in_image(files, call, folder, path, links, use);
  if (resolved.real.empty()) return provided_place(files, call, *files.root_of(call.host().id), resolved.seen, links, use);
  if (is_jvm_counters(resolved.seen)) return Place::hidden();
  Place place{.path = resolved.real + resolved.ending, .rewritten = true, .outside = resolved.real};
  place.seen = resolved.seen;
  place.is_read_only = files.root_of(call.host().id)->is_read_only(resolved.seen);
  place.look(Links::keep);
  return place;
}

}  // namespace clio::tracer
