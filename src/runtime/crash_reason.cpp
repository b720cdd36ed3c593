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
  constexpr std::string_view kParts[] = {
      ": Assertion `",   "Assertion failed", "Assertion failure",       "TRAP: ",       "Invariant failure", "Fatal assertion",
      "PANIC: ",         "Check failed: ",   "ERROR: AddressSanitizer", " got signal ", "crashed by signal", "' is not true",
      "Guru Meditation", "(signal "};
  return std::any_of(std::begin(kBeginnings), std::end(kBeginnings), [&](std::string_view sign) { return line.starts_with(sign); }) ||
         std::any_of(std::begin(kParts), std::end(kParts),
                     [&](std::string_view sign) { return line.find(sign) != std::string_view::npos; });
}

constexpr std::string_view kPanickedAt = " panicked at ";

/// Newer versions of Rust put the thread's id between the two parts.
bool is_rust_panic(std::string_view line) { return line.find(kPanickedAt, line.find("thread '")) != std::string_view::npos; }

bool speaks_of_assertion(std::string_view line) {
  return line.find("ssert") != std::string_view::npos || line.find("ASSERT") != std::string_view::npos;
}

bool is_indented(std::string_view line) { return line.front() == ' ' || line.front() == '\t'; }
bool is_decimal_digit(char letter) { return letter >= '0' && letter <= '9'; }
bool is_in_word(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0; }

bool is_of_python_library(std::string_view line) {
  return line.starts_with("  File ") &&
         (line.find("/lib/python") != std::string_view::npos || line.find("\"<frozen ") != std::string_view::npos);
}

/// The first "name.ext:123" of the line, or Python's form of that, without folders. In the simulator's stacks also "libx.so+0x1f".
std::string place_in(std::string line) {
  constexpr std::string_view kUnnamed = "    at an unnamed function (";
  if (line.starts_with(kUnnamed) && line.find("+0x") != std::string::npos)
    return line.substr(kUnnamed.size(), line.size() - kUnnamed.size() - 1);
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

bool is_source_file(std::string_view name) {
  constexpr std::string_view kEndings[] = {".c",   ".cc",  ".cpp", ".cxx",  ".h",     ".hh", ".hpp", ".ic",  ".inl",
                                           ".ipp", ".tcc", ".go",  ".rs",   ".py",    ".rb", ".js",  ".mjs", ".cjs",
                                           ".ts",  ".kt",  ".clj", ".java", ".scala", ".cs", ".erl", ".ex",  ".exs",
                                           ".hs",  ".ml",  ".zig", ".lua",  ".php",   ".pl", ".sh",  ".nim", ".swift"};
  return std::ranges::any_of(kEndings, [&](std::string_view ending) { return name.size() > ending.size() && name.ends_with(ending); });
}

std::string leading_digits(std::string_view text) { return std::string(text.substr(0, text.find_first_not_of("0123456789"))); }

/// The number in "line 120", "Line: 120" or "\"line\":120"; empty if there is none.
std::string number_after_word_line(std::string_view text) {
  for (const std::string_view word : {"line", "Line", "lineno"}) {
    for (std::size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
      const std::size_t next = std::min(text.find_first_not_of(" :=,\"", at + word.size()), text.size());
      std::string number = leading_digits(text.substr(next));
      if (!number.empty() && (at == 0 || !is_in_word(text[at - 1]))) return number;
    }
  }
  return "";
}

/// Unlike place_in(), it is for running text, where "db.local:5432" is no place.
std::vector<std::string> source_places_in(std::string_view line) {
  const auto is_in_name = [](char letter) { return is_in_word(letter) || letter == '.' || letter == '_' || letter == '-'; };
  std::vector<std::string> places;
  std::string file_without_number;
  for (auto begin = line.begin(); begin != line.end();) {
    const auto end = std::find_if_not(begin + 1, line.end(), is_in_name);
    const std::string_view name(is_in_name(*begin) ? begin : begin + 1, end);
    const std::string_view rest(end, line.end());
    begin = end;
    if (!is_source_file(name)) continue;
    const std::string number = leading_digits(rest.substr(std::min({rest.find_first_not_of(":(, "), rest.size(), std::size_t{2}})));
    if (!number.empty()) places.push_back(std::string(name) + ":" + number);
    if (number.empty()) file_without_number = name;
  }
  const std::string number = number_after_word_line(line);
  if (!number.empty() && !file_without_number.empty()) places.push_back(file_without_number + ":" + number);
  if (!number.empty() && places.empty() && speaks_of_assertion(line)) places.push_back("line " + number);
  return places;
}

bool is_placed_assertion(std::string_view line) {
  return speaks_of_assertion(line) && !is_indented(line) && !source_places_in(line).empty();
}

}  // namespace

std::string with_places(std::string code, std::string_view line) {
  for (const std::string& place : source_places_in(line)) {
    const std::string more = " (" + place + ")";
    if (code.find(more) == std::string::npos) code += more;
  }
  return code;
}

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
  return with_places(place.empty() ? code : code + " (" + place + ")", line);
}

void CrashFinder::begin(Form form, const std::string& line) {
  found_ = {.line = line, .place = place_in(line), .lines = {line}};
  form_ = form;
  lines_since_ = plain_lines_since_ = 0;
}

/// Before Rust 1.73 the line ends with "'MESSAGE', PLACE". Since then it ends with "PLACE:", and the message follows.
void CrashFinder::begin_rust_panic(const std::string& line) {
  begin(Form::fatal, line);
  std::string place = line.substr(line.find(kPanickedAt) + kPanickedAt.size());
  awaits_message_ = !place.starts_with('\'');
  if (!awaits_message_) {
    const std::size_t end = std::min(place.rfind("', "), place.size());  // a message of several lines ends later
    found_->line = "panic: " + place.substr(1, end - 1);
    place.erase(0, end);
  }
  const std::vector<std::string> places = source_places_in(place);
  found_->place = places.empty() ? "" : places.back();
}

void CrashFinder::take(const std::string& line) {
  const bool in_report =
      found_ && (form_ == Form::fatal ? lines_since_ < kLinesOfOneReport : form_ == Form::traceback && plain_lines_since_ == 0);
  const std::string previous = std::exchange(previous_, line), before_that = std::exchange(before_previous_, previous);
  if (!in_report && line == "Traceback (most recent call last):") return begin(Form::traceback, line);
  if (std::exchange(awaits_message_, false)) found_->line = "panic: " + line;
  if (!in_report && is_rust_panic(line)) return begin_rust_panic(line);
  if (!in_report && is_fatal_line(line)) return begin(Form::fatal, line);
  const bool is_frame = is_indented(line) && line.compare(line.find_first_not_of(" \t"), 3, "at ") == 0;
  // An assertion says more than the stack of the abort() after it, which may be that of a shared helper.
  if (!in_report && is_frame && !previous.empty() && !is_indented(previous) && !is_placed_assertion(before_that)) {
    begin(Form::stack, previous);
    if (!before_that.empty()) found_->lines.insert(found_->lines.begin(), before_that);  // its last words before abort(), say
  }
  // A program may survive an assertion of its own making, like an exception.
  if (!in_report && is_placed_assertion(line)) return begin(Form::stack, line);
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
