// Many programs log the cause of their end, and then a line that all causes share, such as "Aborting". So every final error line is part
// of an exit's identity. In doubt a line counts: two identities for one bug cost a second entry of `known`, but one for two hides a bug.
//
// Tested by tests/simulator/servers/crash_reason_test.cpp.
#include "src/simulator/runtime/final_errors.hpp"

#include <algorithm>
#include <cctype>
#include <initializer_list>
#include <map>
#include <ranges>
#include <set>

#include "base/text/plain_text.hpp"
#include "src/support/text/masked_line.hpp"

namespace clio {
namespace {

constexpr std::string_view kEndOfGroup = "    +------------------------------------";
constexpr std::size_t kDetailsMax = 3;

bool has_any_word(std::string line, std::initializer_list<std::string_view> words) {
  for (char& letter : line) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return std::ranges::any_of(words, [&](std::string_view word) { return line.contains(word); });
}

bool announces_end(const std::string& line) {
  return has_any_word(line, {"abort", "exit", "shutting", "shutdown", "terminating", "stopping", "stopped", "giving up"});
}

/// Some loggers begin each line with one space.
bool is_part_of_stack(std::string_view line) { return line.starts_with("  ") || line.starts_with('\t'); }

/// glog and klog give the level as one letter before the date: "E1114 22:13:20.123 store.cc:41] ...".
bool is_error_line(const std::string& line) {
  const bool has_level = line.starts_with('E') || line.starts_with('F');
  return sounds_fatal(line) || (has_level && line.size() > 5 && line.find_first_not_of("0123456789", 1) >= 5);
}

/// A panic, a stack or a bad address says where the program failed, so only the errors right before it count.
run::Time begin_of_errors(const CrashReason& reason) {
  const bool names_place = reason.is_uncaught || !reason.place.empty() || !reason.installed.empty() || is_name_of_signal(reason.line);
  return reason.at - (names_place && !announces_end(reason.line) ? kInOneGo : kCrashWithin);
}

/// The line replaces those that it contains, whatever their numbers are.
void add_line(std::vector<std::string>& lines, const std::string& line) {
  const std::string masked = masked_line(line);
  const auto is_part = [&](const std::string& one) { return masked.contains(masked_line(one)); };
  const auto place = std::ranges::find_if(lines, is_part) - lines.begin();
  std::erase_if(lines, is_part);
  lines.insert(lines.begin() + place, line);
}

/// An error without a stack is printed in brackets: "[Error: ENOENT: no such file or directory] {".
bool begins_with_error(std::string_view text) {
  const std::string_view name = text.substr(0, text.find_first_of(": ]"));
  return name.ends_with("Error") || name.ends_with("Exception");
}

/// Returns the error in a property such as "[cause]: VALUE" or "inner: TypeError: ...", or in an element of an array. Otherwise empty.
std::string_view nested_error_in(std::string_view text) {
  if (text.ends_with(" {") || text.ends_with(',')) text = trimmed(text.substr(0, text.size() - 1));
  const std::string_view name = text.substr(0, text.find(' ')), value = trimmed(text.substr(name.size()));
  if (name == "[cause]:" || name == "cause:" || (name.ends_with(':') && begins_with_error(value))) return value;
  return begins_with_error(text) ? text : std::string_view();
}

/// Collects the errors that Node.js prints among the properties of another error. These are indented, and follow a frame that ends in "{".
struct NestedErrors {
  enum class State : std::uint8_t { outside, in_properties, before_value, before_frame };
  State state = State::outside;
  std::vector<std::string> lines = {};
  std::vector<run::Frame> frames = {};  ///< the innermost frame of each error

