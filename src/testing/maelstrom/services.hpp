#pragma once

#include <memory>
#include <string>
#include <vector>

#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"

namespace clio::maelstrom {

/// lin-kv, seq-kv, lww-kv and lin-tso. They answer on the network for as long as this lives.
class Services {
 public:
  /// It borrows all that it is given.
  [[nodiscard]] static std::unique_ptr<Services> start(const Runtime& runtime, const Test& test, Network& network, Mistakes& mistakes);
  virtual ~Services() = default;

  /// What a service did that is allowed and often surprises, such as the old values that seq-kv returned. A sentence each; they are shown
  /// if the run fails.
  [[nodiscard]] virtual std::vector<std::string> hints() const = 0;
};

}  // namespace clio::maelstrom
