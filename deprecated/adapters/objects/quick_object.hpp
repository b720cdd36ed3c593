#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "adapters/objects/lua_program.hpp"
#include "checker/history/user_object.hpp"

namespace clio::lua {

/// Answers for an object without Lua, or says that it does not know. Since a Program declines every script, it never knows.
class QuickObject {
 public:
  [[deprecated("use UserObject::serve()")]] QuickObject(const Program& /*program*/, bool /*tells_process*/) {}
  ~QuickObject() = default;
  QuickObject(const QuickObject&) = delete;
  QuickObject& operator=(const QuickObject&) = delete;

  /// UserObject::Server::reply(), by one of Program::operation(). False: ask Lua.
  [[nodiscard]] bool reply(std::uint32_t /*function*/, std::string_view /*state*/, const UserObject::Call& /*call*/,
                           UserObject::Server::Reply& /*reply*/) {
    return false;
  }
};

}  // namespace clio::lua
