// A small language for sequences of file system calls, such as "append a 40; rename b c; fsync a". The same code runs them on a real file
// system and, as the program clio_disk_calls, in the simulator.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <map>
#include <sstream>
#include <string>
#include <system_error>
#include <vector>

namespace clio::test {

inline std::vector<std::string> calls_in(const std::string& sequence) {
  std::vector<std::string> calls;
  std::istringstream text(sequence);
  for (std::string call; std::getline(text >> std::ws, call, ';');) calls.push_back(call);
  return calls;
}

/// Executes file system calls in a directory that starts empty. The constructor first creates the files a, b and d/c and syncs them. Files
/// stay open until this object is destroyed.
class DiskCalls {
 public:
  explicit DiskCalls(const std::string& folder) : folder_(checked(::open(folder.c_str(), O_RDONLY | O_DIRECTORY))) {
    checked(::mkdirat(folder_, "d", 0700));
    for (const char* call : {"append a 100", "append b 4096", "append b 4396", "append d/c 4096", "append .untouched 1", "syncfs"})
      make(call);
  }
  ~DiskCalls() {
    for (const int file : files_) ::close(file);
    ::close(folder_);
  }
  DiskCalls(const DiskCalls&) = delete;
  DiskCalls& operator=(const DiskCalls&) = delete;

  /// Runs one call. Each call that writes data uses a different letter as its content. Throws std::system_error.
  void make(const std::string& call) {
    std::istringstream words(call);
    std::string verb;
    std::string name;
    words >> verb >> name;
    const char letter = next_letter_++;
    if (std::string other; (verb == "rename" || verb == "link") && words >> other) {
      const char* const from = name.c_str();
      checked(verb == "link" ? ::linkat(folder_, from, folder_, other.c_str(), 0) : ::renameat(folder_, from, folder_, other.c_str()));
    } else if (verb == "unlink") {
      checked(::unlinkat(folder_, name.c_str(), 0));
    } else if (verb == "syncfs") {
      checked(::syncfs(folder_));
    } else {
      off_t first = 0;
      off_t second = 0;
      words >> first >> second;
      checked(use(verb, opened(verb, name), first, second, letter));
    }
  }

  /// Waits for any write-back that earlier calls started, and for one tick of the kernel's coarse clock. Without this wait, the effect of
  /// the next call could depend on timing.
  void let_time_pass() const {
    for (const int file : files_) ::sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WAIT_BEFORE);
    const timespec longest_tick{.tv_nsec = 11'000'000};
    ::nanosleep(&longest_tick, nullptr);
  }

  /// Flushes the device cache without committing the file system's journal. This makes the simulated disk comparable with the real disk
  /// image that tests use as a reference, because the image has no cache that a crash could lose.
  void flush_device() { make("fdatasync .untouched"); }

 private:
  static int checked(long result) {
    if (result < 0) throw std::system_error(errno, std::generic_category());
    return static_cast<int>(result);
  }

  int opened(const std::string& verb, const std::string& name) {
    static const std::map<std::string, int> kFlags{{"append", O_APPEND}, {"o_sync", O_SYNC}, {"o_dsync", O_DSYNC}, {"o_direct", O_DIRECT}};
    const int flags = name == "." || name == "d" ? O_RDONLY : O_RDWR | O_CREAT | (kFlags.contains(verb) ? kFlags.at(verb) : 0);
    return files_.emplace_back(checked(::openat(folder_, name.c_str(), flags, 0600)));
  }

  long use(const std::string& verb, int file, off_t first, off_t second, char letter) {
    alignas(4096) static std::array<char, 16384> bytes;
    bytes.fill(letter);
    const iovec buffer{bytes.data(), static_cast<std::size_t>(second)};
    if (verb == "create") return 0;
    if (verb == "close") return files_.pop_back(), ::close(file);
    if (verb == "chmod") return ::fchmod(file, 0700);
    if (verb == "append") return ::write(file, bytes.data(), static_cast<std::size_t>(first));
    if (verb == "write" || verb.starts_with("o_")) return ::pwritev(file, &buffer, 1, first);
    if (verb == "rwf_dsync") return ::pwritev2(file, &buffer, 1, first, RWF_DSYNC);
    if (verb == "rwf_sync") return ::pwritev2(file, &buffer, 1, first, RWF_SYNC);
    if (verb == "truncate") return ::ftruncate(file, first);
    if (verb == "fallocate") return ::fallocate(file, 0, 0, first);
    if (verb == "reserve") return ::fallocate(file, FALLOC_FL_KEEP_SIZE, 0, first);
    if (verb == "punch") return ::fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, first, second);
    if (verb == "fsync") return ::fsync(file);
    if (verb == "fdatasync") return ::fdatasync(file);
    if (verb == "sync_file_range")
      return ::sync_file_range(file, first, second, SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
    throw std::system_error(EINVAL, std::generic_category(), verb);
  }

  int folder_;
  std::vector<int> files_;
  char next_letter_ = 'A';
};

}  // namespace clio::test
