#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace clio::run {

/// Describes how a process terminated.
struct Ending {
  enum class Kind : std::uint8_t {
    exited,   ///< the process exited, and `number` is its exit status
    killed,   ///< a signal killed the process, and `number` is that signal
    stopped,  ///< by Clio
    lost      ///< it could not be started, or its supervising process was killed; see `why`
  };
  static constexpr std::string_view kKindNames[] = {"exited", "killed", "stopped", "lost"};

  Kind kind = Kind::exited;
  int number = 0;
  std::string why = {};

  [[nodiscard]] static Ending lost(std::string why) { return {.kind = Kind::lost, .why = std::move(why)}; }
  [[nodiscard]] bool has_status(int status) const { return kind == Kind::exited && number == status; }
  /// Returns the signal that killed the process, or 0. An exit status of 128 + N also counts as signal N, because that is how a shell
  /// reports that its command was killed.
  [[nodiscard]] int signal() const { return kind == Kind::killed ? number : kind == Kind::exited && number > 128 ? number - 128 : 0; }
  /// Returns a phrase that completes "the program ...", such as "exited with status 1" or "was killed by signal 9".
  [[nodiscard]] std::string text() const {
    if (kind == Kind::stopped || kind == Kind::lost) return kind == Kind::stopped ? "was stopped" : why;
    return (kind == Kind::exited ? "exited with status " : "was killed by signal ") + std::to_string(number);
  }
  friend bool operator==(const Ending&, const Ending&) = default;
};

}  // namespace clio::run
