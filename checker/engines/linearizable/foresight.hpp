#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/timeline.hpp"

namespace clio::linearizable {

/// What real time says beforehand, so that a search need not find out by trying: of queues about the order in which values must enter, of counters about how far they may have risen.
///
/// Value u must leave before value v when u's dequeue settles before v's is called, or when v is never dequeued and u is. First in, first out: then v must not enter
/// before u. This applies where no value is enqueued or dequeued twice and no dequeue is unknown; otherwise nothing is said.
/// A counter that is only ever added to never exceeds what a read that is still to come will find.
class Foresight {
 public:
  Foresight(const ObjectProblem& problem, const Timeline& times);

  [[nodiscard]] bool applies() const { return !leaves_from_.empty(); }
  /// Whether, if `item` takes effect now, somebody called from position `called` on would have entered too late.
  [[nodiscard]] bool too_early(std::uint32_t item, std::uint32_t called) const { return later_leaves_by_[called] < leaves_from_[item]; }
  /// Whether `other`, which has not taken effect, must enter before `item`.
  [[nodiscard]] bool must_wait_for(std::uint32_t item, std::uint32_t other) const { return leaves_by_[other] < leaves_from_[item]; }

  /// Of a counter that only rises: the item that reads least among those called from position `called` on; kNoRead if there is none, and for everything else.
  [[nodiscard]] std::uint32_t least_read(std::uint32_t called) const { return least_reads_.empty() ? kNoRead : least_reads_[called]; }
  [[nodiscard]] bool rises() const { return !least_reads_.empty(); }
  /// Of such a counter: one read that found less than was certainly added before it, or more than can have been, or two of which the later found less. Empty if there are none.
  [[nodiscard]] const std::vector<std::uint32_t>& contradicting() const { return contradicting_; }
  static constexpr std::uint32_t kNoRead = 0xffffffffu;

 private:
  void look_at_queue(const ObjectProblem& problem, const Timeline& times);
  void look_at_counter(const ObjectProblem& problem, const Timeline& times);

  std::vector<Time> leaves_from_;     // by item, of enqueues: the call of the value's dequeue, kNever if there is none; others: before all time
  std::vector<Time> leaves_by_;       // its settling; kNever if there is none, and for all others
  std::vector<Time> later_leaves_by_; // by position among the calls: the least of these from there on
  std::vector<std::uint32_t> least_reads_;  // by position among the calls
  std::vector<std::uint32_t> contradicting_;
};

}  // namespace clio::linearizable
