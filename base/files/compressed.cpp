// Tested by tests/adapters/compressed_test.cpp.
#include "base/files/compressed.hpp"
#include "checker/support/padding.hpp"

#include <zlib.h>
#include <zstd.h>
#include <zstd_errors.h>

#include <algorithm>
#include <limits>
#include <memory>
#include <new>
#include <utility>


namespace clio {
namespace {

constexpr std::string_view kGzip = "\x1f\x8b\x08";
constexpr std::string_view kZstd = "\x28\xb5\x2f\xfd";
constexpr std::string_view kZstdSkippable = "\x2a\x4d\x18";  // behind a byte from 0x50 to 0x5f: a frame that is passed over, as pzstd writes before each part
constexpr std::size_t kAlwaysAllowed = std::size_t{64} << 20;
constexpr std::size_t kTimesMax = 1100;
constexpr std::size_t kUnpackedLineBytesMax = std::size_t{1} << 30;
constexpr std::size_t kStepBytes = std::size_t{1} << 20;

/// Output that grows by doubling up to what an input of this size may hold. A closing brace counts as the end of a line, because a JSON document may be one line.
class Output {
 public:
  /// With `only_measured`, the output is discarded once a line exceeds kAlwaysAllowed, so that an oversized line is rejected without the memory for it.
  enum class LongLines : std::uint8_t { only_measured, kept };

  Output(std::size_t input_bytes, LongLines long_lines) : bytes_max_(std::max(kAlwaysAllowed, kTimesMax * input_bytes)), long_lines_(long_lines) {
    text_.resize(std::min(bytes_max_, std::max<std::size_t>(4 * input_bytes, std::size_t{1} << 16)));
  }

  /// Makes room; false where the output or its last line is as large as it may be.
  bool make_room() {
    if (discarded_ + size_ >= bytes_max_ || has_oversized_line()) return false;
    if (long_lines_ == LongLines::only_measured && (line_bytes_ > kAlwaysAllowed || !is_whole())) discarded_ += std::exchange(size_, 0);
    if (size_ == text_.size()) text_.resize(std::min(bytes_max_, 2 * text_.size()));
    return true;
  }
  [[nodiscard]] char* end() { return text_.data() + size_; }
  [[nodiscard]] std::size_t room() const { return std::min(text_.size() - size_, kStepBytes); }
  void add(std::size_t bytes) {
    const std::string_view added(end(), bytes);
    const bool ends_a_line = added.find('\n') != std::string_view::npos || added.find('}') != std::string_view::npos;  // much faster than find_last_of()
    line_bytes_ = ends_a_line ? bytes - 1 - added.find_last_of("\n}") : line_bytes_ + bytes;
    size_ += bytes;
  }
  [[nodiscard]] bool has_oversized_line() const { return line_bytes_ > kUnpackedLineBytesMax; }
  [[nodiscard]] bool is_whole() const { return discarded_ == 0; }
  [[nodiscard]] std::string take() {
    text_.resize(size_ + kPaddingBytes);
    std::fill(text_.begin() + static_cast<std::ptrdiff_t>(size_), text_.end(), '\0');
    return std::move(text_);
  }

