#pragma once

#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// Reads a logfmt log, whose lines consist of name=value pairs (adapters/formats/json/README.md). A quoted value is a string, and any other
/// value is read like a CSV cell. Precondition: the text is UTF-8. Cost: one more pass than read_table().
[[nodiscard]] HistoryOrErrors read_pairs(std::string_view text, const ReadOptions& options);

}  // namespace clio
