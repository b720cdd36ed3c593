#pragma once

#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// Reads a log whose lines are pairs, as logfmt writes them (adapters/formats/json/README.md). A value in quotes is a string, and any other
/// is read like a cell of CSV. Precondition: the text is UTF-8. Cost: one pass more than read_table().
[[nodiscard]] HistoryOrErrors read_pairs(std::string_view text, const ReadOptions& options);

}  // namespace clio
