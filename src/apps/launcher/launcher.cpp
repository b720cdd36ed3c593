// The launcher: bin/clio, bin/clio-redis, ... of the tarball and the wheel are copies of this statically linked program.
//
// PREFIX/bin/NAME replaces itself with PREFIX/libexec/clio/NAME, which it starts through the bundled loader, so that nothing of the
// host's C library is needed. The loader gets its settings as arguments. The environment stays as it is, because the servers that Clio
// starts inherit it. cmake/bundle_libraries.cmake makes the layout; tests/package/packages.sh tests it.
#include <sys/auxv.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iterator>

namespace {

constexpr int kUnusable = 2;  // Clio's exit status for "cannot be used", which no verdict has

// The loader splits these at ':' and ';' before it puts in the program's folder for $ORIGIN, so the folder may have any name.
constexpr const char* kLibraryPath = "$ORIGIN/../../lib/clio/runtime:$ORIGIN/../../lib/clio";
constexpr const char* kLibraryPathInWheel = "$ORIGIN/lib/runtime:$ORIGIN/lib";  // `pip install --target` would drop PREFIX/lib

/// Writes this program's absolute path, without symbolic links, to `path`. Works without /proc too.
bool find_launcher(char (&path)[PATH_MAX]) {
  // Not realpath(), which makes a system call for each folder: in the simulator, the run would depend on where Clio is installed.
  if (const ssize_t length = readlink("/proc/self/exe", path, sizeof path); length > 0 && length < PATH_MAX) {
    path[length] = '\0';
    return true;
  }
  const auto* started_as = reinterpret_cast<const char*>(getauxval(AT_EXECFN));  // NOLINT(performance-no-int-to-ptr)
  return started_as != nullptr && realpath(started_as, path) != nullptr;
}

}  // namespace

int main(int argc, char** argv) {
  char launcher[PATH_MAX];
  if (!find_launcher(launcher)) {
    std::fprintf(stderr, "clio: cannot find its own executable: %s\n", std::strerror(errno));
    return kUnusable;
  }
  const char* const name = std::strrchr(launcher, '/') + 1;
  const char* prefix_end = name - 1;
  while (prefix_end != launcher && *--prefix_end != '/') continue;
  const int prefix_length = static_cast<int>(prefix_end - launcher);

  char loader[PATH_MAX + 64], program[PATH_MAX + 64];
  // `uv pip install --link-mode symlink` leaves the files in the unpacked wheel, which has the folders scripts and data/libexec.
  const char* const data = std::strncmp(prefix_end, "/scripts/", std::strlen("/scripts/")) == 0 ? "/data" : "";
  std::snprintf(loader, sizeof loader, "%.*s%s/libexec/clio/lib/runtime/ld-linux.so", prefix_length, launcher, data);
  const bool in_wheel = access(loader, F_OK) == 0;
  if (!in_wheel) std::snprintf(loader, sizeof loader, "%.*s/lib/clio/runtime/ld-linux.so", prefix_length, launcher);
  std::snprintf(program, sizeof program, "%.*s%s/libexec/clio/%s", prefix_length, launcher, data, name);
  for (const char* needed : {program, loader}) {
    if (access(needed, R_OK) == 0) continue;
    std::fprintf(stderr,
                 "%s: cannot read %s: %s\n"
                 "This program needs the directories lib/clio and libexec/clio beside its bin directory.\n"
                 "Do not copy the program out of its package; create a symbolic link instead: ln -s PACKAGE/bin/%s DIRECTORY\n",
                 name, needed, std::strerror(errno), name);
    return kUnusable;
  }

  // The program learns its path from argv[0], since its /proc/self/exe is the loader.
  const char* const before[] = {loader, "--library-path", in_wheel ? kLibraryPathInWheel : kLibraryPath, "--argv0", launcher, program};
  auto** const arguments = static_cast<const char**>(std::calloc(std::size(before) + static_cast<std::size_t>(argc) + 1, sizeof(char*)));
  if (arguments != nullptr) {
    std::copy(argv + std::min(argc, 1), argv + argc, std::ranges::copy(before, arguments).out);
    execv(loader, const_cast<char* const*>(arguments));
  }
  std::fprintf(stderr, "%s: cannot start %s: %s\n", name, loader, std::strerror(errno));
  std::free(static_cast<void*>(arguments));
  return kUnusable;
}
