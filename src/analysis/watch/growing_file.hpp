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

/// Reads a pipe, or a file that another process is appending to. Move-only. Error messages do not include the path.
class GrowingFile {
 public:
  /// "-" is standard input.
  [[nodiscard]] static Result<GrowingFile, std::string> open(const std::string& path);
  GrowingFile(GrowingFile&& other) noexcept;
  GrowingFile& operator=(GrowingFile&&) = delete;
  ~GrowingFile();

  /// `nothing` means that no new data arrived before the timeout. `ended` means that a pipe was closed and no more data will arrive.
  /// Standard input reports `ended` at the end of its data, even if it is redirected from a file.
  enum class State : std::uint8_t { data, nothing, ended };
  /// Reads the available data, at most about 256 KiB, into `piece`, which is valid until the next call. Returns an error if someone has
  /// truncated the file or overwritten the bytes that were read last. If another file has taken over the path, an error is returned once
  /// the old file has been read to its end.
  [[nodiscard]] Result<State, std::string> read(std::string_view& piece, std::chrono::milliseconds timeout);
  /// Skips the first `bytes` bytes to resume from a checkpoint. Fails unless they have this digest. Precondition: nothing was read yet.
  [[nodiscard]] Result<bool, std::string> skip(std::uint64_t bytes, std::string_view digest);
  /// The number of bytes that are available but not read yet. Always 0 for a pipe.
  [[nodiscard]] std::uint64_t bytes_behind() const;
  /// The digest of all bytes read, up to the end of the last complete line.
  [[nodiscard]] const std::string& digest_of_lines() const { return digest_of_lines_; }
  /// Returns an error if the file no longer begins with the bytes that were read. If the file was modified after it was opened, this
  /// requires rereading all those bytes. If `stop` becomes true meanwhile, the function gives up and returns `nullopt`.
  [[nodiscard]] std::optional<std::string> rewritten(const std::atomic<bool>& stop) const;

 private:
  GrowingFile() = default;
  [[nodiscard]] std::uint64_t size() const;
  [[nodiscard]] Result<State, std::string> read_some(std::string_view& piece, std::size_t bytes_max, std::chrono::milliseconds timeout);
  [[nodiscard]] std::optional<std::string> tail_changed() const;
  [[nodiscard]] std::optional<std::string> replaced() const;

  RunningDigest digest_;
  std::string digest_of_lines_;
  std::string path_;  ///< the path of a regular file that is being followed; empty for standard input and pipes
  std::string tail_;  ///< the last bytes read from that file
  std::string read_;
  std::uint64_t position_ = 0;
  std::int64_t changed_ns_ = 0;  ///< the file's change time when it was opened
  int file_ = -1;
  bool regular_ = false;  ///< false for a pipe, a terminal and the like
};

}  // namespace clio::watch
