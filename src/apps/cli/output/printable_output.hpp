#pragma once

#include <ostream>
#include <streambuf>
#include <string>

namespace clio {

/// Filters the program's output, so that text from a file can never control a terminal, even if a caller forgets to escape the text.
/// Characters that a terminal would interpret or hide (see printable() in src/support/text/words.hpp) are written as \u escapes, so JSON
/// output keeps its meaning. Newlines and tabs pass unchanged. Colour codes pass if `coloured` is true.
class PrintableBuffer final : public std::streambuf {
 public:
  /// `out` receives the filtered text. Both `out` and `coloured` must outlive this object.
  PrintableBuffer(std::ostream& out, const bool& coloured) : out_(out), coloured_(coloured) {}
  ~PrintableBuffer() override;
  PrintableBuffer(const PrintableBuffer&) = delete;
  PrintableBuffer& operator=(const PrintableBuffer&) = delete;

 protected:
  int_type overflow(int_type next) override;
  std::streamsize xsputn(const char* text, std::streamsize size) override;
  int sync() override;

 private:
  std::ostream& out_;
  const bool& coloured_;
  std::string begun_;  ///< the leading bytes of an incomplete UTF-8 character
};

}  // namespace clio
