#pragma once

#include <cstddef>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "src/simulator/runtime/last_words.hpp"

namespace clio {

/// The log of a server process: its output, line by line, across all its restarts.
class ServerLog {
 public:
  /// The size limit of a log. A full log still receives the lines from mark(), and the last lines before each exit.
  static constexpr std::size_t kBytesMax = std::size_t{16} << 20;
  static constexpr std::size_t kLineBytesMax = 4096;  ///< a longer line is split
  static constexpr std::size_t kLastLines = 10;

  /// Writes the log to `file`. If that path is empty, only the last lines are kept, in memory. `logged` receives each line of output that
  /// is written to the log, as valid UTF-8 without colour codes.
  explicit ServerLog(const std::filesystem::path& file = {}, std::function<void(const std::string& line)> logged = {});

  /// A callback that receives each line, even when the log is full. Display `shown`, and search `written`, which still contains passwords.
  /// `is_whole` is false for an unfinished line, and for each piece of a split line. In `written`, the pieces overlap so that a search
  /// finds text that spans a split.
  using Watcher = std::function<void(const std::string& written, const std::string& shown, bool is_whole)>;
  void watch(Watcher watcher) { watcher_ = std::move(watcher); }

  /// Adds output of the process. `now` is the time on the runtime's clock.
  void take(std::string_view bytes, run::Time now = 0);
  void take(const tracer::DeadlySignal& signal, run::Time now);
  /// Writes a line from Clio itself, after any line that the process has left unfinished.
  void mark(const std::string& text);
  /// Writes the text that is still buffered: an unfinished line, and, if the log has reached kBytesMax, the last lines of output.
  void end();
  /// Call this when the process restarts. Resets last_lines(), last_error() and last_words().
  void begin_life();
  /// Returns the last non-empty lines since the process started, each preceded by a line break and `indent`.
  [[nodiscard]] std::string last_lines(const std::string& indent = "  ") const;
  [[nodiscard]] std::string last_line() const { return last_.empty() ? "" : last_.back(); }
  /// Returns the last line since the process started that looks like an error, or "".
  [[nodiscard]] const std::string& last_error() const { return last_error_; }
  /// Returns the output since the process last started, in a form that can explain why the process exited.
  [[nodiscard]] LastWords& last_words() { return last_words_; }
  /// Returns the lines of the crash report `reason`, formatted as in last_lines(). Falls back to last_lines() if there are none.
  [[nodiscard]] std::string lines_of(const std::optional<CrashReason>& reason, const std::string& indent = "  ") const;
  /// Returns the lines of the latest crash report, or last_lines() if there is none.
  [[nodiscard]] std::string lines_of_end() const { return lines_of(last_words_.report()); }

 private:
  void end_line(bool is_finished);

  std::ofstream file_;
  std::function<void(const std::string& line)> logged_;
  Watcher watcher_;
  std::string line_, piece_before_, last_error_;
  std::deque<std::string> last_;
  LastWords last_words_;
  run::Time now_ = 0;
  std::size_t written_ = 0;
  std::size_t left_out_ = 0;  ///< the number of lines omitted since the last mark() because the log was full
};

}  // namespace clio
