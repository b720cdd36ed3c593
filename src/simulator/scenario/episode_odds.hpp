#pragma once

#include <cstdint>

#include "src/simulator/scenario/ids.hpp"

namespace clio::run {

/// The parameters of a run that consists of episodes (episodes.hpp).
struct EpisodeOdds {
  /// How a link is held. The tracer can queue packets until the hold ends. Other networks can only delay each message.
  enum class Holds : std::uint8_t { queue, delay };

  Time step = 10 * kMillisecond;  ///< enough time for a write to reach all nodes
  Time timeout = 8 * kSecond;     ///< the longest wait for the store's timeouts
  Time restart = 0;               ///< the longest time that a node gets to restart; 0 if no node crashes
  Time clock_jump = 0;            ///< the largest step of a wall clock; 0 if there are none
  double resets = 0;              ///< the share of episodes whose held packets are lost
  double overtaking = 0.4;        ///< the share of hidden writes whose packets are overtaken by later ones
  Holds holds = Holds::delay;
  bool moves = false;  ///< if true, every call names its node, and clients sometimes move

  friend bool operator==(const EpisodeOdds&, const EpisodeOdds&) = default;
};

}  // namespace clio::run
