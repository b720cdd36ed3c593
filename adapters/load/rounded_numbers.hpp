#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "adapters/format.hpp"

namespace clio {

/// Returns an error if the texts of a history contain two different numbers that became one value, because a double keeps only 15 to 17
/// digits. Cost: one look at every 16th byte. Further passes are needed only if a number has more digits than that.
[[nodiscard]] std::optional<InputError> numbers_rounded_alike(std::span<const std::string_view> texts, const History& history,
                                                              const ReadOptions& options);

}  // namespace clio