  void take(const std::string& line) {
    const std::string_view text = trimmed(line);
    const bool is_frame = text.starts_with("at ");
    if (!is_part_of_stack(line)) state = State::outside;
    if (state == State::outside) {
      if (text.ends_with(is_frame ? " {" : "] {")) state = State::in_properties;
    } else if (text == "[cause]: {") {  // a plain object on several lines, which its first property identifies
      state = State::before_value;
    } else if (const std::string_view error = state == State::before_value ? text : nested_error_in(text); !error.empty()) {
      add_line(lines, "caused by: " + std::string(error));
      state = State::before_frame;
    } else if (const std::optional<run::Frame> frame = frame_in(line, ""); state == State::before_frame && is_frame && frame) {
      frames.push_back(*frame);
      state = State::in_properties;
    }
  }
};

/// What one of the final lines of a log contributes to the errors.
enum class LineKind : std::uint8_t {
  detail,           ///< An indented line that continues an error which ended with a colon. It counts.
  rest_of_message,  ///< A further line of an exception's message. It counts.
  stated_reason,    ///< The line that was taken as the reason for the exit, for lack of a crash report. It counts.
  diagnostics,      ///< Part of a stack trace or a dump, or the text between two exceptions. It never counts.
  ordinary,         ///< Any other line. It counts if it is a new error.
};

/// Python prints this text between an exception and its cause.
bool links_exceptions(const std::string& line) { return has_any_word(line, {"the above exception"}); }

bool introduces_details(const std::string& line) { return line.ends_with(':') && !has_any_word(line, {"trace", "stack"}); }

/// Reads the final lines of a log, and collects its error lines and its reports of crashes.
struct ErrorCollector {
  const CrashReason& reason;
  std::set<std::string> survived = {};  ///< masked lines from before the final ones
  CrashFinder finder = {};
  NestedErrors nested = {};
  std::map<std::size_t, CrashReason> reports = {};  ///< by their numbers
  std::vector<std::string> errors = {};
  std::string before_end = {};   ///< the last line that may be the cause, although it is no new error
  std::size_t details_left = 0;  ///< how many indented lines may still continue a line that has ended with a colon

  [[nodiscard]] bool is_new(const std::string& line, run::Time at) const {
    return at >= reason.at - kWithoutPause || !survived.contains(masked_line(line));
  }

  /// What follows a panic or a failed assertion is a dump, which differs from run to run.
  [[nodiscard]] bool is_in_dump(run::Time at) const {
    const std::optional<CrashReason>& report = finder.latest();
    return report && at - report->at < kSurvivedAfter && (report->is_uncaught || (report->is_failed_check && !report->place.empty()));
  }

  [[nodiscard]] bool is_detail(const std::string& line) const {
    if (finder.latest() || errors.empty() || details_left == 0) return false;
    return is_part_of_stack(line) && line.find_first_not_of(" \t") != std::string::npos;
  }

  /// The message of an exception may have several lines, which come in one write.
  [[nodiscard]] bool is_rest_of_message(const std::string& line, run::Time at) const {
    const std::optional<CrashReason>& report = finder.latest();
    if (!report || at != report->at || line == report->line) return false;
    return !is_diagnostics(line, at);
  }

  [[nodiscard]] bool is_stated_reason(const std::string& line) const {
    if (finder.latest() && is_part_of_stack(line)) return false;
    return reason.lines.empty() && reason.line.contains(line);
  }

  [[nodiscard]] bool is_diagnostics(const std::string& line, run::Time at) const {
    return is_part_of_stack(line) || is_in_dump(at) || links_exceptions(line);
  }

  [[nodiscard]] LineKind kind_of(const std::string& line, run::Time at) const {
    if (is_detail(line)) return LineKind::detail;
    if (is_rest_of_message(line, at)) return LineKind::rest_of_message;
    if (is_stated_reason(line)) return LineKind::stated_reason;
    if (is_diagnostics(line, at)) return LineKind::diagnostics;
    return LineKind::ordinary;
  }

  void note_latest_report() {
    const std::optional<CrashReason>& report = finder.latest();
    if (!report) return;
    reports.erase(reports.upper_bound(report->number), reports.end());  // a later one only passed it on
    if (!report->only_names_signal) reports.insert_or_assign(report->number, *report);
  }

