#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace clio {

/// Why a program has ended, as its own output says: a panic, a failed assertion, an uncaught exception or a signal.
struct CrashReason {
  std::string line;                ///< "panic: runtime error: index out of range [3] with length 0"
  std::string place = {};          ///< its innermost frame outside the language's runtime: "raft.go:212"; empty: unknown
  std::vector<std::string> lines;  ///< what it wrote about that, with the first frames

  /// The line, and the place unless the line has it.
  [[nodiscard]] std::string text() const;
  /// The same for two crashes that differ only in numbers, ids and quoted data.
  [[nodiscard]] std::string code() const;
};

/// Looks for that in the lines of one life of a program. It keeps only a few of them.
class CrashFinder {
 public:
  /// Precondition: the line is not empty.
  void take(const std::string& line);
  [[nodiscard]] std::optional<CrashReason> reason() const;

 private:
  enum class Form : std::uint8_t {
    fatal,     ///< programs write such a line only when they end
    stack,     ///< an exception as Java, JavaScript and .NET print it, or a signal as the simulator does
    traceback  ///< one of Python, which has its reason last
  };

  void begin(Form form, const std::string& line);

  std::optional<CrashReason> found_;
  Form form_ = Form::fatal;
  std::size_t lines_since_ = 0, plain_lines_since_ = 0;  ///< the latter are not indented
  bool in_library_ = false;                              ///< whether the present frame of a traceback is none of the user's
  std::string previous_, before_previous_;
};

}  // namespace clio
