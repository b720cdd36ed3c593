#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <vector>

#include "checker/history/history.hpp"
#include "src/store/run/run.hpp"

namespace clio::gate {

/// An operation of a run, as a plan would have it to invoke it at the same time again.
struct Invoked {
  std::size_t session = 0;  ///< its place in the plan
  store::Planned planned;
  bool final_read = false;  ///< the plan did not have it
  bool in_core = false;     ///< it is part of the counterexample
  bool turning = false;     ///< it ended otherwise than the one before in its session, so its client may have reconnected
};

/// What a run shows the shrinker. Only a run that fails needs more than the outcome.
struct Replayed {
  static constexpr store::Time kEnd = std::numeric_limits<store::Time>::max();
  enum class Outcome : std::uint8_t {
    fails,   ///< in the same way as the original run
    passes,  ///< it does not
    unknown  ///< it could not be made or judged
  };
  Outcome outcome = Outcome::unknown;
  std::vector<Invoked> operations = {};  ///< those of each session in their order
  store::Time failed_at = kEnd;          ///< nothing that begins later has a part in the failure
  store::Time healed_at = kEnd;          ///< when the last fault ended
};

/// Joins the history of a failing run with its plan. `core` is the counterexample. If that is empty, the last planned operation before
/// `failed_at` stands for it. Precondition: `config.plan` is set.
[[nodiscard]] Replayed failing_run(const store::RunConfig& config, const History& history, std::span<const OpId> core,
                                   store::Time failed_at = Replayed::kEnd);

/// Which operations of a failing run are kept.
enum class Focus : std::uint8_t {
  core,           ///< the counterexample
  turning,        ///< also the turning operations of its sessions
  neighbourhood,  ///< also all that its sessions do with its keys
  everything
};
/// The run up to its failure, with some of its operations. These are invoked when they were, also final reads, and faults end when they
/// did.
[[nodiscard]] store::RunConfig focused(store::RunConfig config, const Replayed& run, Focus focus);

/// The faults that began before the failure, each until it really ended: a drawn schedule ends with the last planned operation.
[[nodiscard]] std::vector<store::Fault> faults_as_they_were(std::vector<store::Fault> schedule, const Replayed& run);

}  // namespace clio::gate
