#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/timeline.hpp"

namespace clio::linearizable {

/// What real time says beforehand about a counter that only rises: it never exceeds what a read that is still to come will find. Of other objects it says nothing.
class Foresight {
 public:
  Foresight(const ObjectProblem& problem, const Timeline& times);

  /// Of a counter that only rises: the item that reads least among those called from position `called` on; kNoRead if there is none, and for everything else.
  [[nodiscard]] std::uint32_t least_read(std::uint32_t called) const { return least_reads_.empty() ? kNoRead : least_reads_[called]; }
  [[nodiscard]] bool rises() const { return !least_reads_.empty(); }
  /// Of such a counter: one read that found less than was certainly added before it, or more than can have been, or two of which the later found less. Empty if there are none.
  [[nodiscard]] const std::vector<std::uint32_t>& contradicting() const { return contradicting_; }
  static constexpr std::uint32_t kNoRead = 0xffffffffu;

 private:
  std::vector<std::uint32_t> least_reads_;  // by position among the calls
  std::vector<std::uint32_t> contradicting_;
};

}  // namespace clio::linearizable
