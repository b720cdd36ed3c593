// The one place where inputs become text.
//
// The idea: a file is read into memory, since what is mapped changes under its reader when somebody else writes to the file, and ends the program when it is shortened. On large pages the copy costs
// 0.1 s a gigabyte, a twentieth of what the fastest reader takes. Only files that may not fit beside their history are mapped, over the beginning of a region of anonymous memory that is a page longer, so
// that zeros follow the file's last page.
// Tested by tests/adapters/load_test.cpp, with sizes around a page, and tests/adapters/changing_files_test.cpp.
#include "base/files/input_text.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <new>
#include <system_error>
#include <utility>

#include "base/files/compressed.hpp"
#include "base/files/opened_file.hpp"
#include "base/text/encoding.hpp"
#include "checker/platform/platform.hpp"
#include "checker/support/padding.hpp"

namespace clio {
namespace {

constexpr std::size_t kBlockBytes = std::size_t{1} << 18;
constexpr std::size_t kLargePageBytes = std::size_t{2} << 20;
constexpr std::size_t kUnpackedToLookAt = std::size_t{1} << 20;  ///< compressed bytes

std::string why_it_failed() { return std::generic_category().message(errno); }

}  // namespace

InputText::InputText(InputText&& other) noexcept
    : owned_(std::move(other.owned_)),
      region_(std::exchange(other.region_, nullptr)),
      region_bytes_(std::exchange(other.region_bytes_, 0)),
      text_(std::exchange(other.text_, {})),
      grew_(other.grew_) {}

InputText::~InputText() {
  if (region_) ::munmap(region_, region_bytes_);
}

Result<InputText, InputError> InputText::file(const std::string& path) {
  const Result<OpenedFile, InputError> opened = OpenedFile::open(path);
  if (!opened) return Unexpected(opened.error());
  return file(*opened);
}

Result<InputText, InputError> InputText::file(const OpenedFile& opened) {
  if (!opened.has_size()) return read_all(opened.descriptor());
  const std::size_t size = opened.size();
  const auto page = static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
  const std::size_t pages_bytes = (size + page - 1) / page * page;
  InputText input;
  void* region = platform::map_zeros(pages_bytes + page);
  if (region == nullptr) throw std::bad_alloc();
  input.region_ = region;
  input.region_bytes_ = pages_bytes + page;
  input.text_ = {static_cast<const char*>(region), size};
  if (size > kReadBytesMax) {
    if (!platform::map_file_over(region, size, opened.descriptor())) return read_all(opened.descriptor());
    ::posix_madvise(region, size, POSIX_MADV_SEQUENTIAL);
    return std::move(input).readable();
  }
  if (size >= kLargePageBytes) platform::prefer_large_pages(region, pages_bytes);
  const Result<OpenedFile::Meanwhile, InputError> read = opened.read({static_cast<char*>(region), size});
  if (!read) return Unexpected(read.error());
  input.grew_ = *read == OpenedFile::Meanwhile::grown;
  return std::move(input).readable();
}

Result<InputText, InputError> InputText::standard_input() { return read_all(STDIN_FILENO); }

Result<InputText, InputError> InputText::of(std::string_view bytes) {
  std::string padded;
  padded.reserve(bytes.size() + kPaddingBytes);
  return holding(std::move(padded.append(bytes).append(kPaddingBytes, '\0'))).readable();
}

Result<InputText, InputError> InputText::beginning(const std::string& path, std::size_t size) {
  const Result<OpenedFile, InputError> opened = OpenedFile::open(path);
  if (!opened) return Unexpected(opened.error());
  if (!opened->has_size()) return read_all(opened->descriptor());
  std::string bytes(std::min(opened->size(), size), '\0');
  const Result<OpenedFile::Meanwhile, InputError> read = opened->read(bytes);
  if (!read) return Unexpected(read.error());
  if (is_compressed(bytes)) return opened->size() <= kUnpackedToLookAt ? file(*opened) : holding(bytes.append(kPaddingBytes, '\0'));
  Result<InputText, InputError> text = of(bytes);
  return text ? std::move(text) : of(std::string_view(bytes).substr(0, bytes.size() - 2));  // half of a character of UTF-16 stands at the end
}

InputText InputText::holding(std::string padded) {
  InputText input;
  input.owned_ = std::make_unique<std::string>(std::move(padded));
  input.text_ = std::string_view(*input.owned_).substr(0, input.owned_->size() - kPaddingBytes);
  return input;
}

Result<InputText, InputError> InputText::readable() && {
  if (!is_compressed(text_)) return std::move(*this).decoded();
  Result<std::string, InputError> unpacked = decompressed(text_);
  if (!unpacked) return Unexpected(std::move(unpacked).error());
  return holding(std::move(unpacked).value()).decoded();
}

Result<InputText, InputError> InputText::decoded() && {
  const std::string_view beginning = text_.substr(0, kBeginningBytes);
  if (const std::optional<WideEncoding> wide = wide_encoding(beginning)) {
    const std::size_t half_written = grew_ ? text_.size() % wide->unit_bytes : 0;
    Result<std::string, InputError> text = utf8_from(text_.substr(0, text_.size() - half_written), *wide);
    if (!text) return Unexpected(std::move(text).error());
    InputText input = holding(std::move(text->append(kPaddingBytes, '\0')));
    input.grew_ = grew_;
    return std::move(input).tidy();
  }
  return begins_as_utf8(beginning) ? std::move(*this).tidy() : std::move(*this);
}

InputText InputText::tidy() && {
  text_ = tidied(const_cast<char*>(text_.data()), text_.size());
  if (grew_) text_ = text_.substr(0, text_.rfind('\n') + 1);  // npos + 1 is 0
  return std::move(*this);
}

Result<InputText, InputError> InputText::read_all(int descriptor) {
  std::string text;
  std::size_t size = 0;
  while (true) {
    if (text.size() - size < kBlockBytes) text.resize(std::max(2 * text.size(), kBlockBytes));
    const ssize_t got = ::read(descriptor, text.data() + size, text.size() - size);
    if (got == 0) break;
    if (got < 0) {
      if (errno == EINTR) continue;
      return Unexpected(InputError{0, "the input cannot be read: " + why_it_failed()});
    }
    size += static_cast<std::size_t>(got);
  }
  text.resize(size);
  text.append(kPaddingBytes, '\0');
  return holding(std::move(text)).readable();
}

}  // namespace clio
