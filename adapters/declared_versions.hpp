#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Applies ReadOptions::version_order, and rejects a history that declares the version order but cannot have one: it is not a history of
/// registers, or its versions restart after a delete. load() and read_text() call this. Cost: O(n log n) with the declaration.
[[nodiscard]] HistoryOrErrors with_declared_versions(History history, const ReadOptions& options);

}  // namespace clio
