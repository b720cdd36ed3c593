#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "adapters/objects/lua_tokens.hpp"

namespace clio::store {

/// Where a script has put a function that is not global.
enum class Place : std::uint8_t { variable, table };

/// Returns the functions that are local, nested or in a table, and whose names the script never calls from another function.
[[nodiscard]] std::map<std::string_view, Place> unused_functions(const lua::Tokens& tokens);

}  // namespace clio::store
