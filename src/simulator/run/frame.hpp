#pragma once

#include <cstddef>
#include <string>

namespace clio::run {

/// A frame of a crash's stack.
struct Frame {
  std::string function = {};  ///< empty if it has no name
  std::string place = {};     ///< "store.c:12". Without debug information the program's file, and then "libx.so+0x1f" if it has no name

  /// The place without its line or offset.
  [[nodiscard]] std::string file() const { return place.substr(0, place.find(place.find(':') == std::string::npos ? "+0x" : ":")); }
  friend bool operator==(const Frame&, const Frame&) = default;
};

/// So many frames tell crashes apart. The first one or two may be those of a shared helper.
inline constexpr std::size_t kFramesOfIdentity = 3;

}  // namespace clio::run
