#pragma once

#include <memory>
#include <string>
#include <vector>

#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"

namespace clio::maelstrom {

/// Maelstrom's services: lin-kv, seq-kv, lww-kv and lin-tso. They handle requests from the network for as long as this object exists.
class Services {
 public:
  /// Starts the services. The arguments must outlive the returned object.
  [[nodiscard]] static std::unique_ptr<Services> start(const Runtime& runtime, const Test& test, Network& network, Mistakes& mistakes);
  virtual ~Services() = default;

  /// Returns hints to show if the run fails. They describe behaviour that is allowed but often surprising, such as seq-kv's stale reads.
  [[nodiscard]] virtual std::vector<std::string> hints() const = 0;
};

}  // namespace clio::maelstrom
