// Reading a file that others may change.
//
// The idea: what was there when the file was opened is copied, and then the file is asked whether it was written to meanwhile. A recorder
// that appends has left the copied part alone, which a second look at it shows; whoever shortened or rewrote the file has made a mixture of
// it, which is nobody's history. Cost: one copy; a comparison only where the file was written to. Tested by
// tests/adapters/changing_files_test.cpp.
#include "base/files/opened_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <system_error>
#include <utility>
#include <vector>

#include "checker/platform/platform.hpp"

namespace clio {
namespace {

constexpr std::size_t kReadBytes = std::size_t{2} << 20;

std::string reason() { return std::generic_category().message(errno); }

/// How many bytes came: fewer than asked for at the end of the file or at an error, which errno then tells from it.
std::size_t read_at(int descriptor, std::span<char> memory, std::size_t offset) {
  std::size_t done = 0;
  errno = 0;
  while (done < memory.size()) {
    const ssize_t got =
        ::pread(descriptor, memory.data() + done, std::min(kReadBytes, memory.size() - done), static_cast<off_t>(offset + done));
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    done += static_cast<std::size_t>(got);
  }
  return done;
}

Unexpected<InputError> changed(const std::string& how) {
  return Unexpected(InputError{
      0, "the file " + how + " while Clio was reading it; only appending is safe, so run the check again when the file is complete"});
}

}  // namespace

Result<OpenedFile, InputError> OpenedFile::open(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return Unexpected(InputError{0, "the file cannot be opened: " + reason()});
  OpenedFile file(descriptor, {});
  if (::fstat(descriptor, &file.as_opened_) != 0) return Unexpected(InputError{0, "the file cannot be read: " + reason()});
  if (S_ISDIR(file.as_opened_.st_mode)) return Unexpected(InputError{0, "found a directory; expected a file"});
  return file;
}

OpenedFile::OpenedFile(OpenedFile&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)), as_opened_(other.as_opened_) {}

OpenedFile::~OpenedFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

Result<OpenedFile::Meanwhile, InputError> OpenedFile::read(std::span<char> memory) const {
  const std::size_t came = read_at(descriptor_, memory, 0);
  if (came < memory.size() && errno != 0) return Unexpected(InputError{0, "the file cannot be read: " + reason()});
  if (came < memory.size()) return changed("became shorter");
  struct stat now{};
  if (::fstat(descriptor_, &now) != 0) return Unexpected(InputError{0, "the file cannot be read: " + reason()});
  if (now.st_size < as_opened_.st_size) return changed("became shorter");
  const timespec before = platform::modification_time(as_opened_), after = platform::modification_time(now);
  const bool written = after.tv_sec != before.tv_sec || after.tv_nsec != before.tv_nsec;
  if (written && !begins_with(memory)) return changed("was rewritten");
  return now.st_size > as_opened_.st_size ? Meanwhile::grown : Meanwhile::same;
}

bool OpenedFile::begins_with(std::span<const char> bytes) const {
  std::vector<char> block(std::min(kReadBytes, bytes.size()));
  for (std::size_t at = 0; at < bytes.size(); at += block.size()) {
    const std::size_t size = std::min(block.size(), bytes.size() - at);
    if (read_at(descriptor_, std::span(block).first(size), at) < size || std::memcmp(block.data(), bytes.data() + at, size) != 0)
      return false;
  }
  return true;
}

}  // namespace clio
