#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

struct lua_State;

namespace clio::lua {

/// Finds the tables outside the state whose identity matters to a script: it compares them with `==` or `~=`, as in `state.owner == FREE`,
/// or uses them as keys. A state holds only copies, so storing such a table would silently change what the script does.
class ComparedTables {
 public:
  explicit ComparedTables(std::string_view script);

  /// Searches the script's globals, which are on top of the stack, and the variables that its functions share. What it finds is never
  /// collected, so no other table gets the same address. May raise a Lua error.
  void find(lua_State* state);
  /// The tables' addresses, with their names in the script.
  [[nodiscard]] std::map<const void*, std::string> found() && { return std::move(found_); }

 private:
  void visit(lua_State* state, std::size_t name_begin, int depth);
  void keep(lua_State* state, int index, std::size_t name_begin, const char* prefix);

  std::set<std::string, std::less<>> compared_;  ///< such as FREE and Phase.IDLE
  std::set<const void*> visited_;
  std::map<const void*, std::string> found_;
  std::string names_;  ///< ends with the name of what is being visited
};

}  // namespace clio::lua