 private:
  std::size_t bytes_max_;
  LongLines long_lines_;
  std::string text_;
  std::size_t size_ = 0, discarded_ = 0, line_bytes_ = 0;
};

Unexpected<InputError> damaged(std::string_view kind, std::string_view reason) {
  return Unexpected(InputError{0, "the " + std::string(kind) + " file is damaged or truncated: " + std::string(reason)});
}

Unexpected<InputError> too_large(std::string_view kind, const Output& output) {
  if (output.has_oversized_line()) return Unexpected(InputError{0, "the " + std::string(kind) + " file contains a line of more than " + std::to_string(kUnpackedLineBytesMax) + " bytes; expected a history"});
  return Unexpected(InputError{0, "the " + std::string(kind) + " file expands to more than " + std::to_string(kTimesMax) + " times its size; expected a history"});
}

/// Where the next member or frame begins: blocks of a fixed size, as tapes have, are filled up with zeros.
std::size_t behind_zeros(std::string_view bytes, std::size_t at) { return std::min(bytes.find_first_not_of('\0', at), bytes.size()); }

Result<std::string, InputError> gunzipped(std::string_view bytes, Output& output) {
  constexpr int kGzipOnly = 16 + MAX_WBITS;
  z_stream stream{};
  const int started = inflateInit2(&stream, kGzipOnly);
  if (started == Z_MEM_ERROR) throw std::bad_alloc();
  if (started != Z_OK) return Unexpected(InputError{0, "cannot decompress the file, because zlib cannot be initialised"});
  const auto end = [](z_stream* s) { inflateEnd(s); };
  const std::unique_ptr<z_stream, decltype(end)> guard(&stream, end);
  std::size_t at = 0;
  while (at < bytes.size()) {
    if (!output.make_room()) return too_large("gzip", output);
    const auto given = static_cast<uInt>(std::min<std::size_t>(bytes.size() - at, std::numeric_limits<uInt>::max()));
    const auto room = static_cast<uInt>(output.room());
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data() + at));  // zlib does not write there
    stream.avail_in = given;
    stream.next_out = reinterpret_cast<Bytef*>(output.end());
    stream.avail_out = room;
    const int status = inflate(&stream, Z_NO_FLUSH);
    at += given - stream.avail_in;
    if (status == Z_MEM_ERROR) throw std::bad_alloc();
    output.add(room - stream.avail_out);
    if (status == Z_STREAM_END) {
      at = behind_zeros(bytes, at);
      if (at == bytes.size()) return output.take();
      if (inflateReset(&stream) != Z_OK) return damaged("gzip", "zlib cannot continue");
    } else if (status != Z_OK && status != Z_BUF_ERROR) {
      return damaged("gzip", stream.msg ? stream.msg : "zlib cannot read it");
    }
  }
  // The input is used up within a member: its end is still to come, or output that had no room.
  while (true) {
    if (!output.make_room()) return too_large("gzip", output);
    const auto room = static_cast<uInt>(output.room());
    stream.avail_in = 0;
    stream.next_out = reinterpret_cast<Bytef*>(output.end());
    stream.avail_out = room;
    const int status = inflate(&stream, Z_NO_FLUSH);
    if (status == Z_MEM_ERROR) throw std::bad_alloc();
    output.add(room - stream.avail_out);
    if (status == Z_STREAM_END) return output.take();
    if (status != Z_OK || stream.avail_out != 0) return damaged("gzip", "it ends in the middle of the compressed data");
  }
}

Result<std::string, InputError> unzstd(std::string_view bytes, Output& output) {
  const std::unique_ptr<ZSTD_DStream, std::size_t (*)(ZSTD_DStream*)> stream(ZSTD_createDStream(), ZSTD_freeDStream);
  if (!stream) throw std::bad_alloc();
  ZSTD_inBuffer in{bytes.data(), bytes.size(), 0};
  while (true) {
    if (!output.make_room()) return too_large("Zstandard", output);
    ZSTD_outBuffer out{output.end(), output.room(), 0};
    const std::size_t status = ZSTD_decompressStream(stream.get(), &out, &in);
    output.add(out.pos);
    if (ZSTD_getErrorCode(status) == ZSTD_error_memory_allocation) throw std::bad_alloc();
    if (ZSTD_isError(status) != 0) return damaged("Zstandard", ZSTD_getErrorName(status));
    if (status == 0) in.pos = behind_zeros(bytes, in.pos);  // the frame is read and written
    if (in.pos < in.size) continue;
    if (status == 0) return output.take();
    if (out.pos < out.size) return damaged("Zstandard", "it ends in the middle of a frame");
  }
}

}  // namespace

bool is_compressed(std::string_view bytes) {
  if (bytes.starts_with(kGzip) || bytes.starts_with(kZstd)) return true;
  return bytes.substr(0, 4).ends_with(kZstdSkippable) && (static_cast<unsigned char>(bytes.front()) & 0xf0) == 0x50;
}

Result<std::string, InputError> decompressed(std::string_view bytes) {
  const auto unpack = bytes.starts_with(kGzip) ? gunzipped : unzstd;
  Output output(bytes.size(), Output::LongLines::only_measured);
  if (Result<std::string, InputError> text = unpack(bytes, output); !text || output.is_whole()) return text;
  output = Output(bytes.size(), Output::LongLines::kept);
  return unpack(bytes, output);
}

std::string_view without_compression(std::string_view path) {
  for (const std::string_view extension : {".gz", ".zst"}) {
    if (path.ends_with(extension)) return path.substr(0, path.size() - extension.size());
  }
  return path;
}

}  // namespace clio
