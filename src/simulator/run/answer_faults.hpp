#pragma once

#include <cstddef>
#include <map>
#include <tuple>
#include <utility>

#include "src/simulator/run/network.hpp"
#include "src/simulator/run/round_faults.hpp"

namespace clio::run {

/// Stops a node just after an answer has reached it. Like rounds, it adds ordinary faults to the run, so a scenario can list them.
/// All times are those of the schedule.
class AnswerFaults {
 public:
  /// It borrows the first three. Precondition: the scenario's faults have a swarm and a focus.
  AnswerFaults(const Scenario& scenario, const Membership& members, FaultRunner& runner, RoundFaults::Due due);

  /// A node has got the packet from another.
  void taken(Time now, const Arrival& arrival);
  /// A node has sent something to a client, which sits beside `home`.
  void sent_to_client(Time now, Node from, Node home);

 private:
  /// The roles of both ends, and for an answer the size of its request.
  using Sort = std::tuple<std::size_t, std::size_t, std::size_t>;

  [[nodiscard]] bool is_chosen(Time now, const Sort& sort, double weight);
  void begin(Time now, Time length, Fault fault);

  const Scenario& scenario_;
  const Focus focus_;
  const Cluster cluster_;
  RoundFaults faults_;
  Random random_;
  std::map<Sort, std::size_t> packets_;
  std::map<std::pair<Node, Node>, std::size_t> last_sizes_;  ///< by link
  std::size_t all_packets_ = 0;
  double all_weights_ = 0;  ///< of the sorts
  Time rests_until_;
};

}  // namespace clio::run
