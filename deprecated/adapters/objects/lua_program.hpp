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

/// The supported functions of Lua's library.
enum class Library : std::uint8_t { insert, remove, move, min, max, type, tostring, unordered };

/// The type of a syntax tree node. The comments below describe the node's fields `a` to `d`, which are node indices unless stated
/// otherwise. A "list" is an index into Program::lists, which stores the list's size followed by its elements.
enum class Op : std::uint8_t {
  unclear,   ///< any unsupported construct
  constant,  ///< a: an index into Program::constants
  local,     ///< a: an index among the function's locals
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
  // Statements. A call is also a statement.
  block,       ///< a: a list
  set_local,   ///< a: the index of the local; b: the value, or kNothing
  set_member,  ///< a[b] = c
  branch,      ///< if a then b else c; c may be missing
  repeat,      ///< while a do b
  count,       ///< a: the local; b: a list of the first number, the last and the step; c: a block
  each,        ///< a: the first of two locals; b: the table; c: a block; d: 1 for ipairs
  give,        ///< return a; a may be missing
  leave,       ///< break
};

/// The syntax tree of a script in a simple subset of Lua: no functions as values, no persistent variables, no goto, and only the most
/// common library functions. Clio no longer builds this tree, so a Program is always empty and Lua runs every script.
struct Program {
  static constexpr Index kNothing = ~Index{0};
  struct Node {
    Op op = Op::unclear;
    Index a = kNothing, b = kNothing, c = kNothing, d = 0;
  };
  struct Function {
    std::string_view name;
    Index parameters = 0, locals = 0, body = 0;
    Index first = 0;  ///< the function's first node; its last node is `body`
    /// True if the function only reads named fields of its second parameter, or has no second parameter.
    bool only_asks_members = false;
  };

  [[deprecated("use lua_object()")]] explicit Program(std::string_view /*text*/) {}

  /// Returns the index of a global function, or nullopt if Lua must run it.
  [[nodiscard]] std::optional<Index> operation(std::string_view /*name*/) const { return std::nullopt; }
  /// True if the syntax tree proves that the operation only stores and concatenates strings (see UserObject::only_joins()).
  [[nodiscard]] bool only_joins(std::string_view /*name*/) const { return false; }
  [[nodiscard]] std::span<const Index> list(Index at) const { return {lists.data() + at + 1, lists[at]}; }

  std::vector<Node> nodes;
  std::vector<Index> lists;
  std::vector<Datum> constants;
  std::vector<Function> functions;
};

}  // namespace clio::lua
