#include <dirent.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include <climits>
#include <set>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

int file_with(const char* path, const std::string& bytes) {
  const int file = must(open(path, O_RDWR | O_CREAT | O_TRUNC, 0666));
  must(put(file, bytes));
  return file;
}

std::string contents(const char* path) {
  const int file = open(path, O_RDONLY);
  return file < 0 ? shown(file) : get(file);
}

struct stat status_of(const char* path) {
  struct stat status{};
  must(lstat(path, &status));
  return status;
}

std::string listing(const char* path) {
  DIR* folder = opendir(path);
  if (folder == nullptr) return shown(-1);
  std::set<std::string> names;
  while (const dirent* entry = readdir(folder)) names.insert(entry->d_name);
  closedir(folder);
  std::string text;
  for (const std::string& name : names) text += name + " ";
  return text;
}

void reading_and_writing_files() {
  const int file = file_with("data", "0123456789");
  SHOW(open("data", O_WRONLY | O_CREAT | O_EXCL, 0600));
  SHOW(lseek(file, 2, SEEK_SET));
  SHOW(get(must(dup(file)), 3));
  SHOW(put(file, "ab"));
  SHOW(pwrite(file, "XYZ", 3, 9));
  char bytes[4];
  SHOW(quoted(bytes, pread(file, bytes, sizeof bytes, 4)));
  SHOW(lseek(file, 0, SEEK_CUR));
  SHOW(fsync(file));
  SHOW(fdatasync(file));
  SHOW(contents("data"));
  SHOW(ftruncate(file, 4));
  SHOW(fcntl(file, F_SETFL, O_APPEND));
  SHOW(put(file, "end"));
  SHOW(contents("data"));
  SHOW(posix_fallocate(file, 0, 5000));
  SHOW(status_of("data").st_size);
  SHOW(status_of("data").st_mode);
  SHOW(put(must(open("data", O_RDONLY)), "x"));
  SHOW(fsync(Pipe().out));
}

void names_of_files() {
  SHOW(mkdir("folder", 0777));
  SHOW(mkdir("folder", 0777));
  const int folder = must(open("folder", O_RDONLY | O_DIRECTORY)), old = file_with("folder/state", "old");
  file_with("folder/state.new", "new");
  SHOW(renameat(folder, "state.new", folder, "state"));
  SHOW(fsync(folder));
  SHOW(contents("folder/state"));
  SHOW(lseek(old, 0, SEEK_SET));
  SHOW(get(old));
  SHOW(link("folder/state", "folder/twin"));
  SHOW(symlink("state", "folder/pointer"));
  SHOW(status_of("folder/twin").st_nlink);
  SHOW(status_of("folder/twin").st_ino == status_of("folder/state").st_ino);
  SHOW(status_of("folder/pointer").st_ino == status_of("folder/state").st_ino);
  char target[PATH_MAX];
  SHOW(quoted(target, readlink("folder/pointer", target, sizeof target)));
  SHOW(listing("folder"));
  SHOW(rmdir("folder"));
  SHOW(unlink("folder/state"));
  SHOW(contents("folder/pointer"));
  SHOW(access("folder/twin", R_OK));
  SHOW(get(folder));
  SHOW(listing("folder/twin"));
}

void working_folder() {
  char before[PATH_MAX] = "", after[PATH_MAX] = "";
  SHOW(getcwd(before, sizeof before) != nullptr);
  const std::string inner = std::string(before) + "/inner";
  SHOW(mkdir(inner.c_str(), 0700));
  SHOW(chdir(inner.c_str()));
  SHOW(getcwd(after, sizeof after) != nullptr && after == inner);
  file_with("here", "found");
  SHOW(contents((inner + "/../inner/here").c_str()));
  SHOW(realpath("here", after) != nullptr && after == inner + "/here");
}

