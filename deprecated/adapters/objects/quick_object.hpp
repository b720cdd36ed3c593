#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "adapters/objects/lua_program.hpp"
#include "checker/history/user_object.hpp"

namespace clio::lua {

/// Formerly executed simple operations without Lua. A Program is now always empty, so this class executes nothing.
class QuickObject {
 public:
  [[deprecated("use UserObject::serve()")]] QuickObject(const Program& /*program*/, bool /*tells_process*/) {}
  ~QuickObject() = default;
  QuickObject(const QuickObject&) = delete;
  QuickObject& operator=(const QuickObject&) = delete;

  /// Like UserObject::Server::reply(), for a function from Program::operation(). Returns false if Lua must run the operation.
  [[nodiscard]] bool reply(std::uint32_t /*function*/, std::string_view /*state*/, const UserObject::Call& /*call*/,
                           UserObject::Server::Reply& /*reply*/) {
    return false;
  }
};

}  // namespace clio::lua
