#pragma once

#include <cstdint>
#include <memory>
#include <vector>

namespace clio {

/// Records which hand-written notation a history was parsed from. No file format stores this, and it is ignored when headers are compared.
struct Typed {
  enum class As : std::uint8_t { nothing, diagram, schedule };
  As as = As::nothing;
  /// For a textbook schedule of transactions: the position of each operation in the schedule, indexed by the operation's id in the file.
  std::shared_ptr<const std::vector<std::uint32_t>> steps = nullptr;

  friend bool operator==(const Typed& /*a*/, const Typed& /*b*/) { return true; }
};

}  // namespace clio
