#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "src/run/ids.hpp"

namespace clio::run {

/// Tells from the traffic which node the others follow. A leader sends to everybody, and sends the data. The others only answer it.
class FollowedNode {
 public:
  explicit FollowedNode(std::size_t nodes) : sent_(nodes) {}

  /// kNobody until one node has stood out.
  [[nodiscard]] Node node() const { return node_; }

  /// Counts a packet that gets through, and says whether that has changed node().
  bool changes_with(Node from, std::size_t bytes) {
    constexpr std::size_t kBytesCountedMax = 200;  // a snapshot is one packet among many
    constexpr double kLead = 1.5;
    const double kept = 1 - 1 / (3 * static_cast<double>(sent_.size()));  // the last three packets of each node count most
    for (double& weight : sent_) weight *= kept;
    const double own = sent_[index(from)] += static_cast<double>(std::min(bytes, kBytesCountedMax));
    const auto rivals = std::count_if(sent_.begin(), sent_.end(), [&](double weight) { return kLead * weight > own; });
    if (from == node_ || rivals > 1) return false;
    node_ = from;
    return true;
  }

 private:
  std::vector<double> sent_;  ///< by node
  Node node_ = kNobody;
};

}  // namespace clio::run
