// Tested by tests/simulator/servers/crash_reason_test.cpp.
#include "src/simulator/runtime/crash_reason.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstring>
#include <string_view>
#include <utility>

#include "base/text/utf8.hpp"
#include "src/simulator/tracer/crash_stack.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/masked_line.hpp"

namespace clio {
namespace {

constexpr std::size_t kCrashLinesMax = 10, kLineBytesMax = 300, kInstalledFramesMax = 200;
constexpr std::string_view kBetweenErrors = " ... ";
constexpr std::string_view kUncaughtInThread = "Exception in thread ";

/// What the runtimes of Go, Python and C++ write when they give up.
bool is_panic(std::string_view line) {
  constexpr std::string_view kBeginnings[] = {"panic: ", "fatal error: ", "Fatal Python error: ", "terminate called ", "SIGSEGV: "};
  return std::ranges::any_of(kBeginnings, [&](std::string_view sign) { return line.starts_with(sign); });
}

bool is_failed_check(std::string_view line) {
  constexpr std::string_view kParts[] = {
      ": Assertion `", "Assertion failed", "Assertion failure",       "TRAP: ",        "Invariant failure", "Fatal assertion",
      "PANIC: ",       "Check failed: ",   "ERROR: AddressSanitizer", "' is not true", "Guru Meditation"};
  return std::ranges::any_of(kParts, [&](std::string_view sign) { return line.contains(sign); });
}

bool names_deadly_signal(std::string_view line) {
  for (const std::string_view sign : {" got signal ", "crashed by signal", "(signal "}) {
    const std::size_t at = line.find(sign);
    if (at == std::string_view::npos) continue;
    const std::string_view rest = line.substr(std::min(line.find_first_not_of(": ", at + sign.size()), line.size()));
    int number = 0;
    (void)std::from_chars(rest.data(), rest.data() + rest.size(), number);
    return tracer::is_signal_of_crash(number) || rest.starts_with("SIGSEGV") || rest.starts_with("SIGABRT");
  }
  return false;
}

constexpr std::string_view kPanickedAt = " panicked at ";

/// Newer versions of Rust put the thread's id between the two parts.
bool is_rust_panic(std::string_view line) { return line.find(kPanickedAt, line.find("thread '")) != std::string_view::npos; }

bool speaks_of_assertion(std::string_view line) { return line.contains("ssert") || line.contains("ASSERT"); }

bool is_indented(std::string_view line) { return line.front() == ' ' || line.front() == '\t'; }
bool is_in_word(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0; }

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

bool is_name_of_signal(const std::string& line) {
  for (int signal = 1; signal < NSIG; ++signal) {
    if (tracer::is_signal_of_crash(signal) && line == strsignal(signal)) return true;
  }
  return false;
}

std::string with_places(std::string code, std::string_view line) {
  for (const std::string& place : source_places_in(line)) {
    const std::string more = " (" + place + ")";
    if (!code.contains(more)) code += more;
  }
  return code;
}

std::string CrashReason::fatal_line() const { return errors.empty() ? line : joined(errors, kBetweenErrors); }

std::string CrashReason::text() const { return !line.contains(place) ? line + " (" + place + ")" : line; }

std::string CrashReason::headline() const {
  const auto in_short = [](const std::string& one) { return shortened(one, kLineBytesMax); };
  std::string words = errors.empty() ? in_short(line) : joined(errors, kBetweenErrors, in_short);
  // The only frame of an installed Python program outside its package is that of its launcher.
  const auto named = std::ranges::find_if(frames, [](const run::Frame& frame) { return frame.function != "<module>"; });
  const run::Frame where = named != frames.end() ? *named : frames.empty() ? run::Frame{.place = place} : frames.front();
  if (words.contains(where.place)) return words;
  return words + (where.function.empty() ? "" : " in " + where.function) + " (" + where.place + ")";
}

std::string CrashReason::code() const {
  // With a place, the data that a message quotes is not needed to tell it from others.
  const std::string words = fatal_line();
  std::string code = place.empty() && frames.empty() ? masked_line(words) : masked_quotes(masked_line(words));
  if (code.size() > kLineBytesMax) code = shortened(code, kLineBytesMax) + " [" + std::to_string(pattern_hash(code)) + "]";
  for (const run::Frame& frame : frames)
    code += (&frame != &frames.front() ? ", from"
             : frame.function.empty()  ? ""
                                       : " in") +
            (frame.function.empty() ? "" : " " + frame.function) + " (" + frame.place + ")";
  return with_places(code, words);
}

void CrashFinder::begin(Form form, const std::string& line) {
  const bool is_cause = found_ && found_->is_uncaught && line.starts_with("Caused by: ") && now_ - found_->at <= kWithoutPause;
  const bool is_of_thread = (form == Form::traceback ? before_previous_ : line).starts_with(kUncaughtInThread);
  earlier_ = std::move(found_);
  found_ = {.line = line,
            .place = place_in(line),
            .lines = {line},
            .at = now_,
            .is_uncaught = is_cause || is_of_thread || is_panic(line) || is_rust_panic(line),
            .only_names_signal = form == Form::signal,
            .is_failed_check = is_failed_check(line) || is_placed_assertion(line),
            .number = ++reports_};
  if (form == Form::stack && !heading_.empty() && heading_ != line) found_->heading = heading_ + " ... ", found_->is_uncaught = true;
  if (earlier_ && before_previous_.starts_with("The above exception was the direct cause")) found_->detail = ", after " + earlier_->line;
  heading_.clear();
  form_ = form;
  plain_lines_since_ = 0;
  expects_stack_ = has_whole_stack_ = false;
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
  if (!places.empty()) found_->frames = {{.place = places.back()}};
}

/// A poisoned lock, or a failed join, only passes on the panic of another thread.
void CrashFinder::take_rust_message(const std::string& line) {
  found_->line = "panic: " + line;
  const bool passes_on = line.contains("PoisonError") || line.ends_with("Any { .. }");
  if (!passes_on || !earlier_ || !earlier_->is_uncaught) return;
  found_ = earlier_;
  found_->at = now_;
  has_whole_stack_ = true;
}

void CrashFinder::expect_stack(run::Time now) { expects_stack_ = found_ && now - found_->at <= kCrashWithin; }

/// Whether the next line belongs to the report under way. What a language's runtime writes outranks a line that only sounds fatal.
bool CrashFinder::is_in_report(bool is_of_runtime) const {
  if (!found_ || form_ == Form::stack) return false;
  if (form_ == Form::traceback) return plain_lines_since_ == 0;
  if (is_of_runtime && !found_->is_uncaught) return false;
  return expects_stack_ || (form_ == Form::fatal && now_ - found_->at <= kWithoutPause);
}

void CrashFinder::add_frame(const std::string& line, const std::string& previous) {
  std::vector<run::Frame>& frames = found_->frames;
  // The stacks of other threads may follow, and they are not part of the crash.
  const bool names_thread = !is_indented(line) && (form_ != Form::fatal || !line.ends_with(')') || line.starts_with("created by "));
  const bool awaits_backtrace = frames.empty() || frames.front().function.empty();
  has_whole_stack_ = has_whole_stack_ || (names_thread && !awaits_backtrace) || now_ - found_->at > kCrashWithin;
  const bool is_frame = form_ == Form::traceback ? line.starts_with("  File ") : is_indented(line);
  const std::optional<run::Frame> frame = is_frame && !has_whole_stack_ ? frame_in(line, previous) : std::nullopt;
  if (!frame) return;
  if (frames.size() == 1 && awaits_backtrace && frames.front().place == frame->place) frames.clear();  // Rust names it twice
  frames.insert(form_ == Form::traceback ? frames.begin() : frames.end(), *frame);
  frames.resize(std::min(frames.size(), run::kFramesOfIdentity));
}

/// Python's faulthandler prints the innermost frame first, below a line that names the thread.
void CrashFinder::add_installed_frame(const std::string& line) {
  const bool is_traceback = form_ == Form::traceback;
  std::vector<InstalledFrame>& all = found_->installed;
  const std::optional<InstalledFrame> frame = plain_lines_since_ <= (is_traceback ? 0U : 1U) ? installed_frame_in(line) : std::nullopt;
  if (frame) all.insert(is_traceback ? all.begin() : all.end(), *frame);
  if (all.size() > kInstalledFramesMax) all.pop_back();
}

void CrashFinder::take(const std::string& line, run::Time now) {
  constexpr std::string_view kTextOfException = "  what():  ";
  if (now - std::exchange(now_, now) > kWithoutPause) heading_.clear();
  if (line.starts_with(kUncaughtInThread)) heading_ = line;
  const std::string previous = std::exchange(previous_, line), before_that = std::exchange(before_previous_, previous);
  const bool is_traceback = line == kTraceback;
  const bool in_report = is_in_report(is_traceback || is_panic(line) || is_rust_panic(line) || previous.starts_with(kUncaughtInThread));
  if (!in_report && is_traceback) return begin(Form::traceback, line);
  if (std::exchange(awaits_message_, false)) take_rust_message(line);
  if (!in_report && is_rust_panic(line)) return begin_rust_panic(line);
  if (!in_report && (is_panic(line) || is_failed_check(line))) return begin(Form::fatal, line);
  const bool has_better = found_ && form_ == Form::fatal && now - found_->at <= kCrashWithin;
  if (!in_report && !has_better && names_deadly_signal(line)) return begin(Form::signal, line);
  const bool is_frame = is_indented(line) && line.compare(line.find_first_not_of(" \t"), 3, "at ") == 0;
  // An assertion says more than the stack of the abort() after it, which may be that of a shared helper.
  if (!in_report && is_frame && !previous.empty() && !is_indented(previous) && !is_placed_assertion(before_that)) {
    begin(Form::stack, previous);
    if (!before_that.empty()) found_->lines.insert(found_->lines.begin(), before_that);  // its last words before abort(), say
  }
  // A program may survive an assertion of its own making, like an exception.
  if (!in_report && is_placed_assertion(line)) return begin(Form::stack, line);
  if (!found_) return;

  add_frame(line, previous);
  add_installed_frame(line);
  if (line.starts_with(kTextOfException) && previous == found_->line) found_->detail = ": " + line.substr(kTextOfException.size());
  if (form_ == Form::traceback && plain_lines_since_ == 0) {
    found_->line = line;
    found_->at = now;  // in real time, its lines may come slowly
    const bool begins_frame = line.starts_with("  File ");
    if (begins_frame || !is_indented(line)) in_library_ = is_of_python_library(line) && !installed_frame_in(line);
    if (!in_library_ && found_->lines.size() == kCrashLinesMax) found_->lines.erase(found_->lines.begin() + 1);
    if (!in_library_) found_->lines.push_back(line);
    if (begins_frame && !is_of_python_library(line)) found_->place = place_in(line);
  } else if (form_ != Form::traceback && found_->lines.size() < kCrashLinesMax) {
    found_->lines.push_back(line);
    if (found_->place.empty()) found_->place = place_in(line);
  }
  plain_lines_since_ += is_indented(line) ? 0 : 1;
}

std::optional<CrashReason> CrashFinder::reason() const {
  return form_ == Form::fatal || form_ == Form::signal || plain_lines_since_ <= kLinesAfterException ? found_ : std::nullopt;
}

}  // namespace clio
