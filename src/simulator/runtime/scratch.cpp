// Tested by tests/testing/gate/snapshots_test.cpp.
#include "src/simulator/runtime/scratch.hpp"

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <system_error>

#include "checker/platform/platform.hpp"

namespace clio {
namespace {

constexpr const char* kScratchVariable = "CLIO_TMPDIR";  // as base/files/temporary.cpp reads it
// Guards end the runs of a killed Clio at once, but a run may write a last file meanwhile.
constexpr const char* kCleaning = R"(read -r never; rm -rf -- "$0"; sleep 1; rm -rf -- "$0")";

}  // namespace

Scratch::Scratch() {
  if (std::getenv(kScratchVariable) != nullptr) return;
  try {
    folder_.emplace();
  } catch (const std::system_error&) {  // whoever needs a folder will say so
    return;
  }
  const char* const path = folder_->path().c_str();
  ::chmod(path, 0711);                                  // servers may run as another user
  ::mkdir((*folder_ / ".clio-scratch").c_str(), 0700);  // simulated programs do not see a folder with this (own_output.cpp)
  ::setenv(kScratchVariable, path, 1);
  int ends[2];
  if (platform::open_pipe(ends) != 0) return;
  if ((cleaner_ = ::fork()) == 0) {
    ::setsid();
    ::dup2(ends[0], STDIN_FILENO), ::close(STDOUT_FILENO), ::close(STDERR_FILENO);
    platform::close_other_descriptors();
    ::execl("/bin/sh", "sh", "-c", kCleaning, path, nullptr);
    _exit(1);
  }
  ::close(ends[0]);
  lifeline_ = ends[1];
}

Scratch::~Scratch() {
  if (folder_) ::unsetenv(kScratchVariable);
  folder_.reset();
  if (cleaner_ > 0) ::kill(cleaner_, SIGKILL);
  while (cleaner_ > 0 && ::waitpid(cleaner_, nullptr, 0) < 0 && errno == EINTR) {
  }
  if (lifeline_ >= 0) ::close(lifeline_);
}

}  // namespace clio
