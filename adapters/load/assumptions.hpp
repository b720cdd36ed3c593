#pragma once

#include <optional>

#include "adapters/load/weighing.hpp"

namespace clio {

/// Returns a question if a verdict that is asked for depends on something that the log does not say: whether a lock is reentrant, whether
/// its numbers are fencing tokens, when transactions committed, what other clients did, or whether its versions order the updates. `read`
/// reads the log again with other options.
/// Cost: nothing for most logs. A lock's log is read twice, and a log that raises a doubt is checked up to twice more.
[[nodiscard]] std::optional<InputError> question_about_assumptions(const Loaded& loaded, const ReadOptions& options, const ReadAgain& read);

/// Applies the mapping commits=later: in a log without commits, each transaction lasts until its process's next request.
[[nodiscard]] LoadedOrErrors with_mapped_commits(LoadedOrErrors loaded, const ReadOptions& options);

}  // namespace clio
