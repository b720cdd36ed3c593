// Calls that ask about files, and calls that change their times, modes and owners.

#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

#include "src/simulator/tracer/files/file_system.hpp"
#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {
namespace {

constexpr long kFchmodat2 = 452;  // Linux 6.6; older headers lack it

Links links_for(int flags) { return (flags & AT_SYMLINK_NOFOLLOW) != 0 ? Links::keep : Links::follow; }

Outcome tell_status(FileSystem& files, Call& call, const Place& place, Address to) {
  if (place.error != 0) return fail(place.error);
  if (to == 0) return fail(EFAULT);
  FileStatus status = place.status;
  if (place.kind == Place::Kind::real) status.st_nlink = own_links(status);
  if (place.kind == Place::Kind::real && files.options.tracks_syncs)
    status.st_nlink -= files.disk_of(call.host().id).kept_links(key_of(status));
  if (place.kind == Place::Kind::real) status = files.inodes.seen(status, place.outside);
  if (place.kind == Place::Kind::simulated) status.st_ino = files.inodes.number(*place.description);
  if (place.kind == Place::Kind::level) status = Inodes::invented(S_IFDIR | 0755);
  if (place.kind == Place::Kind::process) status = Inodes::invented(place.status.st_mode);
  if (place.kind != Place::Kind::real) status.st_atim = status.st_mtim = status.st_ctim = files.inodes.old_time();
  if (const std::optional<Credentials>& caller = call.process().credentials) {  // in an image, every file belongs to the caller
    status.st_uid = caller->user.effective;
    status.st_gid = caller->group.effective;
    if (S_ISLNK(status.st_mode) && place.kind == Place::Kind::real) status.st_size = place.status.st_size;
  }
  call.put(to, status);
  return answer(0);
}

/// An ext4 of 256 GiB that stays half empty, unless a fault fills it.
Outcome tell_file_system(FileSystem& files, Call& call, const Place& place) {
  if (place.error != 0) return fail(place.error);
  struct statfs status{};
  status.f_type = is_within(resolved_path(place.outside), files.paths.shared_memory()) ? TMPFS_MAGIC : EXT4_SUPER_MAGIC;
  status.f_bsize = status.f_frsize = 4096;
  status.f_blocks = status.f_files = std::uint64_t{1} << 26;
  status.f_bfree = status.f_bavail = status.f_ffree = status.f_blocks / 2;
  if (const Disk* const disk = files.disk_with(call, place.outside); disk != nullptr && disk->is_full())
    status.f_bfree = status.f_bavail = 0;
  status.f_namelen = 255;
  status.f_flags = 0x20;  // ST_VALID; without it glibc reads /proc/mounts
  call.put(call.argument(1), status);
  return answer(0);
}

Outcome check_access(FileSystem& files, Call& call, PathArgument argument, int mode, int flags) {
  const Place place = find_place(files, call, argument, links_for(flags), Use::reads, flags);
  if (place.error != 0) return fail(place.error);
  if (place.is_read_only && (mode & W_OK) != 0) return fail(EROFS);
  if (call.process().credentials && place.kind == Place::Kind::real)
    return (mode & X_OK) == 0 || (usable_mode(place.status.st_mode) & S_IXUSR) != 0 ? answer(0) : fail(EACCES);
  const bool readable_only = place.kind == Place::Kind::invented && (mode & W_OK) == 0;
  if (mode == F_OK || readable_only || place.kind == Place::Kind::simulated) return answer(0);
  return forward_to(call, argument, place);
}

Outcome read_link(FileSystem& files, Call& call, PathArgument argument) {
  const auto first = static_cast<std::size_t>(argument.path);
  const int room = call.integer(first + 2);
  if (room <= 0) return fail(EINVAL);
  const Place place = find_place(files, call, argument, Links::keep, Use::reads);
  if (place.error != 0) return fail(place.error);
  if (S_ISLNK(place.status.st_mode)) files.reads_back(call, key_of(place.status), place.outside, Links::keep);
  std::string target;
  if (place.kind == Place::Kind::simulated) {
    const mode_t type = place.description->type();
    const std::string number = ":[" + std::to_string(files.inodes.number(*place.description)) + "]";
    target = type == S_IFSOCK  ? "socket" + number
             : type == S_IFIFO ? "pipe" + number
             : type == S_IFCHR ? "/dev/urandom"
                               : "anon_inode:[simulated]";
  } else if (!S_ISLNK(place.status.st_mode)) {
    return fail(EINVAL);
  } else if (place.kind == Place::Kind::process) {
    target = link_target(place.outside);
    target = is_within(target, "/proc")      ? "/proc/self/fd"
             : target.starts_with("/memfd:") ? target
                                             : files.seen_path(call.host().id, target);
  } else if (call.process().credentials) {
    target = link_target(place.outside);
  } else {
    target = files.paths.seen_if_inside(link_target(place.outside));
  }
  target.resize(std::min(target.size(), static_cast<std::size_t>(room)));
  call.put_bytes(call.argument(first + 1), target);
  return answer(static_cast<long>(target.size()));
}

Outcome tell_working_folder(FileSystem& files, Call& call) {
  const Place place = place_of_descriptor(call, AT_FDCWD);
  if (place.error != 0 || place.status.st_nlink == 0) return fail(ENOENT);
  const std::string path = files.seen_path(call.host().id, link_target(place.outside)) + '\0';
  if (path.size() > call.argument(1)) return fail(ERANGE);
  call.put_bytes(call.argument(0), path);
  return answer(static_cast<long>(path.size()));
}

/// One of the two times that a call of the utime family asks for; nothing if it stays.
std::optional<timespec> asked_time(const Call& call, Address times, std::size_t which) {
  if (times == 0) return timespec_of(wall_time(call));
  if (call.number() == SYS_utime) return timespec{call.get<time_t>(times + which * sizeof(time_t)), 0};
  const Nanos unit = call.number() == SYS_utimensat ? 1 : kMicrosecond;  // a timeval is laid out like a timespec
  const auto time = call.get<timespec>(times + which * sizeof(timespec));
  if (unit == 1 && time.tv_nsec == UTIME_OMIT) return std::nullopt;
  if (unit == 1 && time.tv_nsec == UTIME_NOW) return timespec_of(wall_time(call));
  if (time.tv_nsec < 0 || time.tv_nsec >= kSecond / unit) throw Failure{EINVAL};
  return timespec{time.tv_sec, time.tv_nsec * unit};
}

/// Tells the disk, because the next sync of the file commits its journal.
void note_attribute(FileSystem& files, const Call& call, const Place& place) {
  Disk* const disk = place.error == 0 ? files.disk_with(call, place.outside) : nullptr;
  if (disk != nullptr) disk->change_attribute(key_of(place.status));
}

/// Only the times that programs see change.
Outcome set_file_times(FileSystem& files, Call& call, PathArgument argument, int flags) {
  const auto path = static_cast<std::size_t>(argument.path);
  const bool by_descriptor = argument.folder != PathArgument::kNone && call.argument(path) == 0;
  const Place place = find_place(files, call, argument, links_for(flags), Use::changes, by_descriptor ? AT_EMPTY_PATH : flags);
  if (place.error != 0) return fail(place.error);
  if (place.is_read_only) return fail(EROFS);
  const auto accessed = asked_time(call, call.argument(path + 1), 0), modified = asked_time(call, call.argument(path + 1), 1);
  if (place.kind == Place::Kind::real) files.inodes.set_times(key_of(place.status), accessed, modified, wall_time(call));
  note_attribute(files, call, place);
  return answer(0);
}

bool changes_mode(const Call& call) { return call.number() == SYS_chmod || call.number() == SYS_fchmodat || call.number() == SYS_fchmod; }

/// The tracer changes the mode itself. A change of owner has no effect.
Outcome change_attribute_in_image(FileSystem& files, const Call& call, const Place& place, std::uint64_t mode) {
  if (place.error != 0) return fail(place.error);
  if (place.is_read_only) return fail(EROFS);
  if (place.kind != Place::Kind::real || !changes_mode(call)) return answer(0);
  note_attribute(files, call, place);
  const mode_t type = place.status.st_mode & S_IFMT;
  return ::chmod(place.outside.c_str(), usable_mode(type | (mode & ALLPERMS))) == 0 ? answer(0) : fail(errno);
}

/// A simulated descriptor's placeholder must not be changed.
Outcome change_attribute(FileSystem& files, Call& call, PathArgument argument, int flags) {
  const Place place = find_place(files, call, argument, links_for(flags), changes_mode(call) ? Use::changes : Use::reads, flags);
  if (place.kind == Place::Kind::simulated) return answer(0);
  const std::uint64_t mode = call.argument(static_cast<std::size_t>(argument.path) + 1);
  if (call.process().credentials) return change_attribute_in_image(files, call, place, mode);
  note_attribute(files, call, place);
  return forward_to(call, argument, place);
}

Outcome change_attribute_of_descriptor(FileSystem& files, Call& call) {
  if (simulated_description(call, call.integer(0))) return answer(0);
  Place place = place_of_descriptor(call, call.integer(0));
  if (!call.process().credentials) {
    note_attribute(files, call, place);
    return pass();
  }
  if (place.error == 0 && changes_mode(call))
    place = place_in_image(files, call, AT_FDCWD, link_to_descriptor(call.integer(0)), Links::follow, Use::changes);
  return change_attribute_in_image(files, call, place, call.argument(1));
}

}  // namespace

