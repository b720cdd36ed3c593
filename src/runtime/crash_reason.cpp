// Tested by tests/servers/crash_reason_test.cpp.
#include "src/runtime/crash_reason.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>
#include <utility>

namespace clio {
namespace {

constexpr std::size_t kCrashLinesMax = 10;
constexpr std::size_t kLinesOfOneReport = 1000;  // a further fatal line within these is a consequence of the first
constexpr std::size_t kLinesAfterException = 4;  // after more, the program has survived it

bool is_fatal_line(std::string_view line) {
  constexpr std::string_view kBeginnings[] = {"panic: ", "fatal error: ", "Fatal Python error: ", "terminate called ", "SIGSEGV: "};
  constexpr std::string_view kParts[] = {"' panicked at ", ": Assertion `",           "Assertion failed", "Assertion failure",
                                         "TRAP: ",         "Invariant failure",       "Fatal assertion",  "PANIC: ",
                                         "Check failed: ", "ERROR: AddressSanitizer", " got signal ",     "crashed by signal",
                                         "' is not true",  "Guru Meditation",         "(signal "};
  return std::any_of(std::begin(kBeginnings), std::end(kBeginnings), [&](std::string_view sign) { return line.starts_with(sign); }) ||
         std::any_of(std::begin(kParts), std::end(kParts),
                     [&](std::string_view sign) { return line.find(sign) != std::string_view::npos; });
}

bool is_indented(std::string_view line) { return line.front() == ' ' || line.front() == '\t'; }
bool is_decimal_digit(char letter) { return letter >= '0' && letter <= '9'; }
bool is_in_word(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0; }

bool is_of_python_library(std::string_view line) {
  return line.starts_with("  File ") &&
         (line.find("/lib/python") != std::string_view::npos || line.find("\"<frozen ") != std::string_view::npos);
}

/// The first "name.ext:123" of the line, or Python's form of that, without folders.
std::string place_in(std::string line) {
  constexpr std::string_view kPythonForm = "\", line ";
  if (const std::size_t python = line.find(kPythonForm); python != std::string::npos) line.replace(python, kPythonForm.size(), ":");
  if (line.find("/runtime/") != std::string::npos || line.find("node:internal") != std::string::npos || is_of_python_library(line))
    return "";
  for (std::size_t colon = line.find(':', 1); colon != std::string::npos; colon = line.find(':', colon + 1)) {
    const std::size_t begin = line.find_last_of(" \t/(\"[", colon) + 1, dot = line.rfind('.', colon);
    const std::size_t end = std::min(line.find_first_not_of("0123456789", colon + 1), line.size());
    if (end > colon + 1 && dot != std::string::npos && dot > begin && dot + 1 < colon && !is_decimal_digit(line[dot + 1]))
      return line.substr(begin, end - begin);
  }
  return "";
}

}  // namespace

std::string CrashReason::text() const { return line.find(place) == std::string::npos ? line + " (" + place + ")" : line; }

std::string CrashReason::code() const {
  std::string code;
  for (auto word = line.begin(); word != line.end();) {
    // With a place, the data that a message quotes is not needed to tell it from others.
    const auto quote = !place.empty() && (*word == '\'' || *word == '"') ? std::find(word + 1, line.end(), *word) : line.end();
    const auto end = quote != line.end() ? quote + 1 : is_in_word(*word) ? std::find_if_not(word, line.end(), is_in_word) : word + 1;
    code += quote != line.end() || std::any_of(word, end, is_decimal_digit) ? "#" : std::string(word, end);
    word = end;
  }
  return place.empty() ? code : code + " (" + place + ")";
}

void CrashFinder::begin(Form form, const std::string& line) {
  found_ = {.line = line, .place = place_in(line), .lines = {line}};
  form_ = form;
  lines_since_ = plain_lines_since_ = 0;
}

void CrashFinder::take(const std::string& line) {
  const bool in_report =
      found_ && (form_ == Form::fatal ? lines_since_ < kLinesOfOneReport : form_ == Form::traceback && plain_lines_since_ == 0);
  const std::string previous = std::exchange(previous_, line), before_that = std::exchange(before_previous_, previous);
  if (!in_report && line == "Traceback (most recent call last):") return begin(Form::traceback, line);
  if (!in_report && is_fatal_line(line)) return begin(Form::fatal, line);
  const bool is_frame = is_indented(line) && line.compare(line.find_first_not_of(" \t"), 3, "at ") == 0;
  if (!in_report && is_frame && !previous.empty() && !is_indented(previous)) {
    begin(Form::stack, previous);
    if (!before_that.empty()) found_->lines.insert(found_->lines.begin(), before_that);  // its last words before abort(), say
  }
  if (!found_) return;

  ++lines_since_;
  if (form_ == Form::traceback && plain_lines_since_ == 0) {
    found_->line = line;
    const bool begins_frame = line.starts_with("  File ");
    if (begins_frame || !is_indented(line)) in_library_ = is_of_python_library(line);
    if (!in_library_ && found_->lines.size() == kCrashLinesMax) found_->lines.erase(found_->lines.begin() + 1);
    if (!in_library_) found_->lines.push_back(line);
    if (begins_frame && !in_library_) found_->place = place_in(line);
  } else if (form_ != Form::traceback && found_->lines.size() < kCrashLinesMax) {
    found_->lines.push_back(line);
    if (found_->place.empty()) found_->place = place_in(line);
  }
  plain_lines_since_ += is_indented(line) ? 0 : 1;
}

std::optional<CrashReason> CrashFinder::reason() const {
  return form_ == Form::fatal || plain_lines_since_ <= kLinesAfterException ? found_ : std::nullopt;
}

}  // namespace clio
