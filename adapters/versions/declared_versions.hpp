#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Applies --version-order, which declares that the store's version numbers give the order of each key's updates. The history's header can
/// make the same declaration. Without a declaration, returns the history unchanged. With one, returns an error if the object is not a
/// register, the history has scans, a version was lost in reading, or a key's versions restart after a delete. Cost: O(n log n) if a
/// version order is declared.
[[nodiscard]] HistoryOrErrors with_declared_versions(History history, const ReadOptions& options);

}  // namespace clio
