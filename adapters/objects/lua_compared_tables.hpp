#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

struct lua_State;

namespace clio::lua {

/// Finds the tables that a Lua script uses as unique constants, such as FREE in `state.owner == FREE`. These are the tables outside the
/// object's state that the script compares with `==` or `~=`, or uses as keys. A script must not store such a table in the object's state,
/// because the state is copied between operations, and the copy would no longer equal the original.
class ComparedTables {
 public:
  explicit ComparedTables(std::string_view script);

  /// Searches the script's globals and the upvalues of its functions. The table of globals must be on top of the stack. The tables found
  /// are protected from garbage collection, so their addresses stay unique. May raise a Lua error.
  void find(lua_State* state);
  /// The tables' addresses, with their names in the script.
  [[nodiscard]] std::map<const void*, std::string> found() && { return std::move(found_); }

 private:
  void visit(lua_State* state, std::size_t name_begin, int depth);
  void keep(lua_State* state, int index, std::size_t name_begin, const char* prefix);

  std::set<std::string, std::less<>> compared_;  ///< the names that the script compares, such as FREE and Phase.IDLE
  std::set<const void*> visited_;
  std::map<const void*, std::string> found_;
  std::string names_;  ///< a stack of names; the last is the name of the value being visited
};

}  // namespace clio::lua