  void note_possible_cause(const std::string& line, run::Time at) {
    if (announces_end(line)) return;
    if (is_error_line(line) || at >= reason.at - kInOneGo) before_end = line;
  }

  void count_details(const std::string& line, LineKind kind) {
    if (kind == LineKind::detail) {
      --details_left;
    } else {
      details_left = introduces_details(line) ? kDetailsMax : 0;
    }
  }

  void take(const std::string& line, run::Time at) {
    finder.take(line, at);
    nested.take(line);
    note_latest_report();
    const LineKind kind = kind_of(line, at);
    count_details(line, kind);
    switch (kind) {
      case LineKind::detail:
      case LineKind::rest_of_message: add_line(errors, line.substr(line.find_first_not_of(" \t"))); break;
      case LineKind::stated_reason:
        add_line(errors, line);
        note_possible_cause(line, at);
        break;
      case LineKind::ordinary:
        if (is_error_line(line) && is_new(line, at)) add_line(errors, line);
        note_possible_cause(line, at);
        break;
      case LineKind::diagnostics: break;
    }
  }
};

}  // namespace

bool sounds_fatal(const std::string& line) {
  return has_any_word(line, {"error", "fatal", "fail", "panic", "corrupt", "exception", "cannot", "can't", "unable", "abort", "could not",
                             "crit", "invalid"});
}

bool ends_with_exception_group(const TimedLines& log, run::Time since) {
  const auto last = log.end() - static_cast<std::ptrdiff_t>(std::min(log.size(), kLinesAfterException));
  return std::any_of(last, log.end(), [&](const auto& line) { return line.first >= since && line.second.ends_with(kEndOfGroup); });
}

/// Each package gets its own share of frames, because a server may be installed beside the library that raises its exception.
void add_frames(std::vector<run::Frame>& frames, const CrashReason& report) {
  frames.insert(frames.end(), report.frames.begin(), report.frames.end());
  std::map<std::string, std::size_t> counts;
  for (const auto& [package, frame] : report.installed) {
    if (++counts[package] <= run::kFramesOfIdentity) frames.push_back(frame);
  }
}

void add_final_errors(CrashReason& reason, const TimedLines& log, run::Time survived_until) {
  const run::Time begin = std::max(survived_until, begin_of_errors(reason));
  auto first = std::ranges::find_if(log, [&](const auto& line) { return line.first >= begin; });
  while (first != log.begin() && first != log.end() && is_part_of_stack(first->second)) --first;
  ErrorCollector found{reason};
  for (auto line = log.begin(); first != log.end() && line != first; ++line) found.survived.insert(masked_line(line->second));
  for (const auto& [at, line] : std::ranges::subrange(first, log.end())) {
    const std::string text = without_group_margin(line);
    if (!text.empty() && !is_name_of_signal(text)) found.take(text, at);
  }
  std::erase_if(found.reports, [&](const auto& numbered) {
    const CrashReason& report = numbered.second;
    return (reason.is_uncaught && report.is_uncaught) || !found.is_new(report.line, report.at);  // of several panics, `reason` is the cause
  });
  add_frames(reason.further_frames, reason);
  for (const auto& [number, report] : found.reports) add_line(found.errors, report.whole_line());
  for (auto report = found.reports.rbegin(); report != found.reports.rend(); ++report) add_frames(reason.further_frames, report->second);
  if (!reason.lines.empty() || is_name_of_signal(reason.line)) {
    add_line(found.errors, reason.whole_line());
  } else if (!found.errors.empty() && std::ranges::all_of(found.errors, announces_end) && !found.before_end.empty()) {
    found.errors.insert(found.errors.begin(), found.before_end);
  }
  reason.errors = std::move(found.errors);
  if (reason.errors.empty()) return;
  reason.errors.insert(reason.errors.end(), found.nested.lines.begin(), found.nested.lines.end());
  reason.further_frames.insert(reason.further_frames.end(), found.nested.frames.begin(), found.nested.frames.end());
}

}  // namespace clio
