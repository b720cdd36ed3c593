#pragma once

#include <string_view>

#include "base/json/strict_json.hpp"

namespace clio {

/// The fast path of parse_json(): parses the text into `tree` with simdjson. Validates UTF-8, and needs no padding after the text. Returns
/// false for every text that parse_json() rejects, and also for a few rare valid texts, which need the slow path. After a failure, the
/// contents of `tree` are unspecified.
[[nodiscard]] bool parse_json_fast(std::string_view text, Json& tree);

/// The slow path of parse_json(). It accepts all valid JSON and produces the error messages.
[[nodiscard]] Result<Json, JsonFault> parse_json_carefully(std::string_view text);

}  // namespace clio
