#pragma once

#include <string_view>

#include "adapters/json/strict_json.hpp"

namespace clio {

/// Reads a JSON text into `tree` at simdjson's speed; parse_json() tries this first.
/// False for every text that parse_json() refuses, and for a few rare ones that it takes; then `tree` holds rubbish.
/// Checks UTF-8 itself, and needs no padding behind the text.
[[nodiscard]] bool parse_json_fast(std::string_view text, Json& tree);

/// The other half of parse_json(): it takes all JSON, and words the faults.
[[nodiscard]] Result<Json, JsonFault> parse_json_carefully(std::string_view text);

}  // namespace clio
