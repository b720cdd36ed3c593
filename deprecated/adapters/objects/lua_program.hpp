#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "adapters/objects/quick_data.hpp"

namespace clio::lua {

using Index = std::uint32_t;

/// Functions of the language's library that are known here.
enum class Library : std::uint8_t { insert, remove, move, min, max, type, tostring, unordered };

/// What a node does. Its numbers `a`, `b` and `c` are nodes where nothing else is said; a list is its place in Program::lists, where its
/// size comes first.
enum class Op : std::uint8_t {
  unclear,   ///< anything that is not known here
  constant,  ///< a: in Program::constants
  local,     ///< a: its place among the function's locals
  member,    ///< a[b]
  call,      ///< a: the function; b: a list of arguments
  library,   ///< a: Library; b: a list of arguments
  table,     ///< a: a list of keys and values; a key may be missing (kNothing)
  both,
  either,
  negation,
  minus,
  length,
  add,
  subtract,
  multiply,
  divide,
  divide_down,
  remainder,
  join,
  equal,
  different,
  less,
  at_most,
  greater,
  at_least,
  // Statements. A call is one, too.
  block,       ///< a: a list
  set_local,   ///< a: its place; b: the value, or kNothing
  set_member,  ///< a[b] = c
  branch,      ///< if a then b else c; c may be missing
  repeat,      ///< while a do b
  count,       ///< a: the local; b: a list of the first number, the last and the step; c: a block
  each,        ///< a: the first of two locals; b: the table; c: a block; d: 1 for ipairs
  give,        ///< return a, which may be missing
  leave,       ///< break
};

/// An object's text as a tree, as far as it is plain: it has no functions as values, no variables that last, no goto, and none but the most
/// usual functions of the library. Clio no longer builds this tree, so a program declines every script and leaves it to Lua.
struct Program {
  static constexpr Index kNothing = ~Index{0};
  struct Node {
    Op op = Op::unclear;
    Index a = kNothing, b = kNothing, c = kNothing, d = 0;
  };
  struct Function {
    std::string_view name;
    Index parameters = 0, locals = 0, body = 0;
    Index first = 0;                 ///< of its nodes, which end with the body
    bool only_asks_members = false;  ///< of its second parameter, by name; or it has none
  };

  [[deprecated("use lua_object()")]] explicit Program(std::string_view /*text*/) {}

  /// Of a global function; nothing where Lua has to be asked.
  [[nodiscard]] std::optional<Index> operation(std::string_view /*name*/) const { return std::nullopt; }
  /// UserObject::only_joins(), where the tree makes that certain.
  [[nodiscard]] bool only_joins(std::string_view /*name*/) const { return false; }
  [[nodiscard]] std::span<const Index> list(Index at) const { return {lists.data() + at + 1, lists[at]}; }

  std::vector<Node> nodes;
  std::vector<Index> lists;
  std::vector<Datum> constants;
  std::vector<Function> functions;
};

}  // namespace clio::lua
