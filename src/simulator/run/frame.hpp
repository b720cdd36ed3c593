#pragma once

#include <cstddef>
#include <string>

namespace clio::run {

/// A stack frame of a crash.
struct Frame {
  std::string function = {};  ///< empty if the name is unknown
  /// The source location, such as "store.c:12". Without debug information, this is the binary's file name. If the function name is unknown
  /// too, an offset follows the file name: "libx.so+0x1f".
  std::string place = {};

  /// Returns `place` without its line number or offset.
  [[nodiscard]] std::string file() const { return place.substr(0, place.find(!place.contains(':') ? "+0x" : ":")); }
  friend bool operator==(const Frame&, const Frame&) = default;
};

/// The number of stack frames that identify a crash. One frame is not enough, because the top frames may belong to a shared helper.
inline constexpr std::size_t kFramesOfIdentity = 3;

}  // namespace clio::run
