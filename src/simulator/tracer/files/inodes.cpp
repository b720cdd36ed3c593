#include "src/simulator/tracer/files/inodes.hpp"

#include <unistd.h>

#include <algorithm>

namespace clio::tracer {
namespace {

constexpr Nanos kAgeOfOldFiles = 86'400 * kSecond;
constexpr off_t kFileBlock = 4096;

}  // namespace

Inodes::Inodes(const Paths& paths, Nanos date) : paths_(paths), old_time_(timespec_of(date - kAgeOfOldFiles)) {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME_COARSE, &now);
  real_start_ = nanos_of(now);
}

FileStatus Inodes::seen(const FileStatus& real, const std::string& path) {
  off_t size = S_ISDIR(real.st_mode) ? kFileBlock : real.st_size;
  if (S_ISLNK(real.st_mode)) size = static_cast<off_t>(paths_.seen_if_inside(link_target(path)).size());
  Inode& inode = inodes_[key_of(real)];
  if (inode.device == 0) {
    const std::string resolved = resolved_path(path);
    inode.device = is_within(resolved, paths_.shared_memory()) ? kSharedMemory : kDisk;
    const bool is_in_image =
        std::ranges::any_of(installed_folders_, [&](const std::string& folder) { return is_within(resolved, folder); });
    const bool is_older = real.st_mtim.tv_sec * kSecond + real.st_mtim.tv_nsec < real_start_;
    const bool installed = S_ISREG(real.st_mode) && (is_in_image || (is_older && !paths_.moves_with_run(resolved)));
    if (!inode.modified) inode.modified = installed ? real.st_mtim : old_time_;
  }

  FileStatus status = invented(real.st_mode, size);
  status.st_ino = number(key_of(real));
  status.st_uid = real.st_uid;
  status.st_gid = real.st_gid;
  status.st_rdev = real.st_rdev;
  if (!S_ISDIR(real.st_mode)) status.st_nlink = real.st_nlink;
  status.st_dev = inode.device;
  status.st_mtim = *inode.modified;
  status.st_atim = inode.accessed.value_or(status.st_mtim);
  status.st_ctim = inode.changed.value_or(status.st_mtim);
  return status;
}

FileStatus Inodes::invented(mode_t mode, off_t size) {
  static const uid_t user = ::geteuid();
  static const gid_t group = ::getegid();
  FileStatus status{};
  status.st_dev = kDisk;
  status.st_ino = status.st_nlink = 1;
  status.st_mode = mode;
  status.st_uid = user;
  status.st_gid = group;
  status.st_size = size;
  status.st_blksize = kFileBlock;
  status.st_blocks = (size + kFileBlock - 1) / kFileBlock * (kFileBlock / 512);
  return status;
}

ino_t Inodes::number(const FileKey& key) {
  Inode& inode = inodes_[key];
  if (inode.number == 0) inode.number = new_number();
  return inode.number;
}

ino_t Inodes::number(Description& simulated) {
  if (simulated.number == 0) simulated.number = new_number();
  return simulated.number;
}

bool Inodes::has_changed(const FileKey& file) const {
  const auto found = inodes_.find(file);
  return found != inodes_.end() && (found->second.accessed || found->second.changed);
}

void Inodes::created(const FileKey& file, Nanos wall) {
  const timespec time = wall == kNever ? old_time_ : timespec_of(wall);
  inodes_[file] = {.accessed = time, .modified = time};
}

void Inodes::copied(const FileStatus& original, const std::string& path, const FileKey& copy) {
  (void)seen(original, path);
  inodes_[copy] = inodes_[key_of(original)];
}

void Inodes::set_modified(const FileKey& file, Nanos wall) { set_times(file, std::nullopt, timespec_of(wall), wall); }

void Inodes::set_times(const FileKey& file, std::optional<timespec> accessed, std::optional<timespec> modified, Nanos wall) {
  Inode& inode = inodes_[file];
  if (accessed) inode.accessed = accessed;
  if (modified) inode.modified = modified;
  inode.changed = timespec_of(wall);
}

}  // namespace clio::tracer
