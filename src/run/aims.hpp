#pragma once

#include <cstdint>
#include <vector>

#include "src/run/fault.hpp"

namespace clio::run {

/// Something that Clio sees a node do, without the node's help.
enum class Moment : std::uint8_t {
  packet,    ///< it sends anything to another node; to a client, if the nodes do not talk
  election,  ///< the others have begun to follow it
  sync,      ///< it begins to sync a file
  log        ///< it writes a line
};

/// The kinds that can depose a leader. The aimer makes them instead of the clock.
inline constexpr Fault::Kind kAimedKinds[] = {Fault::Kind::crash, Fault::Kind::partition, Fault::Kind::pause, Fault::Kind::clog};

/// How one world aims its faults (aimer.hpp). Only a swarm draws this.
struct Aims {
  std::vector<Fault::Kind> kinds = {};  ///< of the faults; empty: none is aimed
  std::vector<Moment> moments = {};     ///< beside `packet`
  double focus = 1;                     ///< the share of files and log lines that count as moments
  Time opening_every = 0;               ///< a fault comes about so often at any packet
  Time every = 0;                       ///< and at most so often at each other moment
  double chance = 1;                    ///< that a rare moment gets a fault
  Time delay = 0;                       ///< many faults come up to this long after their moment
  Time length = 0;                      ///< a usual one; most are within a factor of four
  double at_leader = 0, at_other = 0;   ///< the rest hit the moment's own node
  double together = 0;                  ///< of crashes, those that hit several nodes
  double with_clients = 0;              ///< of partitions, those that cut clients off with their nodes
  std::size_t at_once = 1;              ///< how many may be under way
  bool replaces = false;                ///< a further one ends the oldest; else it does not come
  std::size_t storm = 1;                ///< so many come before the cluster gets a rest
  std::size_t rest = 0;                 ///< which lasts until so many operations have succeeded
  Time rest_max = 0;

  friend bool operator==(const Aims&, const Aims&) = default;
};

}  // namespace clio::run
