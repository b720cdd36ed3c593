#pragma once

#include <ostream>
#include <streambuf>
#include <string>

namespace clio {

/// The door that all words of the program go through: what a terminal would obey or hide (printable() of src/support/text/words.hpp) passes
/// as \u escapes, so that no text of a file can command a terminal, whoever forgot to think of it. In JSON these escapes mean the same
/// characters. Newlines and tabs pass; colours do where `coloured` says so.
class PrintableBuffer final : public std::streambuf {
 public:
  /// Borrows both.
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
  std::string begun_;  ///< the first bytes of a character whose others have not come yet
};

}  // namespace clio
