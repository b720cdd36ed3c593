#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "src/store/run/run.hpp"

namespace clio {

/// A simulated run, split into *episodes*. In most episodes, one node handles one input, such as a message or a timer, and produces all its
/// effects. The other episodes are events outside the nodes, such as the loss of a message.
struct RunTimeline {
  static constexpr std::size_t kNone = std::numeric_limits<std::size_t>::max();
  /// The maximum number of steps that the nodes may take. timeline_of() rejects a longer run.
  static constexpr std::size_t kStepsMax = 100'000;

  struct Message {
    store::Node from{}, to{};
    std::uint64_t number = 0;
    std::string name, gist;
    bool membership = false;    ///< true for a heartbeat to the membership manager, and for the manager's response
    std::size_t sent = 0;       ///< the index of the episode that sends the message
    std::size_t ended = kNone;  ///< the index of the episode in which the message's last copy arrives or is lost
  };
  struct Episode {
    std::size_t event = kNone;  ///< the event in `run.trace` that caused the episode; kNone for a timer
    std::size_t traced = 0;     ///< the number of trace events up to the end of this episode
    store::Time at = 0;
    store::Node node = store::kNobody;  ///< the node that takes the step
    std::size_t message = kNone;        ///< the message that arrives or is lost
    std::vector<std::size_t> sent = {};
    bool answers = false;                                ///< true if the node sends a final response to a client
    bool leads = false;                                  ///< true if the node begins to serve as primary or leader
    std::optional<store::Version> view = {};             ///< the membership view that the node installs, if any
    std::optional<std::vector<store::Fact>> facts = {};  ///< the node's displayed state, if the step changed it
    std::string why = {};                                ///< the node's explanation of the step
    std::string chosen = {};                             ///< if consensus chooses a value in this step, a sentence that says so
  };

  store::RunResult run;
  std::vector<Message> messages;  ///< in the order of sending
  std::vector<Episode> episodes;
};

/// Simulates the run. Throws std::length_error if it has too many steps.
[[nodiscard]] RunTimeline timeline_of(store::RunConfig config);

}  // namespace clio
