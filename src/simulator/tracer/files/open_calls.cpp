// Opening files. Whatever could block, such as a terminal or a FIFO, is refused before the kernel sees it.

#include <poll.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cerrno>
#include <fstream>

#include "src/simulator/tracer/files/written_file.hpp"

namespace clio::tracer {
namespace {

class RandomDevice final : public Description {
 public:
  [[nodiscard]] unsigned events() const override { return POLLIN | POLLOUT; }
  [[nodiscard]] mode_t type() const override { return S_IFCHR; }
  [[nodiscard]] Outcome read(Call& call, const Buffers& into) override {
    constexpr std::size_t kMostAtOnce = std::size_t{32} << 20;
    return answer(static_cast<long>(call.scatter(into, 0, call.host().random_bytes(std::min(size_of(into), kMostAtOnce)))));
  }
  [[nodiscard]] Outcome write(Call& /*call*/, const Buffers& from) override { return answer(static_cast<long>(size_of(from))); }
};

struct OpenRequest {
  PathArgument argument;
  int flags;
  std::uint64_t mode;

  [[nodiscard]] bool has(int flag) const { return (flags & flag) == flag; }
  [[nodiscard]] bool writes() const { return (flags & O_ACCMODE) != O_RDONLY; }
  [[nodiscard]] Use use() const { return writes() || has(O_CREAT) || has(O_TRUNC) ? Use::writes : Use::opens; }
};

long create_memory_file(FileSystem& files, Call& call, Address name, std::uint64_t flags) {
  const long descriptor = call.execute(SYS_memfd_create, {name, flags});
  if (descriptor >= 0) files.created(place_of_descriptor(call, static_cast<int>(descriptor)).status, wall_time(call));
  return descriptor;
}

Outcome open_invented_folder(Call& call, const OpenRequest& request, const Place& place) {
  if (request.writes()) return fail(EISDIR);
  const long descriptor =
      call.execute(SYS_openat, {static_cast<std::uint64_t>(AT_FDCWD), call.scratch("/"), static_cast<std::uint64_t>(request.flags)});
  if (descriptor >= 0) call.descriptors()[static_cast<int>(descriptor)] = {folder_description(place), request.has(O_CLOEXEC)};
  return answer(descriptor);
}

/// The text becomes a real file in memory, so that the program can seek in it and map it. What it writes there has no effect.
Outcome open_text(FileSystem& files, Call& call, const OpenRequest& request, const Place& place) {
  if (request.writes() && (place.status.st_mode & S_IWUSR) == 0) return fail(EACCES);
  if (request.has(O_DIRECTORY)) return fail(ENOTDIR);
  const long descriptor = create_memory_file(files, call, call.scratch("text"), request.has(O_CLOEXEC) ? MFD_CLOEXEC : 0);
  if (descriptor >= 0 && !(std::ofstream(call.path_of(static_cast<int>(descriptor)), std::ios::binary) << place.text << std::flush)) {
    throw Error("cannot write to a program's file through /proc");
  }
  return answer(descriptor);
}

Outcome open_device(Call& call, const OpenRequest& request, const Place& place) {
  // The numbers are those of the kernel's list of devices.
  const auto is = [&](unsigned high, unsigned low) { return S_ISCHR(place.status.st_mode) && place.status.st_rdev == makedev(high, low); };
  const bool null = is(1, 3), zero = is(1, 5), full = is(1, 7), random = is(1, 8) || is(1, 9), terminal = is(5, 0);
  if (null || zero || full) return forward_to(call, request.argument, place);
  if (terminal) return fail(ENXIO);
  if (!random) return call.refuse(ENXIO, "opens the device " + place.path + ", which the simulator does not support");
  const auto device = std::make_shared<RandomDevice>();
  device->flags = request.flags & (O_ACCMODE | O_NONBLOCK);
  return answer(call.install(device, request.has(O_CLOEXEC)));
}

Outcome open_real(FileSystem& files, Call& call, const OpenRequest& request, const Place& place) {
  const bool creates = place.error != 0 || request.has(O_TMPFILE);
  const bool truncates = !creates && request.has(O_TRUNC) && S_ISREG(place.status.st_mode);
  const bool folder = !creates && S_ISDIR(place.status.st_mode);
  const int flags = request.flags & ~(O_SYNC | O_DSYNC | O_DIRECT);
  if (!creates && !truncates && !folder && flags == request.flags && !request.writes()) {
    return forward_to(call, request.argument, place);
  }

  if (Disk* const disk = truncates ? files.disk_with(call, place.outside) : nullptr) disk->before_resize(place.file(), 0);
  const auto start = request.argument.folder == PathArgument::kNone ? static_cast<std::uint64_t>(AT_FDCWD) : call.argument(0);
  const Address path = arguments_for(call, request.argument, place)[static_cast<std::size_t>(request.argument.path)];
  const long result = call.execute(SYS_openat, {start, path, static_cast<std::uint64_t>(flags), request.mode});
  if (result < 0) return answer(result);

  const int descriptor = static_cast<int>(result);
  const Place opened = creates ? place_of_descriptor(call, descriptor) : place;
  Disk* const disk = folder ? nullptr : files.disk_with(call, opened.outside);
  if (creates) {
    files.created(opened.status, wall_time(call));
    files.keep_usable(call.host().id, opened.file());
  }
  if (place.error != 0) {
    const std::string name = link_target(opened.outside);
    files.named(call, name);
    files.watches.report(name, IN_CREATE);
    if (disk != nullptr) disk->made(name, key_of(opened.status));
  }
  if (truncates) {
    files.modified(call, key_of(opened.status), opened.outside);
    files.outside_data.forget(key_of(opened.status));
  }
  std::shared_ptr<Description> description;
  if (folder) {
    description = folder_description(place);
  } else if (request.writes()) {
    const std::string name = link_target(call.path_of(descriptor));
    files.writes_to(call, name);
    description = std::make_shared<WrittenFile>(files, key_of(opened.status), disk, name);
  }
  if (description) {
    description->flags = request.flags & (O_ACCMODE | O_APPEND | O_NONBLOCK | O_SYNC | O_DIRECT);
    call.descriptors()[descriptor] = {std::move(description), request.has(O_CLOEXEC)};
  }
  return answer(result);
}

/// Logs are often opened for appending and reading, so the request does not tell whether a node will read what others write.
bool may_be_shared_log(FileSystem& files, const Call& call, const OpenRequest& request, const Place& place) {
  if (place.seen.empty() || !request.has(O_RDWR | O_APPEND) || request.has(O_EXCL)) return false;
  if (place.error != 0 && !request.has(O_CREAT)) return false;
  return std::ranges::any_of(files.options.containers, [&](const auto& other) {
    return other.first != call.host().id && can_both_write(*files.root_of(call.host().id), place.seen, other.second);
  });
}

Outcome with_watched_reads(Call& call, Outcome opened) {
  if (WrittenFile* const file = WrittenFile::at(call, static_cast<int>(opened.value))) file->watch_reads(call);
  return opened;
}

Outcome open_path(FileSystem& files, Call& call, const OpenRequest& request) {
  const bool exclusive = request.has(O_CREAT | O_EXCL);
  const Place place =
      find_place(files, call, request.argument, request.has(O_NOFOLLOW) || exclusive ? Links::keep : Links::follow, request.use());
  const bool is_shared = may_be_shared_log(files, call, request, place);
  if (!place.seen.empty() && !S_ISDIR(place.status.st_mode) && !is_shared)
    files.shared_mounts.opens(*files.root_of(call.host().id), place.seen, place.outside, request.flags);
  if (place.error != 0) {
    const bool creates = place.error == ENOENT && request.has(O_CREAT) && place.kind != Place::Kind::hidden;
    if (creates && place.is_read_only) return fail(EROFS);
    if (!creates) return fail(place.error);
    const Outcome created = open_real(files, call, request, place);
    return is_shared ? with_watched_reads(call, created) : created;
  }
  const mode_t mode = place.status.st_mode;
  if (exclusive) return fail(EEXIST);
  if (place.kind == Place::Kind::invented)
    return S_ISDIR(mode) ? open_invented_folder(call, request, place) : open_text(files, call, request, place);
  if (request.has(O_DIRECTORY) && !S_ISDIR(mode) && !S_ISLNK(mode)) return fail(ENOTDIR);
  if (place.kind == Place::Kind::simulated) return answer(call.install(place.description, request.has(O_CLOEXEC)));
  if (request.has(O_PATH)) return forward_to(call, request.argument, place);
  if (S_ISFIFO(mode)) return call.refuse(ENXIO, "opens a named pipe (FIFO), which the simulator does not support");
  if (S_ISCHR(mode) || S_ISBLK(mode)) return open_device(call, request, place);
  if (place.is_read_only && (request.writes() || request.has(O_TRUNC))) return fail(EROFS);
  if (!request.writes()) {
    if (!request.has(O_TRUNC)) files.reads_back(call, key_of(place.status), place.outside);
    files.reads(call.host().id, place.outside);
    return open_real(files, call, request, place);
  }
  require_no_reader_of_original(files, call, place.outside);
  const Outcome opened = open_real(files, call, request, place);
  const bool may_recover = request.has(O_RDWR) && files.outside_data.was_spared(call.host().id, key_of(place.status));
  return is_shared || may_recover ? with_watched_reads(call, opened) : opened;
}

}  // namespace

void add_open_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_open}, [&files](Call& call) { return open_path(files, call, {{}, call.integer(1), call.argument(2)}); });
  table.handle({SYS_openat}, [&files](Call& call) { return open_path(files, call, {{0, 1}, call.integer(2), call.argument(3)}); });
  table.handle({SYS_creat}, [&files](Call& call) { return open_path(files, call, {{}, O_CREAT | O_WRONLY | O_TRUNC, call.argument(1)}); });
  table.handle({SYS_memfd_create},
               [&files](Call& call) { return answer(create_memory_file(files, call, call.argument(0), call.argument(1))); });
  table.leave_out({SYS_openat2});
}

}  // namespace clio::tracer
