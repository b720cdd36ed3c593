#pragma once

#include <functional>
#include <iosfwd>

#include "src/apps/cli/maelstrom/maelstrom_seed.hpp"

namespace clio::maelstrom::cli {

/// Calls `work` and returns the exit status that it returns. If `work` throws, prints the error and returns Maelstrom's status for it.
[[nodiscard]] int status_after(const std::function<int()>& work, std::ostream& out, std::ostream& err);

/// Executes one run for each of the request's seeds, but stops at the first run that is not valid. Then reports the last executed run with
/// SeedRun::finish(), and returns that run's exit status.
[[nodiscard]] int run_seeds(const Request& request, Screen screen);

}  // namespace clio::maelstrom::cli
