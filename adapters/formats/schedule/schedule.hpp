#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Reads a schedule as textbooks on databases write it, such as `r1[x=8] w2[x=7] c2 a1` (adapters/formats/schedule/README.md).
[[nodiscard]] HistoryOrErrors read_schedule(std::string_view text, const ReadOptions& options = {});

/// Whether it begins with a step, and either has no values or some transaction commits or aborts.
/// Otherwise the lecture's notation reads such steps.
[[nodiscard]] bool recognises_schedule(std::string_view beginning);

/// Whether it has several steps without values, whatever stands around them. Use it only for a text that the lecture's notation does not
/// read.
[[nodiscard]] bool resembles_schedule(std::string_view beginning);

}  // namespace clio
