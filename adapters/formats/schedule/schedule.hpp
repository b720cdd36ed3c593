#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Reads a schedule as textbooks on databases write it, such as `r1[x=8] w2[x=7] c2 a1` (adapters/formats/schedule/README.md).
[[nodiscard]] HistoryOrErrors read_schedule(std::string_view text, const ReadOptions& options = {});

/// True if the text begins with a step such as r1[x], and either has no values or has a commit or an abort. A text with values but no
/// commit or abort is read as lecture notation instead.
[[nodiscard]] bool recognises_schedule(std::string_view beginning);

/// True if the text contains several steps without values, even among other text. Call this only if the text is not lecture notation.
[[nodiscard]] bool resembles_schedule(std::string_view beginning);

}  // namespace clio