void add_status_calls(CallTable& table, FileSystem& files) {
  table.handle({SYS_stat, SYS_lstat}, [&files](Call& call) {
    return tell_status(files, call, find_place(files, call, {}, call.number() == SYS_stat ? Links::follow : Links::keep, Use::reads),
                       call.argument(1));
  });
  table.handle({SYS_fstat},
               [&files](Call& call) { return tell_status(files, call, place_of_descriptor(call, call.integer(0)), call.argument(1)); });
  table.handle({SYS_newfstatat}, [&files](Call& call) {
    return tell_status(files, call, find_place(files, call, {0, 1}, links_for(call.integer(3)), Use::reads, call.integer(3)),
                       call.argument(2));
  });
  table.handle({SYS_statfs},
               [&files](Call& call) { return tell_file_system(files, call, find_place(files, call, {}, Links::follow, Use::reads)); });
  table.handle({SYS_fstatfs}, [&files](Call& call) { return tell_file_system(files, call, place_of_descriptor(call, call.integer(0))); });
  table.handle({SYS_access}, [&files](Call& call) { return check_access(files, call, {}, call.integer(1), 0); });
  table.handle({SYS_faccessat}, [&files](Call& call) { return check_access(files, call, {0, 1}, call.integer(2), 0); });
  table.handle({SYS_faccessat2}, [&files](Call& call) { return check_access(files, call, {0, 1}, call.integer(2), call.integer(3)); });
  table.handle({SYS_readlink}, [&files](Call& call) { return read_link(files, call, {}); });
  table.handle({SYS_readlinkat}, [&files](Call& call) { return read_link(files, call, {0, 1}); });
  table.handle({SYS_getcwd}, [&files](Call& call) { return tell_working_folder(files, call); });

  table.handle({SYS_utime, SYS_utimes}, [&files](Call& call) { return set_file_times(files, call, {}, 0); });
  table.handle({SYS_futimesat}, [&files](Call& call) { return set_file_times(files, call, {0, 1}, 0); });
  table.handle({SYS_utimensat}, [&files](Call& call) { return set_file_times(files, call, {0, 1}, call.integer(3)); });
  table.handle({SYS_chmod, SYS_chown}, [&files](Call& call) { return change_attribute(files, call, {}, 0); });
  table.handle({SYS_lchown}, [&files](Call& call) { return change_attribute(files, call, {}, AT_SYMLINK_NOFOLLOW); });
  table.handle({SYS_fchmodat}, [&files](Call& call) { return change_attribute(files, call, {0, 1}, 0); });
  table.handle({SYS_fchownat}, [&files](Call& call) { return change_attribute(files, call, {0, 1}, call.integer(4)); });
  table.handle({SYS_fchmod, SYS_fchown}, [&files](Call& call) { return change_attribute_of_descriptor(files, call); });
  table.handle({SYS_getxattr, SYS_lgetxattr, SYS_fgetxattr, SYS_setxattr, SYS_lsetxattr, SYS_fsetxattr, SYS_listxattr, SYS_llistxattr,
                SYS_flistxattr, SYS_removexattr, SYS_lremovexattr, SYS_fremovexattr},
               [](Call& /*call*/) { return fail(ENOTSUP); });
  table.leave_untraced({SYS_umask});
  table.leave_out({SYS_statx, kFchmodat2});
}

}  // namespace clio::tracer
