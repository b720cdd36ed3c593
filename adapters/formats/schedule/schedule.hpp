#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Reads a schedule as textbooks on databases write it, such as `r1[x=8] w2[x=7] c2 a1` (adapters/formats/schedule/README.md).
[[nodiscard]] HistoryOrErrors read_schedule(std::string_view text, const ReadOptions& options = {});

/// True if the text begins with a step such as r1[x]. If the steps have values, as in r1[x=8], the text must also have a commit or an
/// abort. This rule distinguishes a schedule from the similar lecture format (adapters/formats/lecture/README.md).
[[nodiscard]] bool recognises_schedule(std::string_view beginning);

/// A looser test than recognises_schedule(): true if several steps without values, such as r1[x], appear among other text. Call this only
/// after ruling out the lecture format.
[[nodiscard]] bool resembles_schedule(std::string_view beginning);

}  // namespace clio
