// Tested by tests/apps/cli/hostile_text_test.cpp.
#include "src/apps/cli/output/printable_output.hpp"

#include <algorithm>
#include <string_view>

#include "checker/support/characters.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// Returns how many bytes at the end of the text may be the beginning of a character.
std::size_t cut_character(std::string_view text) {
  std::size_t end_of_valid = text.size() - std::min<std::size_t>(3, text.size());
  for (std::size_t at = whole_characters(text, end_of_valid).size(); at < text.size(); ++at) {
    if (const CodePoint next = code_point_at(text, at); next.is_valid) end_of_valid = at + next.bytes;
  }
  return text.size() - end_of_valid;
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
