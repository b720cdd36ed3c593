#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "src/simulator/run/fault.hpp"
#include "src/simulator/run/swarm.hpp"

namespace clio::run {

struct Faults;

/// The one kind of trouble that a world has instead of a mix. Systems for which rounds are rare get such worlds.
struct Focus {
  enum class Kind : std::uint8_t {
    outage,        ///< one role is away for long, and nothing else happens
    slow_links,    ///< nothing fails, but one node after the other has slow links
    cut_clients,   ///< partitions cut clients off
    after_answers  ///< a node is stopped just after an answer has reached it (answer_faults.hpp)
  };

  Kind kind = Kind::outage;
  std::vector<Fault::Kind> by = {};  ///< the faults of an outage, or those after answers
  NodeSet nodes = {};                ///< of an outage
  Time length = 0;                   ///< of each fault, or the longest delay of slow links
  Time run_length = 0;               ///< how long the operations take if no fault holds them up
  bool has_busy_key = false;         ///< nearly all operations go to one key

  friend bool operator==(const Focus&, const Focus&) = default;
};

/// Nothing if the seed's world has rounds or a mix of faults. Precondition: the swarm has a scale.
[[nodiscard]] std::optional<Focus> focus_of(const Swarm& swarm, const Cluster& cluster, std::uint64_t seed);

/// Adds the focus, and those of its faults that come by the clock.
void add_focus(Faults& faults, const Focus& focus);

}  // namespace clio::run
