// Usage: paths SEED COUNT OUTSIDE. Makes random calls on paths, and prints their results. OUTSIDE is a directory of the real machine, which
// the calls try to reach. root_test.py compares the output in an image with the output after chroot(2).
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <random>
#include <set>
#include <string>

namespace {

constexpr int kFirstFolder = 20, kFolders = 2;

class Calls {
 public:
  Calls(unsigned seed, std::string outside) : random_(seed), outside_(std::move(outside)) {}

  void make_one() {
    leave_deleted_folders();
    const int at = folder(), other_at = folder();
    const std::string one = path(), other = path();
    const unsigned kind = below(20);
    const std::string result = call(kind, at, one.c_str(), other_at, other.c_str());
    std::printf("%u %d %s %d %s: %s\n", kind, at, one.c_str(), other_at, other.c_str(), result.c_str());
  }

 private:
  unsigned below(std::size_t count) { return static_cast<unsigned>(random_() % count); }
  int folder() { return below(2) == 0 ? AT_FDCWD : kFirstFolder + static_cast<int>(below(kFolders)); }

  std::string path() {
    const std::array<std::string, 12> starts{
        "", "", "", "", "/", "/", "/", "../../../", outside_ + "/", "/proc/self/cwd/", "/proc/self/root/", "/proc/self/fd/20/"};
    const std::array<const char*, 12> names{"pa", "pa", "pa", "pb", "pb", "pb", "pc", "pc", "pd", "pe", "..", "."};
    std::string text = starts.at(below(starts.size())) + names.at(below(names.size()));
    while (below(5) < 2) text.append("/").append(names.at(below(names.size())));
    return below(12) == 0 ? text + "/" : text;
  }

  /// Linux still resolves ".." in such a directory, and Clio does not.
  static void leave_deleted_folders() {
    for (const int descriptor : {AT_FDCWD, kFirstFolder, kFirstFolder + 1}) {
      const std::string target = link_text(AT_FDCWD, descriptor == AT_FDCWD ? "/proc/self/cwd" : own_link(descriptor).c_str());
      if (target.starts_with('/') && !target.ends_with("(deleted)")) continue;
      descriptor == AT_FDCWD ? outcome(chdir("/")) : keep_as(open("/", O_RDONLY), descriptor);
    }
  }

  static std::string own_link(int descriptor) { return "/proc/self/fd/" + std::to_string(descriptor); }
  static std::string outcome(long result) { return result < 0 ? strerrorname_np(errno) : "ok"; }

  static std::string keep_as(int descriptor, int number) {
    if (descriptor < 0) return outcome(descriptor);
    dup2(descriptor, number);
    return outcome(close(descriptor));
  }

  static std::string link_text(int at, const char* path) {
    std::array<char, 512> text{};
    return readlinkat(at, path, text.data(), text.size() - 1) < 0 ? outcome(-1) : text.data();
  }

  static std::string status_of(int at, const char* path, int flags) {
    struct stat status{};
    if (fstatat(at, path, &status, flags) != 0) return outcome(-1);
    if (S_ISDIR(status.st_mode)) return std::to_string(status.st_mode);
    return std::to_string(status.st_mode) + " " + std::to_string(status.st_size) + " " + std::to_string(status.st_nlink);
  }

  static std::string content_of(int descriptor) {
    if (descriptor < 0) return outcome(descriptor);
    std::array<char, 64> text{};
    std::string result = read(descriptor, text.data(), text.size() - 1) < 0 ? outcome(-1) : text.data();
    close(descriptor);
    return result;
  }

  static std::string listing_of(int descriptor) {
    DIR* const folder = descriptor < 0 ? nullptr : fdopendir(descriptor);
    if (folder == nullptr) return outcome(-1);
    std::set<std::string> names;
    while (const dirent* entry = readdir(folder)) {
      if (entry->d_name[0] == 'p') names.insert(entry->d_name + std::to_string(entry->d_type));
    }
    closedir(folder);
    std::string text;
    for (const std::string& name : names) text += name + " ";
    return text;
  }

  std::string append_to(int descriptor) {
    if (descriptor < 0) return outcome(descriptor);
    const char letter = static_cast<char>('a' + below(26));
    std::string result = outcome(write(descriptor, &letter, 1));
    close(descriptor);
    return result;
  }

  /// Changes a file through a descriptor that is only open for reading.
  std::string change_through(int descriptor, int other_at, const char* other) {
    if (descriptor < 0) return outcome(descriptor);
    const std::string link = own_link(descriptor);
    std::string result;
    switch (below(3)) {
      case 0: result = outcome(fchmod(descriptor, mode())); break;
      case 1: result = outcome(truncate(link.c_str(), 2)); break;
      default: result = outcome(linkat(AT_FDCWD, link.c_str(), other_at, other, AT_SYMLINK_FOLLOW));
    }
    close(descriptor);
    return result;
  }

  mode_t mode() { return below(2) == 0 ? 0755 : 0775; }

  std::string call(unsigned kind, int at, const char* one, int other_at, const char* other) {
    switch (kind) {
      case 0:
      case 1: return outcome(mkdirat(at, one, 0755));
      case 2: return outcome(unlinkat(at, one, 0));
      case 3: return outcome(unlinkat(at, one, AT_REMOVEDIR));
      case 4:
      case 5: return outcome(renameat2(at, one, other_at, other, below(3)));
      case 6: return outcome(linkat(at, one, other_at, other, below(2) == 0 ? 0 : AT_SYMLINK_FOLLOW));
      case 7: return outcome(symlinkat(other, at, one));
      case 8: return content_of(openat(at, one, O_RDONLY | (below(4) == 0 ? O_NOFOLLOW : 0)));
      case 9: return append_to(openat(at, one, O_WRONLY | O_APPEND | O_CREAT | (below(4) == 0 ? O_EXCL : 0), 0644));
      case 10: return append_to(openat(at, one, O_WRONLY | O_TRUNC));
      case 11: return outcome(truncate(one, 1));
      case 12: return outcome(fchmodat(at, one, mode(), 0));
      case 13: return change_through(openat(at, one, O_RDONLY), other_at, other);
      case 14: return status_of(at, one, below(2) == 0 ? 0 : AT_SYMLINK_NOFOLLOW);
      case 15: return link_text(at, one);
      case 16: return chdir(one) != 0 ? outcome(-1) : link_text(AT_FDCWD, "/proc/self/cwd");
      case 17: return keep_as(openat(at, one, O_RDONLY | O_DIRECTORY), kFirstFolder + static_cast<int>(below(kFolders)));
      case 18: return outcome(fchownat(at, one, getuid(), getgid(), 0));
      default: return listing_of(openat(at, one, O_RDONLY | O_DIRECTORY));
    }
  }

  std::mt19937 random_;
  std::string outside_;
};

}  // namespace

int main(int count, char** arguments) {
  if (count != 4) return 2;
  Calls calls(static_cast<unsigned>(std::strtoul(arguments[1], nullptr, 10)), arguments[3]);
  for (unsigned long left = std::strtoul(arguments[2], nullptr, 10); left > 0; --left) calls.make_one();
}
