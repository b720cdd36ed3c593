#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace clio {

/// Why a program has ended, as its own output says: a panic, a failed assertion, an uncaught exception or a signal.
struct CrashReason {
  std::string line;                ///< "panic: runtime error: index out of range [3] with length 0"
  std::string place = {};          ///< its innermost frame outside the language's runtime: "raft.go:212"; empty: unknown
  std::vector<std::string> lines;  ///< what it wrote about that, with the first frames

  /// The line, and the place unless the line has it.
  [[nodiscard]] std::string text() const;
  /// The same for two crashes that differ only in numbers, ids and quoted data, but not in their places in the source.
  [[nodiscard]] std::string code() const;
};

/// `code` with each place in a source file that `line` names, such as " (store.c:120)", unless it has that already.
[[nodiscard]] std::string with_places(std::string code, std::string_view line);

/// Looks for a reason in the lines of one life of a program. It keeps only a few of them.
class CrashFinder {
 public:
  /// Precondition: the line is not empty.
  void take(const std::string& line);
  [[nodiscard]] std::optional<CrashReason> reason() const;
  /// Whether the last line has begun a panic of Rust, whose message is the next line.
  [[nodiscard]] bool awaits_message() const { return awaits_message_; }

 private:
  enum class Form : std::uint8_t {
    fatal,     ///< programs write such a line only when they end
    stack,     ///< an exception as Java, JavaScript and .NET print it, or a signal as the simulator does
    traceback  ///< one of Python, which has its reason last
  };

  void begin(Form form, const std::string& line);
  void begin_rust_panic(const std::string& line);

  std::optional<CrashReason> found_;
  bool awaits_message_ = false;
  Form form_ = Form::fatal;
  std::size_t lines_since_ = 0, plain_lines_since_ = 0;  ///< the latter are not indented
  bool in_library_ = false;                              ///< whether the present frame of a traceback is none of the user's
  std::string previous_, before_previous_;
};

}  // namespace clio
