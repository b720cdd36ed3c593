// See landlock(7). Landlock does not cover chmod(2), chown(2) or utime(2).
//
// Tested by tests/simulator/tracer/landlock_test.cpp.
#include "src/simulator/tracer/image/landlock.hpp"

#include <fcntl.h>
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {
namespace {

constexpr std::uint64_t kLandlockTruncate = 1ULL << 14;  // version 3; older headers lack it
constexpr std::uint64_t kLandlockChanges = LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR | LANDLOCK_ACCESS_FS_REMOVE_FILE |
                                           LANDLOCK_ACCESS_FS_MAKE_CHAR | LANDLOCK_ACCESS_FS_MAKE_DIR | LANDLOCK_ACCESS_FS_MAKE_REG |
                                           LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_MAKE_FIFO | LANDLOCK_ACCESS_FS_MAKE_BLOCK |
                                           LANDLOCK_ACCESS_FS_MAKE_SYM | LANDLOCK_ACCESS_FS_REFER;

/// Returns 0 or an errno.
int allow_access(int ruleset, const std::string& path, std::uint64_t access) {
  const landlock_path_beneath_attr rule{.allowed_access = access, .parent_fd = ::open(path.c_str(), O_PATH | O_CLOEXEC)};
  if (rule.parent_fd < 0) return errno;
  const int error = ::syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0 ? 0 : errno;
  ::close(rule.parent_fd);
  return error;
}

}  // namespace

long landlock_version() { return ::syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION); }

WriteBarrier::WriteBarrier(const std::vector<std::string>& folders) {
  const long version = landlock_version();
  if (version < 2) return;
  landlock_ruleset_attr handled{};
  handled.handled_access_fs = kLandlockChanges | (version >= 3 ? kLandlockTruncate : 0);
  ruleset_ = static_cast<int>(::syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0));
  if (ruleset_ < 0) throw Error(std::string("cannot create a Landlock ruleset: ") + std::strerror(errno));
  for (const char* device : {"/dev/null", "/dev/zero", "/dev/full"}) allow_access(ruleset_, device, LANDLOCK_ACCESS_FS_WRITE_FILE);
  for (const std::string& folder : folders) {
    if (const int error = allow_access(ruleset_, folder, handled.handled_access_fs); error != 0) {
      ::close(ruleset_);
      throw Error("Landlock cannot allow writes in " + folder + ": " + std::strerror(error));
    }
  }
}

WriteBarrier::~WriteBarrier() {
  if (is_available()) ::close(ruleset_);
}

bool WriteBarrier::enforce() const {
  return !is_available() || (::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && ::syscall(SYS_landlock_restrict_self, ruleset_, 0) == 0);
}

}  // namespace clio::tracer
