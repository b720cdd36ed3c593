#pragma once

#include <deque>

#include "src/simulator/servers/readiness.hpp"

namespace clio {

struct ClientRunResult;

/// The commands of `finally`. They run side by side in passes, until all succeed in the same one or the time is over.
class FinalChecks {
 public:
  /// It borrows the runtime and the launch. Throws std::runtime_error for a wrong placeholder.
  FinalChecks(Runtime& runtime, const Launch& launch, run::Time timeout);

  /// Call it after each event of the runtime. The first call begins the first pass.
  [[nodiscard]] bool are_over();
  /// Ends the commands. If they have not had their time, they neither pass nor fail.
  void finish(ClientRunResult& result);

 private:
  void begin_pass();
  void end_pass();

  Runtime& runtime_;
  const Launch& launch_;
  run::Time timeout_;
  std::deque<Readiness> checks_;
  Alarm next_pass_{runtime_};
  std::optional<run::Time> began_, pass_began_;  ///< the second only while a pass runs
  bool is_confirming_ = false, is_over_ = false;
};

}  // namespace clio
