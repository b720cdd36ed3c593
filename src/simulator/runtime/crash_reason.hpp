#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/frame.hpp"
#include "src/simulator/runtime/logged_frames.hpp"
#include "src/simulator/scenario/ids.hpp"

namespace clio {

/// Why a program exited, according to its own output: a panic, a failed assertion, an uncaught exception or a signal.
struct CrashReason {
  std::string line;                     ///< the error message, such as "panic: runtime error: index out of range"
  std::string place = {};               ///< the innermost frame outside the language runtime ("raft.go:212"); empty if unknown
  std::vector<std::string> lines;       ///< the program's output about the crash, including the first frames
  std::vector<run::Frame> frames = {};  ///< the innermost stack frames, which distinguish this crash from others
  /// Text to show before and after `line`, such as Java's "Exception in thread" line and the cause of a chained exception.
  std::string heading = {}, detail = {};
  run::Time at = 0;          ///< when the program printed the first line about the crash
  bool is_uncaught = false;  ///< true if the error was certainly not caught, because the language runtime itself reported it
  /// True if the line only names a signal; it may come from a signal handler, or from a parent process that reports its child's death.
  bool only_names_signal = false;
  bool is_failed_check = false;  ///< true if the crash is a failed assertion rather than an exception
  std::size_t number = 0;        ///< 1 for the first crash report that a CrashFinder finds, 2 for the next, and so on
  /// The stack frames in installed Python packages, innermost first; `frames` and `place` omit these frames.
  std::vector<InstalledFrame> installed = {};
  std::vector<std::string> errors = {};         ///< all error lines at the end of the log; see add_final_errors()
  std::vector<run::Frame> further_frames = {};  ///< the stack frames that belong to `errors`

  [[nodiscard]] std::string whole_line() const { return heading + line + detail; }
  /// Returns `errors` joined into one line, or `line` if `errors` is empty.
  [[nodiscard]] std::string fatal_line() const;
  /// Returns `line`, followed by `place` unless the line already contains it.
  [[nodiscard]] std::string text() const;
  /// Returns the error message with the function and source location of the crash: "Segmentation fault in apply (store.c:12)".
  [[nodiscard]] std::string headline() const;
  /// Returns a key that is equal for two occurrences of the same crash. It consists of the error message, the stack frames and the source
  /// locations. Numbers, ids and quoted data in the message are masked.
  [[nodiscard]] std::string code() const;
};

/// True if `line`, a result of CrashReason::fatal_line(), is only the name of a signal. That happens when the program gave no reason.
[[nodiscard]] bool is_name_of_signal(const std::string& line);

/// Appends each source location found in `line` to `code`, as in " (store.c:120)", unless it is already there. `code` is a result of
/// CrashReason::code(); the locations distinguish crashes that have the same message.
[[nodiscard]] std::string with_places(std::string code, std::string_view line);

/// If a program keeps running for longer than this after a crash report, it is assumed to have survived the error.
inline constexpr run::Time kCrashWithin = 2 * run::kSecond;
/// If a program prints more than this many lines after an exception, it is assumed to have survived the exception.
inline constexpr std::size_t kLinesAfterException = 4;
/// Lines printed more than this long after a panic are not part of the panic's report.
inline constexpr run::Time kSurvivedAfter = 500 * run::kMillisecond;
/// Two log lines certainly belong together if they are written within kWithoutPause of each other, and probably belong together if they are
/// written within kInOneGo.
inline constexpr run::Time kWithoutPause = 10 * run::kMillisecond, kInOneGo = 100 * run::kMillisecond;

/// Finds the latest crash report in the output that a program prints between its start and its exit. Only a few lines are kept in memory.
class CrashFinder {
 public:
  /// Processes the next line of output. Precondition: the line is not empty.
  void take(const std::string& line, run::Time now);
  /// Call this when a signal is killing the program. The stack trace that follows is then added to the current report.
  void expect_stack(run::Time now);
  /// Returns the latest crash report, or nullopt if there is none. Also returns nullopt if the program seems to have survived an exception,
  /// because it then printed more than kLinesAfterException unindented lines.
  [[nodiscard]] std::optional<CrashReason> reason() const;
  /// The latest report, whether or not the program has survived it.
  [[nodiscard]] const std::optional<CrashReason>& latest() const { return found_; }
  /// Returns how many unindented lines the program has printed since the error message of the latest crash report.
  [[nodiscard]] std::size_t lines_since() const { return plain_lines_since_; }
  /// True if the last line started a Rust panic whose message is on the next line.
  [[nodiscard]] bool awaits_message() const { return awaits_message_; }

 private:
  enum class Form : std::uint8_t {
    fatal,     ///< a line that programs write only when they are about to exit
    signal,    ///< a line that names a fatal signal; reports of other forms are preferred because they say more
    stack,     ///< an exception as printed by Java, JavaScript and .NET, or the simulator's own crash report
    traceback  ///< a Python traceback, which states the reason last
  };

  void begin(Form form, const std::string& line);
  void begin_rust_panic(const std::string& line);
  void take_rust_message(const std::string& line);
  [[nodiscard]] bool is_in_report(bool is_of_runtime) const;
  void add_frame(const std::string& line, const std::string& previous);
  void add_installed_frame(const std::string& line);

  std::optional<CrashReason> found_, earlier_;
  run::Time now_ = 0;
  std::size_t reports_ = 0;
  bool awaits_message_ = false, expects_stack_ = false, has_whole_stack_ = false;
  Form form_ = Form::fatal;
  std::size_t plain_lines_since_ = 0;  ///< the number of unindented lines since the latest error message
  bool in_library_ = false;            ///< whether the current frame of a traceback is in the standard library
  std::string previous_, before_previous_;
  std::string heading_;  ///< Java's "Exception in thread" line, kept until the first frame arrives
};

}  // namespace clio