void times_of_files() {
  const int file = file_with("timed", "x");
  const auto changed = [] { return status_of("timed").st_mtim.tv_sec * 1000 * kMillisecond + status_of("timed").st_mtim.tv_nsec; };
  const long first = changed();
  SHOW(std::abs(now(CLOCK_REALTIME) - first) < 60'000 * kMillisecond);
  sleep_ms(25);
  SHOW(changed() == first);
  put(file, "y");
  SHOW(changed() > first);
  const timespec times[] = {{1000, 0}, {2000, 0}};
  SHOW(futimens(file, times));
  SHOW(status_of("timed").st_mtim.tv_sec);
}

void mapped_files() {
  const int file = file_with("mapped", "before");
  auto* bytes = static_cast<char*>(mmap(nullptr, 6, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0));
  SHOW(pwrite(file, "B", 1, 0));
  bytes[5] = 'E';
  SHOW(quoted(bytes, 6));
  SHOW(msync(bytes, 6, MS_SYNC));
  SHOW(contents("mapped"));
}

void locks_on_whole_files() {
  const int holder = file_with("locked", ""), rival = must(open("locked", O_RDWR));
  SHOW(flock(holder, LOCK_EX));
  SHOW(flock(rival, LOCK_SH | LOCK_NB));
  count_signal(SIGALRM);
  SHOW(under_alarms([&] { return flock(rival, LOCK_EX); }));
  const pid_t waiter = spawn([&] { SHOW(flock(rival, LOCK_EX)); });
  sleep_ms(10);
  say("unlocking");
  flock(holder, LOCK_UN);
  SHOW(end_of(waiter));
}

void locks_on_ranges() {
  const int file = file_with("ranges", "");
  struct flock range{};
  range.l_type = F_WRLCK;
  range.l_len = 10;
  const Pipe tried;
  SHOW(fcntl(file, F_SETLKW, &range));
  const pid_t waiter = spawn([&] {
    struct flock found = range;
    SHOW(fcntl(file, F_SETLK, &range));
    SHOW(fcntl(file, F_GETLK, &found) == 0 && found.l_type == F_WRLCK);
    put(tried.out, "x");
    SHOW(fcntl(file, F_SETLKW, &range));
  });
  get(tried.in);
  sleep_ms(10);
  say("closing");
  close(file);
  SHOW(end_of(waiter));
}

void devices() {
  SHOW(put(must(open("/dev/null", O_WRONLY)), "gone"));
  SHOW(contents("/dev/null"));
  SHOW(contents("/dev/zero") == "'" + std::string(100, '\0') + "'");
  SHOW(contents("/dev/urandom").size());
  SHOW(contents("/dev/urandom") != contents("/dev/urandom"));
  char bytes[32];
  SHOW(getrandom(bytes, sizeof bytes, 0));
  SHOW(put(must(open("/dev/stdout", O_WRONLY)), "by the name of standard output\n"));
}

void transfers_with_flags() {
  const int file = file_with("flags", "0123");
  std::string bytes = "abc";
  const iovec buffers[] = {{bytes.data(), 1}, {&bytes[1], 2}};
  SHOW(pwritev2(file, buffers, 2, 1, RWF_DSYNC));
  SHOW(pwritev2(file, buffers, 1, 0, RWF_SYNC | RWF_APPEND));
  SHOW(lseek(file, 0, SEEK_CUR));
  SHOW(pwritev2(file, buffers, 2, -1, RWF_DSYNC | RWF_APPEND));
  SHOW(pwritev2(file, buffers, 1, -1, 0));
  SHOW(lseek(file, 0, SEEK_CUR));
  SHOW(contents("flags"));
  SHOW(pwritev2(file, buffers, 1, -2, RWF_DSYNC));
  SHOW(pwritev2(file, buffers, 1, 0, 1 << 30));
  SHOW(pwritev2(must(open("flags", O_RDONLY)), buffers, 1, 0, RWF_DSYNC));
  SHOW(preadv2(file, buffers, 2, 0, RWF_HIPRI));
  SHOW(bytes);

  int ends[2];
  must(pipe(ends));
  SHOW(pwritev2(ends[1], buffers, 2, 0, RWF_DSYNC));
  SHOW(pwritev2(ends[1], &buffers[1], 1, -1, RWF_DSYNC));
  SHOW(preadv2(ends[0], buffers, 2, -1, RWF_HIPRI));
  SHOW(bytes);
}

/// The events that have come: the watch, the mask, whether there is a cookie, and the name.
std::string events_of(int watcher) {
  alignas(inotify_event) char bytes[4096];
  std::string text;
  for (long at = 0, size = read(watcher, bytes, sizeof bytes); at < size;) {
    const auto* event = reinterpret_cast<const inotify_event*>(bytes + at);
    text += shown(event->wd) + ":" + shown(event->mask) + (event->cookie != 0 ? "*" : "") + (event->len > 0 ? event->name : "") + " ";
    at += static_cast<long>(sizeof *event + event->len);
  }
  return text;
}

void watches_of_files() {
  constexpr unsigned kChanges = IN_CREATE | IN_DELETE | IN_MODIFY | IN_CLOSE_WRITE | IN_MOVE | IN_DELETE_SELF | IN_MOVE_SELF;
  const int watcher = must(inotify_init1(IN_NONBLOCK));
  must(mkdir("watched", 0777));
  SHOW(inotify_add_watch(watcher, "watched", kChanges));
  SHOW(inotify_add_watch(watcher, "./watched/", kChanges));
  SHOW(inotify_add_watch(watcher, "missing", kChanges));
  SHOW(inotify_add_watch(STDOUT_FILENO, "watched", kChanges));
  SHOW(state(watcher));
  SHOW(get(watcher));

  const int file = file_with("watched/settings", "one");
  put(file, "two");
  int unread = 0;
  must(ioctl(watcher, FIONREAD, &unread));
  SHOW(unread);
  SHOW(get(watcher, 4));
  SHOW(events_of(watcher));
  SHOW(inotify_add_watch(watcher, "watched/settings", IN_ONLYDIR | kChanges));
  SHOW(inotify_add_watch(watcher, "watched/settings", kChanges));
  close(file);
  must(rename("watched/settings", "watched/old"));
  must(truncate("watched/old", 1));
  SHOW(events_of(watcher));
  must(unlink("watched/old"));
  must(mkdir("watched/inner", 0777));
  close(file_with("watched/inner/unseen", "three"));
  SHOW(events_of(watcher));
  SHOW(inotify_rm_watch(watcher, 1));
  SHOW(inotify_rm_watch(watcher, 1));
  SHOW(inotify_add_watch(watcher, "watched/inner", IN_DELETE | IN_ONESHOT));
  must(unlink("watched/inner/unseen"));
  SHOW(events_of(watcher));
}

}  // namespace

Cases file_cases() {
  return {{"bytes", reading_and_writing_files}, {"flags", transfers_with_flags}, {"names", names_of_files},
          {"working folder", working_folder},   {"times", times_of_files},       {"mmap", mapped_files},
          {"flock", locks_on_whole_files},      {"ranges", locks_on_ranges},     {"devices", devices},
          {"inotify", watches_of_files}};
}

}  // namespace conformance
