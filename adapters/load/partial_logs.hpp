#pragma once

#include "adapters/format.hpp"

namespace clio {

/// The code of the note on a table whose versions stand for its values.
inline constexpr std::string_view kVersionsAsValuesNote = "versions-as-values";

/// Sets Header::partial from the options and the format, which may be null. Rejects a declaration that the history cannot have.
[[nodiscard]] HistoryOrErrors with_declared_gaps(History history, const Format* format, const ReadOptions& options);

}  // namespace clio
