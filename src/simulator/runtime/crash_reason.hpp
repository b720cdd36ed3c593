#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/frame.hpp"
#include "src/simulator/run/ids.hpp"
#include "src/simulator/runtime/logged_frames.hpp"

namespace clio {

/// Why a program has ended, as its own output says: a panic, a failed assertion, an uncaught exception or a signal.
struct CrashReason {
  std::string line;                             ///< "panic: runtime error: index out of range [3] with length 0"
  std::string place = {};                       ///< its innermost frame outside the language's runtime: "raft.go:212"; empty: unknown
  std::vector<std::string> lines;               ///< what it wrote about that, with the first frames
  std::vector<run::Frame> frames = {};          ///< as in run::Finding
  std::string heading = {}, detail = {};        ///< stand before and after `line`, if an exception's text or cause is on other lines
  run::Time at = 0;                             ///< of its first line
  bool is_uncaught = false;                     ///< the language's runtime has written it. A program may also log what it has caught
  bool only_names_signal = false;               ///< a handler may have written it, or a parent of its child
  bool is_failed_check = false;                 ///< it is an assertion, not an exception
  std::size_t number = 0;                       ///< among the reports of its CrashFinder
  std::vector<InstalledFrame> installed = {};   ///< the frames of Python packages, the innermost first; `frames` and `place` omit them
  std::vector<std::string> errors = {};         ///< all final error lines; see add_final_errors()
  std::vector<run::Frame> further_frames = {};  ///< the frames of their stacks

  [[nodiscard]] std::string whole_line() const { return heading + line + detail; }
  /// All final error lines, or else the line.
  [[nodiscard]] std::string fatal_line() const;
  /// The line, and the place unless the line has it.
  [[nodiscard]] std::string text() const;
  /// The fatal line with its function and place: "Segmentation fault in apply (store.c:12)".
  [[nodiscard]] std::string headline() const;
  /// The same for two crashes that differ only in numbers, ids and quoted data, but not in their frames or places in the source.
  [[nodiscard]] std::string code() const;
};

/// Whether a fatal line only names a deadly signal, because the program gave no reason.
[[nodiscard]] bool is_name_of_signal(const std::string& line);

/// `code` with each place in a source file that `line` names, such as " (store.c:120)", unless it has that already.
[[nodiscard]] std::string with_places(std::string code, std::string_view line);

/// A program that goes on for longer after a report has survived it.
inline constexpr run::Time kCrashWithin = 2 * run::kSecond;
/// After more lines, a program has survived an exception.
inline constexpr std::size_t kLinesAfterException = 4;
/// After this time, a program's lines are no longer part of its panic.
inline constexpr run::Time kSurvivedAfter = 500 * run::kMillisecond;
/// Lines within these times belong together: surely, and probably.
inline constexpr run::Time kWithoutPause = 10 * run::kMillisecond, kInOneGo = 100 * run::kMillisecond;

/// Looks for the latest report of a crash in the lines of one life of a program. It keeps only a few of them.
class CrashFinder {
 public:
  /// Precondition: the line is not empty.
  void take(const std::string& line, run::Time now);
  /// The program is dying of a signal, so the stack that follows belongs to the report under way.
  void expect_stack(run::Time now);
  [[nodiscard]] std::optional<CrashReason> reason() const;
  /// The latest report, whether or not the program has survived it.
  [[nodiscard]] const std::optional<CrashReason>& latest() const { return found_; }
  /// How many lines that are not indented it has had, from the one that says its reason on.
  [[nodiscard]] std::size_t lines_since() const { return plain_lines_since_; }
  /// Whether the last line has begun a panic of Rust, whose message is the next line.
  [[nodiscard]] bool awaits_message() const { return awaits_message_; }

 private:
  enum class Form : std::uint8_t {
    fatal,     ///< programs write such a line only when they end
    signal,    ///< a line that names a deadly signal; any other report says more
    stack,     ///< an exception as Java, JavaScript and .NET print it, or a signal as the simulator does
    traceback  ///< one of Python, which has its reason last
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
  std::size_t plain_lines_since_ = 0;  ///< that are not indented
  bool in_library_ = false;            ///< whether the present frame of a traceback is of the standard library
  std::string previous_, before_previous_;
  std::string heading_;  ///< Java's "Exception in thread", until its first frame
};

}  // namespace clio
