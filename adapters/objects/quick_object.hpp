#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "adapters/objects/lua_program.hpp"
#include "checker/history/user_object.hpp"

namespace clio::lua {

/// Answers for an object without Lua: it does what Lua would do, or says that it does not know. Most operations are a few lines of plain
/// arithmetic and tables, and nearly all of Lua's time for them goes into passing values in and out.
class QuickObject {
 public:
  /// The program is borrowed. `tells_process`: operations are told who asks.
  QuickObject(const Program& program, bool tells_process);
  ~QuickObject();
  QuickObject(const QuickObject&) = delete;
  QuickObject& operator=(const QuickObject&) = delete;

  /// UserObject::Server::reply(), by one of Program::operation(). False: ask Lua.
  [[nodiscard]] bool reply(std::uint32_t function, std::string_view state, const UserObject::Call& call, UserObject::Server::Reply& reply);

 private:
  class Runner;
  std::unique_ptr<Runner> runner_;
};

}  // namespace clio::lua
