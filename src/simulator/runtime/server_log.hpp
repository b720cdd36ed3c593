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

/// The output of a process over all its restarts, line by line.
class ServerLog {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{16} << 20;  ///< then only Clio's marks and the last lines of each life are kept
  static constexpr std::size_t kLineBytesMax = 4096;               ///< a longer line is split
  static constexpr std::size_t kLastLines = 10;

  /// Without a `file` only the last lines are kept. `logged` gets each line of the output that is written there, as valid UTF-8 without
  /// colours.
  explicit ServerLog(const std::filesystem::path& file = {}, std::function<void(const std::string& line)> logged = {});

  /// Gets each line, also once the log is full. `written` is for searching: it has its passwords, and a piece of a long line begins with
  /// the end of the one before. `shown` is as `logged` gets it. A line `is_whole` unless it is split, or the process has not finished it.
  using Watcher = std::function<void(const std::string& written, const std::string& shown, bool is_whole)>;
  void watch(Watcher watcher) { watcher_ = std::move(watcher); }

  /// `now` is the runtime's time.
  void take(std::string_view bytes, run::Time now = 0);
  void take(const tracer::DeadlySignal& signal, run::Time now);
  /// Writes a line of Clio's own, after whatever the process has left unfinished.
  void mark(const std::string& text);
  /// Writes what is still held back: an unfinished line, and the last lines of a full log.
  void end();
  /// Forgets the last lines: the process starts again.
  void begin_life();
  /// The last lines of this life that are not empty, each after a line break and two spaces.
  [[nodiscard]] std::string last_lines(const std::string& indent = "  ") const;
  [[nodiscard]] std::string last_line() const { return last_.empty() ? "" : last_.back(); }
  /// The last line of this life that looks like an error, or nothing.
  [[nodiscard]] const std::string& last_error() const { return last_error_; }
  /// Of this life.
  [[nodiscard]] LastWords& last_words() { return last_words_; }
  /// As last_lines(), but those of the reason if it has any.
  [[nodiscard]] std::string lines_of(const std::optional<CrashReason>& reason, const std::string& indent = "  ") const;
  /// The same for the latest report of a crash.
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
  std::size_t left_out_ = 0;  ///< lines since the last mark
};

}  // namespace clio
