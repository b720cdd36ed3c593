#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// Creates an object from a Lua script (docs/objects.md). The script has one function per operation, which specifies how a single correct
/// server executes the operation. `file` identifies the script in messages, and its base name without the extension becomes the object's
/// name. The script is run once here, and an error is returned if it is invalid. It cannot access files, clocks or the network, and its
/// time and memory are limited.
[[nodiscard]] Result<std::shared_ptr<const UserObject>, InputError> lua_object(std::string_view file, std::string text);

}  // namespace clio
