#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "src/store/run/run.hpp"

namespace clio {

/// A simulated run, cut into episodes. An episode is a step of a node with all its effects, or an event outside the nodes.
struct RunTimeline {
  static constexpr std::size_t kNone = std::numeric_limits<std::size_t>::max();
  /// A run with more steps of nodes is refused.
  static constexpr std::size_t kStepsMax = 100'000;

  struct Message {
    store::Node from{}, to{};
    std::uint64_t number = 0;
    std::string name, gist;
    bool membership = false;    ///< a heartbeat to the manager, or its answer
    std::size_t sent = 0;       ///< an episode
    std::size_t ended = kNone;  ///< the episode in which its last copy arrives or is lost
  };
  struct Episode {
    std::size_t event = kNone;  ///< what caused it, in `run.trace`; a timer has no event
    std::size_t traced = 0;     ///< how many events the trace has after it
    store::Time at = 0;
    store::Node node = store::kNobody;  ///< the node that takes the step
    std::size_t message = kNone;        ///< the message that arrives or is lost
    std::vector<std::size_t> sent = {};
    bool answers = false;                                ///< the node gives a client a final answer
    bool leads = false;                                  ///< the node begins to serve as primary or leader
    std::optional<store::Version> view = {};             ///< the node installs this view
    std::optional<std::vector<store::Fact>> facts = {};  ///< the node's, if the step has changed them
    std::string why = {};                                ///< the node's explanation of the step
    std::string chosen = {};                             ///< says that a value is chosen, if the step does that
  };

  store::RunResult run;
  std::vector<Message> messages;  ///< in the order of sending
  std::vector<Episode> episodes;
};

/// Simulates the run. Throws std::length_error if it has too many steps.
[[nodiscard]] RunTimeline timeline_of(store::RunConfig config);

}  // namespace clio
