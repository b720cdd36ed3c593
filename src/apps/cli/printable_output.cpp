// Tested by tests/apps/cli/hostile_text_test.cpp.
#include "src/apps/cli/printable_output.hpp"

#include <algorithm>
#include <string_view>

#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// How many bytes at the end of `text` are the beginning of a character in UTF-8.
std::size_t cut_character(std::string_view text) {
  for (std::size_t back = 1; back <= std::min<std::size_t>(3, text.size()); ++back) {
    const auto byte = static_cast<unsigned char>(text[text.size() - back]);
    if ((byte & 0xC0u) == 0x80u) continue;
    const std::size_t bytes = byte >= 0xF0 ? 4 : byte >= 0xE0 ? 3 : byte >= 0xC0 ? 2 : 1;
    return bytes > back ? back : 0;
  }
  return 0;
}

}  // namespace

PrintableBuffer::~PrintableBuffer() { out_ << printable_text(begun_); }

PrintableBuffer::int_type PrintableBuffer::overflow(int_type next) {
  if (traits_type::eq_int_type(next, traits_type::eof())) return traits_type::not_eof(next);
  const char c = traits_type::to_char_type(next);
  return xsputn(&c, 1) == 1 ? next : traits_type::eof();
}

std::streamsize PrintableBuffer::xsputn(const char* text, std::streamsize size) {
  begun_.append(text, static_cast<std::size_t>(size));
  const std::size_t whole = begun_.size() - cut_character(begun_);
  out_ << printable_text(std::string_view(begun_).substr(0, whole), coloured_);
  begun_.erase(0, whole);
  return out_ ? size : 0;
}

int PrintableBuffer::sync() { return out_.flush() ? 0 : -1; }

}  // namespace clio
