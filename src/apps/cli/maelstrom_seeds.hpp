#pragma once

#include <functional>
#include <iosfwd>

#include "src/apps/cli/maelstrom_seed.hpp"

namespace clio::maelstrom::cli {

/// Runs `work` and returns its exit status. If `work` throws, prints the error and returns Maelstrom's exit status for that error.
[[nodiscard]] int status_after(const std::function<int()>& work, std::ostream& out, std::ostream& err);

/// Executes one run for each of the request's seeds, and stops at the first run that is not valid. Calls SeedRun::finish() on that run, or
/// on the last run if all are valid, and returns the run's exit status.
[[nodiscard]] int run_seeds(const Request& request, Screen screen);

}  // namespace clio::maelstrom::cli
