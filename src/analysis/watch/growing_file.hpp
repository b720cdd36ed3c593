#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "checker/support/running_digest.hpp"

namespace clio::watch {

/// A file that somebody else is appending to, or a pipe. Move-only; errors are sentences without the path.
class GrowingFile {
 public:
  /// "-" is standard input.
  [[nodiscard]] static Result<GrowingFile, std::string> open(const std::string& path);
  GrowingFile(GrowingFile&& other) noexcept;
  GrowingFile& operator=(GrowingFile&&) = delete;
  ~GrowingFile();

  /// `nothing`: nothing new was there within the time; `ended`: a pipe was closed, and nothing will come (standard input ends like one,
  /// whatever it is).
  enum class State : std::uint8_t { data, nothing, ended };
  /// Reads what is there, at most some 256 KiB: `piece`, which is valid until the next call. It is an error if the file was truncated, if
  /// the last bytes read have changed, or, once all is read, if another file has taken its name.
  [[nodiscard]] Result<State, std::string> read(std::string_view& piece, std::chrono::milliseconds timeout);
  /// Reads `bytes` bytes and checks that they have this digest. Precondition: nothing was read yet.
  [[nodiscard]] Result<bool, std::string> skip(std::uint64_t bytes, std::string_view digest);
  /// What is there and not read yet; 0 of a pipe.
  [[nodiscard]] std::uint64_t bytes_behind() const;
  /// The digest of the whole lines that were read.
  [[nodiscard]] const std::string& digest_of_lines() const { return digest_of_lines_; }
  /// An error if the file no longer begins with what was read. Reads it all again if it was modified since it was opened, until `stop`.
  [[nodiscard]] std::optional<std::string> rewritten(const std::atomic<bool>& stop) const;

 private:
  GrowingFile() = default;
  [[nodiscard]] std::uint64_t size() const;
  [[nodiscard]] Result<State, std::string> read_some(std::string_view& piece, std::size_t bytes_max, std::chrono::milliseconds timeout);
  [[nodiscard]] std::optional<std::string> tail_changed() const;
  [[nodiscard]] std::optional<std::string> replaced() const;

  RunningDigest digest_;  ///< of all that was read
  std::string digest_of_lines_;
  std::string path_;  ///< of a regular file that is followed; empty for standard input and pipes, which end
  std::string tail_;  ///< the last bytes that were read from it
  std::string read_;
  std::uint64_t position_ = 0;
  std::int64_t changed_ns_ = 0;  ///< its time of change when it was opened
  int file_ = -1;
  bool regular_ = false;  ///< else a pipe, a terminal, ...
};

}  // namespace clio::watch
