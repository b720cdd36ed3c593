#pragma once

#include <functional>
#include <iosfwd>

#include "src/apps/cli/maelstrom_seed.hpp"

namespace clio::maelstrom::cli {

/// Returns the exit status of `work`. If that throws, it prints why and returns Maelstrom's status for it.
[[nodiscard]] int status_after(const std::function<int()>& work, std::ostream& out, std::ostream& err);

/// Runs the request's seeds, up to the first that is not valid, and finishes that one or the last. Returns its exit status.
[[nodiscard]] int run_seeds(const Request& request, Screen screen);

}  // namespace clio::maelstrom::cli
