// Text as programs save it, made into the UTF-8 that readers take.
//
// The idea: what a file marks is decoded (a byte-order mark, or the zeros that UTF-16 and UTF-32 put beside every ASCII character), what it
// does not mark is not guessed: a byte of a code page is refused with the command that converts it. Binary formats have zeros between their
// bytes where text has none, in any encoding; they are left as they are. Cost: for UTF-8 a look at the beginning and at the last byte.
// Tested by tests/adapters/encoding_test.cpp.
#include "adapters/text/encoding.hpp"

#include <algorithm>
#include <cstring>

#include "adapters/text/shell_word.hpp"
#include "adapters/text/utf8.hpp"

namespace clio {
namespace {

constexpr std::string_view kMark = "\xEF\xBB\xBF";
constexpr std::string_view kEndings("\0\x1A", 2);  // of C strings, and of files in CP/M and DOS
constexpr std::uint32_t kMarkCharacter = 0xFEFF;
constexpr std::size_t kTypicalBytes = 4096;  // of a text that tell it from others

/// Characters of a wide text, one after the other.
class WideCharacters {
 public:
  WideCharacters(std::string_view bytes, WideEncoding encoding) : bytes_(bytes), encoding_(encoding) {}

  [[nodiscard]] bool at_end() const { return at_ == bytes_.size(); }
  /// Whether what is left is too short for a character, as at the end of a beginning.
  [[nodiscard]] bool cut_off() const { return bytes_.size() - at_ < 4; }
  /// The next one; nothing where there is none, and then it stays.
  std::optional<std::uint32_t> next() {
    const std::optional<std::uint32_t> first = unit(at_);
    if (!first || *first > 0x10FFFF || (*first & 0xFFFFFC00u) == 0xDC00u) return std::nullopt;
    if ((*first & 0xFFFFFC00u) != 0xD800u) {
      at_ += encoding_.unit_bytes;
      return first;
    }
    const std::optional<std::uint32_t> second = encoding_.unit_bytes == 2 ? unit(at_ + 2) : std::nullopt;
    if (!second || (*second & 0xFC00u) != 0xDC00u) return std::nullopt;
    at_ += 4;
    return 0x10000u + ((*first & 0x3FFu) << 10u) + (*second & 0x3FFu);
  }

 private:
  [[nodiscard]] std::optional<std::uint32_t> unit(std::size_t at) const {
    if (bytes_.size() - at < encoding_.unit_bytes) return std::nullopt;
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < encoding_.unit_bytes; ++i) {
      const std::size_t significance = encoding_.big_endian ? encoding_.unit_bytes - 1 - i : i;
      value |= std::uint32_t{static_cast<unsigned char>(bytes_[at + i])} << (8 * significance);
    }
    return value;
  }

  std::string_view bytes_;
  WideEncoding encoding_;
  std::size_t at_ = 0;
};

/// Whether a beginning is text when read so: characters, and no zeros between them.
bool is_text(std::string_view beginning, WideEncoding encoding) {
  WideCharacters characters(beginning, encoding);
  bool ended = false;
  while (!characters.at_end()) {
    const std::optional<std::uint32_t> character = characters.next();
    if (!character) return characters.cut_off();
    if (*character != 0 && ended) return false;
    ended = *character == 0;
  }
  return true;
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
    const std::optional<std::uint32_t> first = WideCharacters(beginning, encoding).next();
    const bool whole = first == kMarkCharacter || beginning.size() % unit_bytes == 0;  // only a mark is worth a word about what breaks off
    const bool begins =
        whole && first &&
        (*first == kMarkCharacter || *first == '\t' || *first == '\n' || *first == '\r' || (*first >= ' ' && *first < 0x7F));
    if (begins && is_text(beginning, encoding)) return encoding;
  }
  return std::nullopt;
}

Result<std::string, InputError> utf8_from(std::string_view bytes, WideEncoding encoding) {
  std::string text;
  text.reserve(bytes.size() / encoding.unit_bytes + bytes.size() / 16);
  WideCharacters characters(bytes, encoding);
  while (!characters.at_end()) {
    const std::optional<std::uint32_t> character = characters.next();
    if (!character) {
      const std::size_t line = text.rfind('\n') + 1;  // npos + 1 is 0
      const std::string name = encoding.unit_bytes == 2 ? "UTF-16" : "UTF-32";
      return Unexpected(
          InputError{static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')) + 1,
                     "column " + std::to_string(column_of(std::string_view(text).substr(line), text.size() - line)) +
                         ": found an invalid " + name + " character; expected " + name +
                         ", the encoding that the file begins with (was the file truncated, or concatenated from several files?)"});
    }
    if (*character != kMarkCharacter || !text.empty()) append_utf8(text, *character);
  }
  return text;
}

void append_utf8(std::string& text, std::uint32_t character) {
  const auto byte = [&](std::uint32_t value) { text += static_cast<char>(static_cast<unsigned char>(value)); };
  const auto continuation = [&](unsigned shift) { byte(0x80u | (character >> shift & 0x3Fu)); };
  if (character < 0x80) return byte(character);
  if (character < 0x800) {
    byte(0xC0u | character >> 6u);
  } else if (character < 0x10000) {
    byte(0xE0u | character >> 12u);
    continuation(6);
  } else {
    byte(0xF0u | character >> 18u);
    continuation(12);
    continuation(6);
  }
  continuation(0);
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
  if (tidy.starts_with(kMark)) {
    tidy.remove_prefix(kMark.size());
    const std::string between = "\n" + std::string(kMark);  // of files that were put together
    for (std::size_t at = all.find(between); at != std::string_view::npos; at = all.find(between, at))
      std::fill(text + at + 1, text + at + between.size(), ' ');
  }
  const std::string_view beginning = tidy.substr(0, kTypicalBytes);
  if (beginning.find('\n') == std::string_view::npos && beginning.find('\r') != std::string_view::npos &&
      tidy.find('\n') == std::string_view::npos) {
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
