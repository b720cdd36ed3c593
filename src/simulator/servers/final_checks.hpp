#pragma once

#include <deque>

#include "src/simulator/servers/readiness.hpp"

namespace clio {

struct ClientRunResult;

/// Runs the `finally` commands, which check the cluster after the faults. Each pass runs all commands concurrently. Passes are repeated
/// until the commands succeed or the timeout expires. If there are several commands, a second pass must confirm the success, because one
/// command may have checked the cluster while another was still waiting for it to settle.
class FinalChecks {
 public:
  /// Borrows the runtime and the launch. Throws std::runtime_error for an invalid placeholder.
  FinalChecks(Runtime& runtime, const Launch& launch, run::Time timeout);

  /// Returns true once the checks have finished. Call this after each event of the runtime. The first call starts the first pass.
  [[nodiscard]] bool are_over();
  /// Stops the commands, and stores their outcomes in `result`. Checks that were interrupted neither pass nor fail.
  void finish(ClientRunResult& result);

 private:
  void begin_pass();
  void end_pass();

  Runtime& runtime_;
  const Launch& launch_;
  run::Time timeout_;
  std::deque<Readiness> checks_;
  Alarm next_pass_{runtime_};
  std::optional<run::Time> began_, pass_began_;  ///< the start times of the first pass and of the running pass, if any
  bool is_confirming_ = false, is_over_ = false;
};

}  // namespace clio
