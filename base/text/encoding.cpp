// Text as programs save it, made into the UTF-8 that readers take.
//
// The idea: what a file marks is decoded (a byte-order mark, or the zeros that UTF-16 and UTF-32 put beside every ASCII character), what it
// does not mark is not guessed: a byte of a code page is refused with the command that converts it. Binary formats have zeros between their
// bytes where text has none, in any encoding; they are left as they are. Cost: for UTF-8 a look at the beginning and at the last byte.
// Tested by tests/adapters/encoding_test.cpp.
#include "base/text/encoding.hpp"

#include <utf8cpp/utf8/checked.h>

#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <boost/iterator/counting_iterator.hpp>
#include <boost/iterator/transform_iterator.hpp>
#include <cstring>
#include <iterator>

#include "base/text/shell_word.hpp"
#include "base/text/utf8.hpp"

namespace clio {
namespace {

constexpr std::string_view kEndings("\0\x1A", 2);  // of C strings, and of files in CP/M and DOS
constexpr std::uint32_t kMarkCharacter = 0xFEFF;
constexpr std::size_t kTypicalBytes = 4096;  // of a text that tell it from others

/// Precondition: the text has a whole code unit with this index.
std::uint32_t code_unit(std::string_view bytes, WideEncoding encoding, std::size_t index) {
  using namespace boost::endian;
  const auto* const unit = reinterpret_cast<const unsigned char*>(bytes.data()) + (index * encoding.unit_bytes);
  if (encoding.unit_bytes == 2) return encoding.big_endian ? load_big_u16(unit) : load_little_u16(unit);
  return encoding.big_endian ? load_big_u32(unit) : load_little_u32(unit);
}

struct Decoded {
  std::string text;  ///< in UTF-8, up to the first invalid character
  bool is_valid = false;
};

/// Ignores an incomplete code unit at the end.
Decoded decoded(std::string_view bytes, WideEncoding encoding) {
  const auto first = boost::make_transform_iterator(boost::make_counting_iterator(std::size_t{0}),
                                                    [&](std::size_t index) { return code_unit(bytes, encoding, index); });
  const auto end = first + static_cast<std::ptrdiff_t>(bytes.size() / encoding.unit_bytes);
  std::string text;
  text.reserve((bytes.size() / encoding.unit_bytes) + (bytes.size() / 16));
  try {
    encoding.unit_bytes == 2 ? utf8::utf16to8(first, end, std::back_inserter(text)) : utf8::utf32to8(first, end, std::back_inserter(text));
  } catch (const utf8::exception&) {
    return {std::move(text), false};
  }
  return {std::move(text), true};
}

/// True if the beginning of a file has valid characters in this encoding, and no zeros between them. The last one may be truncated.
bool is_text(std::string_view beginning, WideEncoding encoding) {
  Decoded all = decoded(beginning, encoding);
  if (!all.is_valid && encoding.unit_bytes == 2) all = decoded(beginning.substr(0, beginning.size() - 2), encoding);
  return all.is_valid && all.text.find_first_not_of('\0', all.text.find('\0')) == std::string::npos;
}

/// Blanks out the fence that chats and documents put around a text: ``` and perhaps what it is on the first line, ``` on the last. Lines
/// keep their numbers.
void blank_fence(char* text, std::size_t size) {
  const std::string_view all(text, size);
  const std::size_t begin = all.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos || (all[begin] != '`' && all[begin] != '~')) return;
  const std::string_view fence = all[begin] == '`' ? "```" : "~~~";
  if (!all.substr(begin).starts_with(fence)) return;
  const std::size_t first = std::min(all.find_first_of("\r\n", begin), size), last = all.find_last_not_of(" \t\r\n");
  if (first - begin > 20 ||
      all.substr(begin + fence.size(), first - begin - fence.size()).find_first_of("`\"{[(") != std::string_view::npos)
    return;
  if (last > first && all.substr(0, last + 1).ends_with(fence)) std::fill(text + last + 1 - fence.size(), text + last + 1, ' ');
  std::fill(text + begin, text + first, ' ');
}

}  // namespace

