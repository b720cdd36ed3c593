#pragma once

#include <cstdint>
#include <memory>
#include <vector>

namespace clio {

/// What the reader of a notation for people knows beyond the operations. No format holds it, and it never makes two headers differ.
struct Typed {
  enum class As : std::uint8_t { nothing, diagram, schedule };
  As as = As::nothing;
  /// Of a schedule: the place of each operation among the steps, by the operation's id in the file.
  std::shared_ptr<const std::vector<std::uint32_t>> steps = nullptr;

  friend bool operator==(const Typed& /*a*/, const Typed& /*b*/) { return true; }
};

}  // namespace clio
