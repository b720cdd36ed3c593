#pragma once

#include <cstddef>
#include <map>
#include <tuple>
#include <utility>

#include "src/simulator/faults/network.hpp"
#include "src/simulator/swarm/round_faults.hpp"

namespace clio::run {

/// Injects a fault into a node just after the node has received a response. For example, a node is paused after it learns that it holds a
/// lock, but before it uses the lock. The faults are added to the run's schedule, so a scenario file can replay them. Times count from the
/// start of that schedule.
class AnswerFaults {
 public:
  /// Borrows the first three arguments. Precondition: `scenario.faults.swarm` and `scenario.faults.focus` are set.
  AnswerFaults(const Scenario& scenario, const Membership& members, FaultRunner& runner, RoundFaults::Due due);

  /// Call this when a node has received a packet from another node.
  void taken(Time now, const Arrival& arrival);
  /// Call this when node `from` has sent data to a client that was configured to connect to node `home`.
  void sent_to_client(Time now, Node from, Node home);

 private:
  /// A class of packets, defined by the sender's role, the receiver's role and, for a response, the approximate size of the request.
  using Sort = std::tuple<std::size_t, std::size_t, std::size_t>;

  [[nodiscard]] bool is_chosen(Time now, const Sort& sort, double weight);
  void begin(Time now, Time length, Fault fault);

  const Scenario& scenario_;
  const Focus focus_;
  const Cluster cluster_;
  RoundFaults faults_;
  Random random_;
  std::map<Sort, std::size_t> packets_;
  std::map<std::pair<Node, Node>, std::size_t> last_sizes_;  ///< the size of the last packet on each link
  std::size_t all_packets_ = 0;
  double all_weights_ = 0;  ///< the total weight of the Sorts seen so far; a Sort triggers faults in proportion to its weight
  Time rests_until_;
};

}  // namespace clio::run
