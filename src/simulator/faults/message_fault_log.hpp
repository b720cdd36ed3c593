#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "src/simulator/scenario/fault.hpp"

namespace clio::run {

/// Records which messages of a run were lost, duplicated or reordered, as message faults (Fault::is_message_fault()) that hit exactly
/// these messages. Each fault has the widest window that contains no other message of its link, up to a limit. So it usually hits the same
/// message in a run with fewer operations, where messages have other numbers and slightly different times.
class MessageFaultLog {
 public:
  using Link = std::pair<Node, Node>;  ///< sender and receiver; kNobody stands for the clients
  static constexpr std::size_t kFaultsMax = 1000;

  /// Call this for every message, in the order of time.
  void sent(Link link, Time now);
  /// Adds a fault for the last message of the link.
  void add(Fault::Kind kind, Link link, Time amount);
  /// Adds a fault that repeats the `nth` old datagram of the link at this time, or all of them if `nth` is 0.
  void add_old_datagram(Link link, Time now, std::uint32_t nth);

  /// Returns the faults sorted by time, or none if there are more than kFaultsMax.
  [[nodiscard]] std::vector<Fault> faults() const;

 private:
  struct Sending {
    Time begin = 0;                      ///< of the window around `at`
    Time at = -1;                        ///< when the link's last messages were sent
    std::uint32_t messages = 0;          ///< how many were sent then
    std::vector<std::size_t> hits = {};  ///< their faults, as indices into `faults_`
  };

  void move_on(Sending& sending, Time now);
  void add(Sending& sending, Fault fault, Link link);

  std::map<Link, Sending> last_sent_, last_repeated_;
  std::vector<Fault> faults_;
};

}  // namespace clio::run
