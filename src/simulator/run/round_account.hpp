#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "src/simulator/run/fault.hpp"

namespace clio::run {

/// What happened from the beginning of a round to that of the next.
struct RoundAccount {
  struct Lead {
    Node node = kNobody;
    Time at = 0;
  };
  struct Update {
    std::string value;  ///< as JSON; empty if its request has none
    bool is_acknowledged = false;
  };
  /// Packets that were sent before the round.
  struct Late {
    Node from = kNobody, to = kNobody;
    std::size_t packets = 0;
    Time since = 0;  ///< when the oldest of them began to wait
  };

  Time at = 0, until = 0;  ///< when the nodes of `side` could talk
  NodeSet side = {};
  std::vector<Lead> leaders = {};    ///< by their logs, in order. The first round also has the last one before it
  std::vector<Update> updates = {};  ///< those that ended, unless they are known to have failed
  std::vector<Late> late = {};
};

/// A line for each round: who could talk, who led, what was written, what came late, and who crashed.
[[nodiscard]] std::vector<std::string> rounds_in_words(std::span<const RoundAccount> rounds, std::span<const Fault> schedule,
                                                       const Roles& roles);

/// The places of the few rounds that are nearest to these moments, in order. Without moments they are the last ones.
[[nodiscard]] std::vector<std::uint64_t> rounds_near(std::span<const RoundAccount> rounds, std::span<const Time> moments);

}  // namespace clio::run