std::optional<WideEncoding> wide_encoding(std::string_view beginning) {
  if (beginning.size() < 2) return std::nullopt;
  const bool big_endian = beginning[0] == '\0' || beginning[0] == '\xFE';
  for (const std::uint8_t unit_bytes : {std::uint8_t{4}, std::uint8_t{2}}) {
    const WideEncoding encoding{.unit_bytes = unit_bytes, .big_endian = big_endian};
    if (beginning.size() < unit_bytes) continue;
    const std::uint32_t first = code_unit(beginning, encoding, 0);
    const bool is_ascii = first == '\t' || first == '\n' || first == '\r' || (first >= ' ' && first <= '~');
    const bool begins = first == kMarkCharacter || (is_ascii && beginning.size() % unit_bytes == 0);
    if (begins && is_text(beginning, encoding)) return encoding;
  }
  return std::nullopt;
}

Result<std::string, InputError> utf8_from(std::string_view bytes, WideEncoding encoding) {
  auto [text, is_valid] = decoded(bytes, encoding);
  std::size_t marks = 0;
  while (text.compare(marks, kByteOrderMark.size(), kByteOrderMark) == 0) marks += kByteOrderMark.size();
  text.erase(0, marks);
  if (is_valid && bytes.size() % encoding.unit_bytes == 0) return std::move(text);
  const std::size_t line = text.rfind('\n') + 1;  // npos + 1 is 0
  const std::string name = encoding.unit_bytes == 2 ? "UTF-16" : "UTF-32";
  return Unexpected(
      InputError{static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) + 1,
                 "column " + std::to_string(column_of(std::string_view(text).substr(line), text.size() - line)) + ": found an invalid " +
                     name + " character; expected " + name +
                     ", the encoding that the file begins with (was the file truncated, or concatenated from several files?)"});
}

bool begins_as_utf8(std::string_view beginning) {
  const std::size_t end = beginning.find_last_not_of(kEndings) + 1;  // npos + 1 is 0
  if (end == 0 && beginning.size() > 1) return false;                // zeros alone are what a crash leaves of a file
  if (std::memchr(beginning.data(), 0, end) != nullptr) return false;
  const std::optional<std::size_t> invalid = first_invalid_utf8(beginning);
  return !invalid || beginning.size() - *invalid < 4;
}

std::string_view tidied(char* text, std::size_t size) {
  const std::string_view all(text, size);
  const std::size_t end = all.find_last_not_of(kEndings) + 1;  // npos + 1 is 0
  std::fill(text + end, text + size, '\0');
  std::string_view tidy = all.substr(0, end);
  if (tidy.starts_with(kByteOrderMark)) {
    tidy.remove_prefix(kByteOrderMark.size());
    const std::string between = "\n" + std::string(kByteOrderMark);  // of files that were put together
    for (std::size_t at = all.find(between); at != std::string_view::npos; at = all.find(between, at))
      std::fill(text + at + 1, text + at + between.size(), ' ');
  }
  const std::string_view beginning = tidy.substr(0, kTypicalBytes);
  if (!beginning.contains('\n') && beginning.contains('\r') && !tidy.contains('\n')) {
    std::replace(text, text + end, '\r', '\n');
  }
  blank_fence(text + (tidy.data() - text), tidy.size());
  return tidy;
}

std::string conversion_command(const std::string& path) {
  std::string command = "iconv -f WINDOWS-1252 -t UTF-8";
  if (path == "-") return command;
  const std::size_t name = path.rfind('/') + 1;  // npos + 1 is 0
  return command + " " + shell_quoted(path) + " > " + shell_quoted(path.substr(0, name) + "utf8-" + path.substr(name));
}

std::string conversion_advice(const std::string& path) {
  return "; if the file was saved in an older encoding such as Windows-1252, convert it: " + conversion_command(path);
}

std::optional<InputError> legacy_encoding(std::string_view text, const std::string& path) {
  if (text.substr(0, kTypicalBytes).find_first_of(std::string_view("\0\1\2\3\4\5\6\7\x0E\x0F\x1A", 11)) != std::string_view::npos)
    return std::nullopt;
  std::optional<InputError> error = not_utf8(text);
  if (error) error->message += conversion_advice(path);
  return error;
}

}  // namespace clio
