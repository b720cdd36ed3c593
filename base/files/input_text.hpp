#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"

namespace clio {

class OpenedFile;

/// The text of an input in memory, followed by at least kPaddingBytes readable bytes. Owns it; a text() is valid as long as this lives. Of a gzip or Zstandard file it is what
/// that holds. Text is UTF-8 without a byte-order mark, however the file has it (base/text/encoding.hpp); binary files are as they are.
class InputText {
 public:
  /// Reads a file, or anything else (pipes, devices) to its end. The error says what the path is instead of a readable file, or that somebody else changed it meanwhile.
  /// Files above kReadBytesMax are mapped: whoever shortens one of them ends the program.
  [[nodiscard]] static Result<InputText, InputError> file(const std::string& path);
  [[nodiscard]] static Result<InputText, InputError> file(const OpenedFile& opened);
  [[nodiscard]] static Result<InputText, InputError> standard_input();
  /// The text of bytes that somebody else has; they are copied.
  [[nodiscard]] static Result<InputText, InputError> of(std::string_view bytes);
  /// What a file begins with, at least the text of so many of its bytes: to recognise what it holds. Of large compressed files nothing is unpacked.
  [[nodiscard]] static Result<InputText, InputError> beginning(const std::string& path, std::size_t bytes);

  static constexpr std::size_t kReadBytesMax = std::size_t{1} << 30;

  InputText(InputText&& other) noexcept;
  InputText& operator=(InputText&& other) = delete;
  ~InputText();

  [[nodiscard]] std::string_view text() const { return text_; }
  /// Whether the file grew while it was read. Then this is what stood there when it was opened, up to the last whole line.
  [[nodiscard]] bool grew() const { return grew_; }

 private:
  InputText() = default;
  static Result<InputText, InputError> read_all(int descriptor);
  static InputText holding(std::string padded);
  [[nodiscard]] Result<InputText, InputError> readable() &&;  ///< what readers get of the bytes of a file
  [[nodiscard]] Result<InputText, InputError> decoded() &&;   ///< the same where nothing is compressed
  [[nodiscard]] InputText tidy() &&;                          ///< the same where it is UTF-8

  std::unique_ptr<std::string> owned_;  ///< null where it is in a region of its own
  void* region_ = nullptr;
  std::size_t region_bytes_ = 0;
  std::string_view text_;  ///< writable
  bool grew_ = false;
};

}  // namespace clio
