#pragma once

#include <cstddef>

namespace clio {

/// The number of readable bytes after every text that a reader gets. Parsers may read ahead in whole blocks.
inline constexpr std::size_t kPaddingBytes = 64;

}  // namespace clio
