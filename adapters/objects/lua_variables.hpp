#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

struct lua_State;

namespace clio::lua {

/// Detects changes to what a script has defined at its top level: its local variables, its tables, and the tables of Lua's library.
/// Both functions may raise a Lua error.
class TopLevelVariables {
 public:
  /// Records the present contents of the table on top of the stack, and of everything that it refers to.
  void record(lua_State* state);
  /// Returns the name of a variable or table that has changed since record(), or null.
  [[nodiscard]] const std::string* changed(lua_State* state) const;
  /// The recorded tables, by their addresses, with their names.
  [[nodiscard]] const std::map<const void*, std::string>& tables() const { return tables_; }

 private:
  /// A table, or one upvalue of a function.
  struct Place {
    std::string name;
    int owner = 0;    ///< the table or the function, as a reference into Lua's registry
    int upvalue = 0;  ///< 0 for a table
    std::uint64_t digest = 0;
  };

  void add(lua_State* state, const char* name, int upvalue);
  void record_value(lua_State* state, const char* name, int depth);
  [[nodiscard]] static std::uint64_t digest_of(lua_State* state, const Place& place);

  std::vector<Place> places_;
  std::set<const void*> recorded_;
  std::map<const void*, std::string> tables_;
};

}  // namespace clio::lua
