#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

/// Stores a socket's options. Some options are accepted but ignored, because they would have no visible effect on a loopback connection.
class SocketOptions {
 public:
  /// Returns false if the option is not supported. Throws Failure for a bad value.
  [[nodiscard]] bool set(int level, int name, std::string_view value);
  /// Returns the value that was set, or the default.
  [[nodiscard]] std::optional<std::string> get(int level, int name) const;
  /// The value of an option of type int.
  [[nodiscard]] int number(int level, int name) const;
  /// Sets an option of type int, unless it has already been set.
  void set_default(int level, int name, int value);
  /// Returns the value of SO_RCVTIMEO or SO_SNDTIMEO, or kNever if no timeout is set.
  [[nodiscard]] Nanos timeout(int name) const;

 private:
  std::map<std::pair<int, int>, std::string> values_;
};

}  // namespace clio::tracer
