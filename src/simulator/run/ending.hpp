#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace clio::run {

/// How a program ended.
struct Ending {
  enum class Kind : std::uint8_t {
    exited,   ///< with the status `number`
    killed,   ///< by the signal `number`
    stopped,  ///< by Clio
    lost      ///< it could not be started, or somebody killed the process that watched it; see `why`
  };
  static constexpr std::string_view kKindNames[] = {"exited", "killed", "stopped", "lost"};

  Kind kind = Kind::exited;
  int number = 0;
  std::string why = {};

  [[nodiscard]] static Ending lost(std::string why) { return {.kind = Kind::lost, .why = std::move(why)}; }
  [[nodiscard]] bool has_status(int status) const { return kind == Kind::exited && number == status; }
  /// The signal that has ended it, or 0. A shell exits with 128 and the number of the signal that has ended its command.
  [[nodiscard]] int signal() const { return kind == Kind::killed ? number : kind == Kind::exited && number > 128 ? number - 128 : 0; }
  /// Continues "the program ...": "exited with status 1", "was killed by signal 9".
  [[nodiscard]] std::string text() const {
    if (kind == Kind::stopped || kind == Kind::lost) return kind == Kind::stopped ? "was stopped" : why;
    return (kind == Kind::exited ? "exited with status " : "was killed by signal ") + std::to_string(number);
  }
  friend bool operator==(const Ending&, const Ending&) = default;
};

}  // namespace clio::run
