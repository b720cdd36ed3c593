#include "src/tracer/files/inodes.hpp"

#include <unistd.h>

namespace clio::tracer {
namespace {

constexpr Nanos kTimeOfOldFiles = Host::kEpoch - 86'400 * kSecond;
constexpr off_t kFileBlock = 4096;

}  // namespace

Inodes::Inodes(const Paths& paths) : paths_(paths) {
  timespec now{};
  ::clock_gettime(CLOCK_REALTIME_COARSE, &now);
  real_start_ = nanos_of(now);
}

FileStatus Inodes::seen(const FileStatus& real, const std::string& path, Nanos wall) {
  off_t size = S_ISDIR(real.st_mode) ? kFileBlock : real.st_size;
  if (S_ISLNK(real.st_mode)) size = static_cast<off_t>(paths_.seen_if_inside(link_target(path)).size());
  Inode& inode = inodes_[key_of(real)];
  if (inode.modified == kNever) {
    const bool installed = S_ISREG(real.st_mode) && real.st_mtim.tv_sec * kSecond + real.st_mtim.tv_nsec < real_start_ &&
                           !paths_.moves_with_run(resolved_path(path));
    inode.modified = installed ? real.st_mtim.tv_sec * kSecond + real.st_mtim.tv_nsec : kTimeOfOldFiles;
  } else if (inode.size != size && S_ISREG(real.st_mode)) {
    inode.modified = wall;
  }
  inode.size = size;

  FileStatus status = invented(real.st_mode, size);
  status.st_ino = number(key_of(real));
  status.st_uid = real.st_uid;
  status.st_gid = real.st_gid;
  status.st_rdev = real.st_rdev;
  if (!S_ISDIR(real.st_mode)) status.st_nlink = real.st_nlink;
  status.st_atim = status.st_mtim = status.st_ctim = timespec_of(inode.modified);
  return status;
}

FileStatus Inodes::invented(mode_t mode, off_t size) {
  static const uid_t user = ::geteuid();
  static const gid_t group = ::getegid();
  FileStatus status{};
  status.st_dev = status.st_ino = status.st_nlink = 1;
  status.st_mode = mode;
  status.st_uid = user;
  status.st_gid = group;
  status.st_size = size;
  status.st_blksize = kFileBlock;
  status.st_blocks = (size + kFileBlock - 1) / kFileBlock * (kFileBlock / 512);
  status.st_atim = status.st_mtim = status.st_ctim = timespec_of(kTimeOfOldFiles);
  return status;
}

ino_t Inodes::number(const FileKey& key) {
  Inode& inode = inodes_[key];
  if (inode.number == 0) inode.number = ++numbers_given_;
  return inode.number;
}

void Inodes::created(const FileStatus& real, Nanos wall) { inodes_[key_of(real)] = {.modified = wall, .size = real.st_size}; }

void Inodes::set_modified(const FileStatus& real, Nanos wall) {
  Inode& inode = inodes_[key_of(real)];
  inode.modified = wall;
  inode.size = real.st_size;
}

}  // namespace clio::tracer
