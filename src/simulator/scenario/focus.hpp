#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "src/simulator/scenario/fault.hpp"
#include "src/simulator/scenario/swarm.hpp"

namespace clio::run {

struct Faults;

/// A swarm generates a fault profile for each seed. A Focus makes a profile concentrate on one kind of disturbance instead of mixing many.
/// Swarms use focuses for systems that rounds (rounds.hpp) do not test well, such as a single server; see Swarm::suits_rounds.
struct Focus {
  enum class Kind : std::uint8_t {
    outage,        ///< the nodes of one role are unavailable for a long time, and there are no other faults
    slow_links,    ///< nothing fails, but one node at a time has slow links
    cut_clients,   ///< partitions also disconnect clients
    after_answers  ///< a fault hits a node just after that node has received a response (answer_faults.hpp)
  };

  Kind kind = Kind::outage;
  std::vector<Fault::Kind> by = {};  ///< the kinds of fault to inject, for `outage` and `after_answers`
  NodeSet nodes = {};                ///< the nodes affected by an outage
  Time length = 0;                   ///< the duration of each fault, or the longest delay of slow links
  Time run_length = 0;               ///< how long the operations take if no fault delays them
  bool has_busy_key = false;         ///< if true, nearly all operations use the same key

  friend bool operator==(const Focus&, const Focus&) = default;
};

/// Returns the focus of the fault profile for `seed`, or `nullopt` if that profile has no focus because it uses rounds or a mix of faults.
/// Precondition: the swarm has a time scale.
[[nodiscard]] std::optional<Focus> focus_of(const Swarm& swarm, const Cluster& cluster, std::uint64_t seed);

/// Stores the focus in `faults`, and adjusts the other fault parameters to suit it, such as the length of partitions.
void add_focus(Faults& faults, const Focus& focus);

}  // namespace clio::run
