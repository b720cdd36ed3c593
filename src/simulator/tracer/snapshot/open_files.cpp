// Tested by tests/simulator/tracer/snapshot_test.cpp.
#include "src/simulator/tracer/snapshot/open_files.hpp"

#include <sys/file.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "src/simulator/tracer/clock_page.hpp"
#include "src/simulator/tracer/files/file_system.hpp"

namespace clio::tracer {
namespace {

using FileLock = OpenFile::Lock;

std::uint64_t as_argument(long number) { return static_cast<std::uint64_t>(number); }

/// proc_pid_fdinfo(5). A lock is listed as in "lock: 1: POSIX ADVISORY WRITE 1234 fe:00:567 0 EOF".
void read_fdinfo(const std::string& path, OpenFile& file) {
  std::istringstream lines(content_of(path));
  for (std::string line, label; std::getline(lines, line);) {
    std::istringstream fields(line);
    fields >> label;
    if (label == "pos:") fields >> file.position;
    if (label == "flags:") fields >> std::oct >> file.flags;
    std::string skipped, kind, mode, last;
    off_t first = 0;
    if (label != "lock:" || !(fields >> skipped >> kind >> skipped >> mode >> skipped >> skipped >> first >> last)) continue;
    FileLock& lock = file.locks.emplace_back();
    lock.kind = kind == "POSIX"   ? FileLock::Kind::of_process
                : kind == "FLOCK" ? FileLock::Kind::whole_file
                                  : FileLock::Kind::of_description;
    lock.range.l_type = mode == "WRITE" ? F_WRLCK : F_RDLCK;
    lock.range.l_start = first;
    lock.range.l_len = last == "EOF" ? 0 : std::stol(last) - first + 1;
  }
}

OpenFile present_state(pid_t process, const OpenFile& file) {
  OpenFile present;
  read_fdinfo("/proc/" + std::to_string(process) + "/fdinfo/" + std::to_string(file.descriptor), present);
  return present;
}

long set_lock(Tracee& parked, int descriptor, const FileLock& lock) {
  if (lock.kind == FileLock::Kind::whole_file) {
    const int how = lock.range.l_type == F_UNLCK ? LOCK_UN : lock.range.l_type == F_WRLCK ? LOCK_EX : LOCK_SH;
    return parked.execute(SYS_flock, {as_argument(descriptor), as_argument(how | LOCK_NB)});
  }
  (void)parked.write(ClockPage::kScratch, &lock.range, sizeof lock.range);
  const int command = lock.kind == FileLock::Kind::of_process ? F_SETLK : F_OFD_SETLK;
  return parked.execute(SYS_fcntl, {as_argument(descriptor), as_argument(command), ClockPage::kScratch});
}

/// False if the process may no longer open the file.
bool open_again(Tracee& parked, const OpenFile& file) {
  constexpr int kLasting = O_ACCMODE | O_APPEND | O_NONBLOCK | O_NOATIME;
  if (file.path.empty() || !parked.write(ClockPage::kScratch, file.path.c_str(), file.path.size() + 1)) return false;
  const long fresh = parked.execute(SYS_openat, {as_argument(AT_FDCWD), ClockPage::kScratch, as_argument(file.flags & kLasting)});
  if (fresh < 0) return false;
  parked.execute(SYS_dup3, {as_argument(fresh), as_argument(file.descriptor), as_argument(file.flags & O_CLOEXEC)});
  parked.execute(SYS_close, {as_argument(fresh)});
  return true;
}

}  // namespace

bool OpenFile::needs_its_path() const {
  return std::ranges::any_of(locks, [](const Lock& lock) { return lock.kind != Lock::Kind::of_process; });
}

std::vector<OpenFile> open_files_of(const Process& process, const std::string& data_folder, SavedFiles& files) {
  const std::filesystem::path entry = "/proc/" + std::to_string(process.real_id);
  std::vector<OpenFile> all;
  std::error_code failure;
  for (const std::filesystem::path& link : std::filesystem::directory_iterator(entry / "fd", failure)) {
    OpenFile file{.descriptor = std::stoi(link.filename())};
    const auto known = process.descriptors->find(file.descriptor);
    if (known != process.descriptors->end()) file.description = known->second.description.get();
    FileStatus status{};
    if ((file.description != nullptr && !file.description->is_real()) || ::stat(link.c_str(), &status) != 0) continue;
    if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) continue;
    file.key = key_of(status);
    read_fdinfo(entry / "fdinfo" / link.filename(), file);
    if ((file.flags & O_PATH) != 0) continue;
    const std::string path = link_target(link);
    const bool named = !path.ends_with(" (deleted)");
    if (named && (is_within(path, data_folder) || file.needs_its_path())) file.path = path;
    if (S_ISREG(status.st_mode) && status.st_nlink == 0) files.add_unnamed(link);
    all.push_back(std::move(file));
  }
  if (failure) throw Error(entry.string() + ": " + failure.message());
  return all;
}

void release_locks(Tracee& parked, const std::vector<OpenFile>& files) {
  for (const OpenFile& file : files) {
    for (FileLock lock : file.locks) lock.range.l_type = F_UNLCK, set_lock(parked, file.descriptor, lock);
  }
}

std::string shared_state_of(pid_t original, const std::vector<OpenFile>& files) {
  std::ostringstream state;
  for (const OpenFile& file : files) {
    if (!file.path.empty()) continue;
    const std::string link = "/proc/" + std::to_string(original) + "/fd/" + std::to_string(file.descriptor), name = link_target(link);
    FileStatus status{};
    ::stat(link.c_str(), &status);
    const int memory = name.starts_with("/memfd:") ? ::open(link.c_str(), O_RDONLY | O_CLOEXEC) : -1;
    state << present_state(original, file).flags << ' ' << name << ' ' << status.st_uid << ' ' << status.st_gid << ' ' << status.st_mode
          << ' ' << ::fcntl(memory, F_GET_SEALS) << '\n';
    ::close(memory);
  }
  return state.str();
}

bool holds_any_lock(pid_t original, const std::vector<OpenFile>& files) {
  return std::ranges::any_of(files, [original](const OpenFile& file) { return !present_state(original, file).locks.empty(); });
}

void restore_open_files(Tracee& parked, const std::vector<OpenFile>& files) {
  for (const OpenFile& file : files) {
    const bool is_new = open_again(parked, file);
    if (!is_new && file.needs_its_path()) throw Error(file.path + " cannot be reopened");
    if (!is_new || file.position != 0) parked.execute(SYS_lseek, {as_argument(file.descriptor), as_argument(file.position), SEEK_SET});
  }
  // Locks come last, because closing any descriptor of a file drops those of the process.
  for (const OpenFile& file : files) {
    for (const FileLock& lock : file.locks) {
      if (set_lock(parked, file.descriptor, lock) != 0) throw Error(file.path + " cannot be locked again");
    }
  }
}

}  // namespace clio::tracer
