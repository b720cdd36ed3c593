#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Applies ReadOptions::version_order. A version order declares that the recorded versions order the updates of each key. If the options or
/// the history's header declare such an order, the history must consist of registers whose version numbers do not restart after a delete;
/// otherwise an error is returned. load() and read_text() call this. Cost: O(n log n) if a version order is declared.
[[nodiscard]] HistoryOrErrors with_declared_versions(History history, const ReadOptions& options);

}  // namespace clio
