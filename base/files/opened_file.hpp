#pragma once

#include <sys/stat.h>

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// An open file, with the metadata that it had when it was opened. Other processes may modify, replace or delete the file afterwards.
class OpenedFile {
 public:
  /// Opens `path` for reading. If that fails or `path` is a directory, returns an error with the reason.
  [[nodiscard]] static Result<OpenedFile, InputError> open(const std::string& path);

  OpenedFile(OpenedFile&& other) noexcept;
  OpenedFile& operator=(OpenedFile&& other) = delete;
  ~OpenedFile();

  [[nodiscard]] int descriptor() const { return descriptor_; }
  /// True if the file has a known size and supports random access. False for pipes, devices and files in /proc.
  [[nodiscard]] bool has_size() const { return S_ISREG(as_opened_.st_mode) && as_opened_.st_size > 0; }
  /// The size in bytes when the file was opened.
  [[nodiscard]] std::size_t size() const { return static_cast<std::size_t>(as_opened_.st_size); }

  enum class Meanwhile : std::uint8_t { same, grown };
  /// Reads the beginning of the file into `memory`, and reports whether the file has grown since it was opened. Returns an error if the
  /// file was truncated, or if these bytes were changed during the read. Precondition: has_size(), and `memory` is no larger than size().
  [[nodiscard]] Result<Meanwhile, InputError> read(std::span<char> memory) const;
  /// True if the file currently begins with `bytes`.
  [[nodiscard]] bool begins_with(std::span<const char> bytes) const;

 private:
  OpenedFile(int descriptor, const struct stat& as_opened) : descriptor_(descriptor), as_opened_(as_opened) {}
  int descriptor_;
  struct stat as_opened_;
};

}  // namespace clio
