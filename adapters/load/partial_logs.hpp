#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Sets Header::partial from the options and the format, which may be null. Rejects a declaration that the history cannot have.
[[nodiscard]] HistoryOrErrors with_declared_gaps(History history, const Format* format, const ReadOptions& options);

}  // namespace clio
