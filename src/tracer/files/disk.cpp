// Each file has an undo log. A log belongs to the inode, so it survives renames and closes. A power failure walks the host's folder to find
// the files again, which needs no open descriptors and gives an order that does not depend on inode numbers.

#include "src/tracer/files/disk.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <vector>

namespace clio::tracer {
namespace {

/// Beyond this, a file's oldest changes become durable, as they do when a real kernel writes dirty pages back.
constexpr std::size_t kUndoMemoryOfFile = std::size_t{64} << 20;
/// A sparse file can be far larger than the memory.
constexpr off_t kUndoMemoryOfChange = off_t{2} << 30;

/// The tracer's own descriptor for a program's file, whatever its permissions are.
class BorrowedFile {
 public:
  explicit BorrowedFile(const std::string& path) : path_(path), descriptor_(::open(path.c_str(), O_RDWR | O_CLOEXEC)) {
    FileStatus status{};
    if (descriptor_ < 0 && errno == EACCES && ::stat(path.c_str(), &status) == 0 && ::chmod(path.c_str(), S_IRUSR | S_IWUSR) == 0) {
      descriptor_ = ::open(path.c_str(), O_RDWR | O_CLOEXEC);
      ::chmod(path.c_str(), status.st_mode);
    }
    require(descriptor_ >= 0);
  }
  ~BorrowedFile() { ::close(descriptor_); }
  BorrowedFile(const BorrowedFile&) = delete;
  BorrowedFile& operator=(const BorrowedFile&) = delete;

  [[nodiscard]] off_t size() const { return ::lseek(descriptor_, 0, SEEK_END); }
  void resize(off_t size) const { require(::ftruncate(descriptor_, size) == 0); }
  [[nodiscard]] std::string read(off_t offset, off_t length) const {
    if (length > kUndoMemoryOfChange) give_up("a call overwrites or cuts off more than 2 GiB of it");
    std::string bytes(static_cast<std::size_t>(length), '\0');
    for (off_t done = 0; done < length;) {
      const ssize_t count = ::pread(descriptor_, bytes.data() + done, static_cast<std::size_t>(length - done), offset + done);
      require(count > 0);
      done += count;
    }
    return bytes;
  }
  void write(off_t offset, std::string_view bytes) const {
    while (!bytes.empty()) {
      const ssize_t count = ::pwrite(descriptor_, bytes.data(), bytes.size(), offset);
      require(count > 0);
      offset += count;
      bytes.remove_prefix(static_cast<std::size_t>(count));
    }
  }

 private:
  void require(bool done) const {
    if (!done) give_up(std::strerror(errno));
  }

  [[noreturn]] void give_up(const std::string& why) const {
    throw Error("cannot simulate the disk for " + path_ + ": " + why + "; run without the fault disk");
  }

  std::string path_;
  int descriptor_;
};

}  // namespace

off_t Disk::Change::bytes_before_tear(Host& host) const {
  constexpr off_t kSector = 512;
  const auto kept = static_cast<off_t>(host.random() % (static_cast<std::uint64_t>(length) + 1));
  if (kept == length || offset + kept >= old_size) return kept;
  // A disk overwrites a sector entirely or not at all. etcd and PostgreSQL rely on that.
  return std::max<off_t>((offset + kept) / kSector * kSector - offset, 0);
}

void Disk::Log::drop_oldest() {
  memory -= sizeof(Change) + changes.front().old_bytes.size();
  changes.pop_front();
}

void Disk::before_write(const Target& file, off_t offset, off_t length) {
  if (offset < 0 || length <= 0 || length > std::numeric_limits<off_t>::max() - offset) return;
  add(file, offset, length, std::min(offset + length, file.status.st_size));
}

void Disk::before_resize(const Target& file, off_t size) {
  if (size >= 0 && size != file.status.st_size) add(file, size, 0, file.status.st_size);
}

void Disk::add(const Target& file, off_t offset, off_t length, off_t end_of_old_bytes) {
  Log& log = logs_[key_of(file.status)];
  if (log.exempt) return;
  log.host = file.host;
  if (length > 0 && offset == file.status.st_size && !log.changes.empty()) {
    Change& last = log.changes.back();
    if (last.serial > last_mark_ && last.length > 0 && last.offset + last.length == offset) {
      last.length += length;
      return;
    }
  }
  Change change{.serial = ++serial_, .offset = offset, .length = length, .old_size = file.status.st_size};
  if (offset < end_of_old_bytes) change.old_bytes = BorrowedFile(file.path).read(offset, end_of_old_bytes - offset);
  log.memory += sizeof(Change) + change.old_bytes.size();
  log.changes.push_back(std::move(change));
  while (log.memory > kUndoMemoryOfFile && log.changes.size() > 1) log.drop_oldest();
}

void Disk::end_sync(const FileKey& file, std::uint64_t mark) {
  const auto found = logs_.find(file);
  if (found == logs_.end()) return;
  Log& log = found->second;
  while (!log.changes.empty() && log.changes.front().serial < mark) log.drop_oldest();
}

void Disk::end_sync_of_host(HostId host, std::uint64_t mark) {
  for (const auto& [file, log] : logs_) {
    if (log.host == host) end_sync(file, mark);
  }
}

std::uint64_t Disk::forget_unsynced(const std::string& folder, Host& host, bool torn) {
  namespace fs = std::filesystem;
  std::vector<std::string> paths;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied, error), end; entry != end;
       entry.increment(error)) {
    paths.push_back(entry->path().string());
  }
  std::sort(paths.begin(), paths.end());
  std::uint64_t lost = 0;
  for (const std::string& path : paths) {
    FileStatus status{};
    if (::lstat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) continue;
    const auto log = logs_.extract(key_of(status));
    if (log && !log.mapped().changes.empty()) lost += undo(path, log.mapped(), host, torn);
  }
  return lost;
}

std::uint64_t Disk::undo(const std::string& path, const Log& log, Host& host, bool torn) {
  const std::size_t first_lost = torn ? host.random() % log.changes.size() : 0;
  const off_t bytes_kept = torn ? log.changes[first_lost].bytes_before_tear(host) : 0;
  const BorrowedFile file(path);
  std::uint64_t lost = 0;
  for (std::size_t index = log.changes.size(); index-- > first_lost;) {
    const Change& change = log.changes[index];
    const off_t kept = index == first_lost ? bytes_kept : 0;
    // The write may have been shorter than asked.
    file.resize(kept == 0 ? change.old_size : std::max(change.old_size, std::min(change.offset + kept, file.size())));
    const std::string_view old_bytes = change.old_bytes;
    file.write(change.offset + kept, old_bytes.substr(std::min(static_cast<std::size_t>(kept), old_bytes.size())));
    lost += static_cast<std::uint64_t>(change.length - kept);
  }
  return lost;
}

}  // namespace clio::tracer
