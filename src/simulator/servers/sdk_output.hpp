#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace clio {

/// The environment variable that tells the Antithesis SDK where to write.
inline constexpr const char* kSdkOutputVariable = "ANTITHESIS_SDK_LOCAL_OUTPUT";

/// Reads the assertions that the Antithesis SDK writes for one process.
class SdkOutput {
 public:
  struct Said {
    std::string message;
    std::string more = {};    ///< the assertion's kind, code location and details, to be printed after the message
    std::string place = {};   ///< " (raft.go:7)", or empty
    bool broken = false;      ///< true if the assertion failed; an unmet "sometimes" assertion does not count as failed
    bool met = false;         ///< true if the condition of a "sometimes" assertion was true
    bool unreadable = false;  ///< true if the line could not be parsed; `message` then contains the line
  };

  explicit SdkOutput(std::filesystem::path file) : file_(std::move(file)) {}

  /// Returns the assertions that were written since the last call.
  [[nodiscard]] std::vector<Said> read();
  /// Parses the text after the last line break. Call this after the process has exited, and after read().
  [[nodiscard]] std::vector<Said> rest() const;
  [[nodiscard]] bool is_opened() const { return is_opened_; }
  [[nodiscard]] bool has_lines() const { return has_lines_; }
  /// Deletes the file. Call this before restarting the process, whose SDK then starts a new file.
  void remove();

 private:
  std::filesystem::path file_;
  std::uintmax_t read_ = 0;  ///< the number of bytes read, always up to the end of a line
  std::string last_line_, rest_;
  bool is_opened_ = false, has_lines_ = false;  ///< not reset when the process restarts
  std::filesystem::file_time_type changed_;
};

}  // namespace clio
