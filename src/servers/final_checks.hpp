#pragma once

#include <deque>

#include "src/servers/readiness.hpp"

namespace clio {

struct ClientRunResult;

/// The commands of `finally`. They run side by side, and each is repeated until it succeeds or its time is over.
class FinalChecks {
 public:
  /// It borrows the runtime and the launch. Throws std::runtime_error for a wrong placeholder.
  FinalChecks(Runtime& runtime, const Launch& launch, run::Time timeout);

  /// Begins them when it is first asked.
  [[nodiscard]] bool are_over();
  /// Ends the commands. A check that has not had its time neither passes nor fails.
  void finish(ClientRunResult& result);

 private:
  const Launch& launch_;
  run::Time timeout_;
  std::deque<Readiness> checks_;
  bool have_begun_ = false;
};

}  // namespace clio
