#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace clio {

/// The variable that tells the Antithesis SDK where to write.
inline constexpr const char* kSdkOutputVariable = "ANTITHESIS_SDK_LOCAL_OUTPUT";

/// What the Antithesis SDK of one process writes about its assertions.
class SdkOutput {
 public:
  struct Said {
    std::string message;
    std::string more = {};   ///< its kind, place and details, to follow the message
    std::string place = {};  ///< " (raft.go:7)", or empty
    bool broken = false;     ///< else it says of something that must happen sometimes whether it is `met`
    bool met = false;
    bool unreadable = false;  ///< then `message` is the line
  };

  explicit SdkOutput(std::filesystem::path file) : file_(std::move(file)) {}

  /// The assertions that were written since the last call.
  [[nodiscard]] std::vector<Said> read();
  /// Once the process has ended, and after read(): what stands behind the last line break.
  [[nodiscard]] std::vector<Said> rest() const;
  [[nodiscard]] bool is_opened() const { return is_opened_; }
  [[nodiscard]] bool has_lines() const { return has_lines_; }
  /// Call it before the process starts again. The SDK then begins the file anew.
  void remove();

 private:
  std::filesystem::path file_;
  std::uintmax_t read_ = 0;  ///< bytes, up to the end of a line
  std::string last_line_, rest_;
  bool is_opened_ = false, has_lines_ = false;  ///< in any life of the process
  std::filesystem::file_time_type changed_;
};

}  // namespace clio
