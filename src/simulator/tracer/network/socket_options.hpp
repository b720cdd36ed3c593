#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "src/simulator/tracer/simulator.hpp"

namespace clio::tracer {

/// The options of setsockopt(2) that the simulator obeys, and those that change nothing which a program could see on loopback.
class SocketOptions {
 public:
  /// False if the option is not one of them. Throws Failure for a bad value.
  [[nodiscard]] bool set(int level, int name, std::string_view value);
  /// What was set, or the default.
  [[nodiscard]] std::optional<std::string> get(int level, int name) const;
  /// The value of an option of type int.
  [[nodiscard]] int number(int level, int name) const;
  /// Gives an option of type int a value, unless it has been set.
  void set_default(int level, int name, int value);
  /// SO_RCVTIMEO or SO_SNDTIMEO; kNever if there is none.
  [[nodiscard]] Nanos timeout(int name) const;

 private:
  std::map<std::pair<int, int>, std::string> values_;
};

}  // namespace clio::tracer
