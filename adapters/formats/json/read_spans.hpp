#pragma once

#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// True if the text begins like OpenTelemetry's OTLP JSON. Accepts truncated text.
[[nodiscard]] bool is_otlp(std::string_view beginning);

/// Reads the spans of OTLP JSON as the rows of a table (README.md, "OpenTelemetry spans"). Precondition: the text is UTF-8.
[[nodiscard]] HistoryOrErrors read_spans(std::string_view text, const ReadOptions& options);

}  // namespace clio
