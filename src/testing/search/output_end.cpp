// The last lines of a command's output.
//
// Output may be of any size, so only the end of the file is read. A line whose beginning is not among what was read is left out, unless it
// is all there is.
//
// Tested by tests/testing/search/output_end_test.cpp.

#include "src/testing/search/output_end.hpp"

#include <algorithm>
#include <deque>
#include <fstream>
#include <string_view>

#include "base/text/terminal_escapes.hpp"
#include "src/support/text/words.hpp"

namespace clio::run {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

std::string tail_of(const std::filesystem::path& file) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error)) return {};
  std::ifstream in(file, std::ios::binary | std::ios::ate);
  const auto size = static_cast<std::size_t>(std::max<std::streamoff>(in.tellg(), 0));
  std::string text(std::min(size, kOutputBytesMax), '\0');
  in.seekg(static_cast<std::streamoff>(size - text.size()));
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(std::max<std::streamsize>(in.gcount(), 0)));
  if (const std::size_t first = text.find('\n'); text.size() < size && first < text.find_last_not_of(kBlanks)) text.erase(0, first + 1);
  return text;
}

/// What a terminal shows of the line in the end.
std::string_view shown_last(std::string_view line) {
  line = line.substr(0, line.find_last_not_of(kBlanks) + 1);
  return line.substr(line.rfind('\r') + 1);
}

}  // namespace

std::string output_end(const std::filesystem::path& file) {
  const std::string text = without_escapes(tail_of(file));
  std::deque<std::string> lines;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    lines.push_back(printable_text(shown_last(std::string_view(text).substr(begin, end - begin))));
    begin = end + 1;
  }
  while (!lines.empty() && lines.back().empty()) lines.pop_back();
  while (lines.size() > kOutputLinesMax) lines.pop_front();
  while (!lines.empty() && lines.front().empty()) lines.pop_front();
  std::string end;
  for (const std::string& line : lines) end += line + "\n";
  return end;
}

}  // namespace clio::run
