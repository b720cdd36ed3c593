#include "src/analysis/watch/growing_file.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <thread>
#include <utility>

#include "checker/platform/platform.hpp"

namespace clio::watch {
namespace {

constexpr std::size_t kPieceBytes = std::size_t{256} << 10;
constexpr std::size_t kTailBytes = 4096;
constexpr const char* kOnlyGrows = " while it was being watched; expected a recording that only grows";

std::string said_by_system() { return std::generic_category().message(errno); }

std::int64_t change_time_ns(const struct stat& status) {
  const timespec changed = platform::change_time(status);
  return changed.tv_sec * 1'000'000'000 + changed.tv_nsec;
}

/// Fills `bytes` from this offset of the file. False if it has fewer.
bool read_at(int file, std::uint64_t offset, std::string& bytes) {
  for (std::size_t done = 0; done < bytes.size();) {
    const ssize_t size = ::pread(file, bytes.data() + done, bytes.size() - done, static_cast<off_t>(offset + done));
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return false;
    done += static_cast<std::size_t>(size);
  }
  return true;
}

}  // namespace

Result<GrowingFile, std::string> GrowingFile::open(const std::string& path) {
  GrowingFile opened;
  opened.file_ = path == "-" ? STDIN_FILENO : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  struct stat status{};
  if (opened.file_ < 0 || ::fstat(opened.file_, &status) != 0) return Unexpected(said_by_system());
  if (S_ISDIR(status.st_mode)) return Unexpected<std::string>("this is a directory; expected a recording");
  opened.regular_ = S_ISREG(status.st_mode);
  opened.changed_ns_ = change_time_ns(status);
  if (opened.regular_ && path != "-") opened.path_ = path;
  if (S_ISFIFO(status.st_mode)) platform::enlarge_pipe(opened.file_);
  return opened;
}

GrowingFile::GrowingFile(GrowingFile&& other) noexcept
    : digest_(other.digest_),
      digest_of_lines_(std::move(other.digest_of_lines_)),
      path_(std::move(other.path_)),
      tail_(std::move(other.tail_)),
      position_(other.position_),
      changed_ns_(other.changed_ns_),
      file_(std::exchange(other.file_, -1)),
      regular_(other.regular_) {}

GrowingFile::~GrowingFile() {
  if (file_ > STDIN_FILENO) ::close(file_);
}

std::uint64_t GrowingFile::size() const {
  struct stat status{};
  return regular_ && ::fstat(file_, &status) == 0 ? static_cast<std::uint64_t>(status.st_size) : 0;
}

std::uint64_t GrowingFile::bytes_behind() const { return std::max(size(), position_) - position_; }

std::optional<std::string> GrowingFile::tail_changed() const {
  if (path_.empty()) return std::nullopt;
  std::string now(tail_.size(), '\0');
  if (!read_at(file_, position_ - tail_.size(), now)) return std::string("the file was truncated") + kOnlyGrows;
  if (now != tail_) return std::string("the file was overwritten") + kOnlyGrows;
  return std::nullopt;
}

/// A file that was only renamed or removed is followed further, because its writer may still have it open.
std::optional<std::string> GrowingFile::replaced() const {
  struct stat named{};
  struct stat followed{};
  if (::stat(path_.c_str(), &named) != 0 || ::fstat(file_, &followed) != 0) return std::nullopt;
  if (named.st_dev == followed.st_dev && named.st_ino == followed.st_ino) return std::nullopt;
  return std::string("the file was rotated or replaced by another file") + kOnlyGrows;
}

std::optional<std::string> GrowingFile::rewritten(const std::atomic<bool>& stop) const {
  if (path_.empty()) return std::nullopt;
  if (std::optional<std::string> wrong = replaced()) return wrong;
  if (std::optional<std::string> wrong = tail_changed()) return wrong;
  if (struct stat status{}; ::fstat(file_, &status) == 0 && change_time_ns(status) == changed_ns_) return std::nullopt;
  RunningDigest again;
  std::string piece;
  for (std::uint64_t offset = 0; offset < position_; offset += piece.size()) {
    if (stop.load()) return std::nullopt;
    piece.resize(std::min<std::uint64_t>(kPieceBytes, position_ - offset));
    if (!read_at(file_, offset, piece)) break;
    again.add(piece);
  }
  if (again.text() == digest_.text()) return std::nullopt;
  return std::string("the file was overwritten") + kOnlyGrows;
}

Result<GrowingFile::State, std::string> GrowingFile::read_some(std::string_view& piece, std::size_t bytes_max,
                                                               std::chrono::milliseconds timeout) {
  piece = {};
  if (!regular_) {
    pollfd ready{.fd = file_, .events = POLLIN, .revents = 0};
    int count = ::poll(&ready, 1, static_cast<int>(timeout.count()));
    if (count < 0) count = ::poll(&ready, 1, 0);  // a signal has ended the wait
    if (count <= 0) return State::nothing;
  }
  read_.resize(kPieceBytes);
  const ssize_t size = ::read(file_, read_.data(), bytes_max);
  if (size < 0 && errno != EINTR && errno != EAGAIN) return Unexpected(said_by_system());
  if (std::optional<std::string> wrong = tail_changed()) return Unexpected(std::move(*wrong));
  if (size <= 0) return size == 0 && path_.empty() ? State::ended : State::nothing;

  piece = std::string_view(read_).substr(0, static_cast<std::size_t>(size));
  position_ += piece.size();
  const std::size_t whole_lines = piece.rfind('\n') + 1;  // npos + 1 is 0
  digest_.add(piece.substr(0, whole_lines));
  if (whole_lines != 0) digest_of_lines_ = digest_.text();
  digest_.add(piece.substr(whole_lines));
  tail_.append(piece.substr(piece.size() - std::min(piece.size(), kTailBytes)));
  tail_.erase(0, tail_.size() - std::min(tail_.size(), kTailBytes));
  return State::data;
}

Result<GrowingFile::State, std::string> GrowingFile::read(std::string_view& piece, std::chrono::milliseconds timeout) {
  Result<State, std::string> state = read_some(piece, kPieceBytes, timeout);
  if (!state || *state != State::nothing || path_.empty()) return state;
  std::this_thread::sleep_for(timeout);
  state = read_some(piece, kPieceBytes, timeout);
  if (!state || *state != State::nothing) return state;
  if (std::optional<std::string> wrong = replaced()) return Unexpected(std::move(*wrong));
  return state;
}

Result<bool, std::string> GrowingFile::skip(std::uint64_t bytes, std::string_view digest) {
  while (position_ < bytes) {
    std::string_view piece;
    const Result<State, std::string> state =
        read_some(piece, std::min<std::uint64_t>(kPieceBytes, bytes - position_), std::chrono::seconds(1));
    if (!state) return Unexpected(state.error());
    if (*state == State::ended || (*state == State::nothing && regular_)) break;
  }
  if (digest_.text() != digest)
    return Unexpected<std::string>(
        "the recording does not match the checkpoint: it is shorter or starts differently; expected the same recording, from its "
        "beginning");
  return true;
}

}  // namespace clio::watch
