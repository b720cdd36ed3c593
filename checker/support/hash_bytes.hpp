#pragma once

#include <cstddef>
#include <cstdint>

#define XXH_INLINE_ALL  // makes xxHash header-only, so no library has to be linked
#include <xxhash.h>

namespace clio {

/// A hash that is also fast for long inputs. Do not store it in files.
[[nodiscard]] inline std::uint64_t hash_bytes(const void* bytes, std::size_t size) { return XXH3_64bits(bytes, size); }

}  // namespace clio
