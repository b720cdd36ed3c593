#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "src/simulator/scenario/fault.hpp"

namespace clio::run {

/// Describes, for reports, what happened from the start of one round (rounds.hpp) to the start of the next.
struct RoundAccount {
  struct Lead {
    Node node = kNobody;
    Time at = 0;
  };
  struct Update {
    std::string value;  ///< as JSON; empty if the request has no value
    bool is_acknowledged = false;
  };
  /// The packets on one link that were sent before the round and delivered during it.
  struct Late {
    Node from = kNobody, to = kNobody;
    std::size_t packets = 0;
    Time since = 0;  ///< when the oldest of these packets was first delayed
  };

  Time at = 0, until = 0;  ///< the interval in which the nodes of `side` could communicate
  NodeSet side = {};
  std::vector<Lead> leaders = {};    ///< the new leaders that the logs announced, in order; the first round also lists the initial leader
  std::vector<Update> updates = {};  ///< the updates that ended in this round, except those that are known to have failed
  std::vector<Late> late = {};
};

/// Returns the times and sides of the rounds in which some nodes can communicate.
[[nodiscard]] std::vector<RoundAccount> rounds_of(std::span<const Fault> schedule);

/// Returns one line per round, which lists the connected nodes, the leaders, the written values, the late packets and the crashes.
[[nodiscard]] std::vector<std::string> rounds_in_words(std::span<const RoundAccount> rounds, std::span<const Fault> schedule,
                                                       const Roles& roles);

/// Selects a few rounds for a report, and returns their sorted indices. Selects the rounds nearest to the times in `moments`, or the last
/// rounds if `moments` is empty.
[[nodiscard]] std::vector<std::uint64_t> rounds_near(std::span<const RoundAccount> rounds, std::span<const Time> moments);

}  // namespace clio::run
