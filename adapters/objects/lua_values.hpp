#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/value.hpp"

struct lua_State;

namespace clio::lua {

constexpr std::size_t kMemoryMax = std::size_t{256} << 20;  ///< of an interpreter, and of the bytes of a state

/// Values on their way into Lua, out of it, and into states. Whatever takes a lua_State may raise a Lua error, which jumps over C++ frames:
/// so it runs within a protected call, and no frame between owns anything.
///
/// In Lua an object is a table with text keys and an array one with the keys 1 .. n; JSON's null is the constant `null` (a null pointer)
/// within tables.

void push(lua_State* state, const Value& value);
/// Pushes `null`.
void push_null(lua_State* state);
/// Pushes the function that marks a table as one whose order does not matter.
void push_unordered(lua_State* state);
/// Lua's pairs() and next(), but in the order of the keys: numbers, then texts.
int sorted_pairs(lua_State* state);
int next_in_order(lua_State* state);
/// Whether the value at `index` is `expected`, as JSON: an empty table is both an empty array and an empty object, and nil is null.
[[nodiscard]] bool same(lua_State* state, int index, const Value& expected);

struct Plain;
struct TableEntry;
struct TableRank;

/// Data of Lua as bytes and back (value_bytes.hpp).
class StateText {
 public:
  StateText();
  ~StateText();

  /// Appends the value at `index` to `out`. Raises an error for functions, for numbers that are none, and for tables that hold themselves.
  void write(lua_State* state, int index, std::string& out);
  /// Whether a function cannot tell the table written last from the same one read back.
  [[nodiscard]] bool as_if_read() const { return as_if_read_; }
  /// The same of an answer, for which any data will do. False where its bytes do not say whether it is the same() as a value. A list in any
  /// order has the bytes of the one that it is.
  [[nodiscard]] bool tell(lua_State* state, int index, std::string& out, bool& in_any_order);
  /// Pushes the value that these bytes are.
  void read(lua_State* state, std::string_view bytes);
  /// Whether the value read last has tables in tables.
  [[nodiscard]] bool has_inner_tables() const { return tables_ > 1; }

 private:
  void read_value(lua_State* state, std::string_view& bytes);
  void read_table(lua_State* state, std::string_view& bytes);
  [[nodiscard]] bool stands_here_alone(const void* table);
  void begin(bool telling);
  void write_table(lua_State* state, int index, std::string& out, int depth);
  void write_value(lua_State* state, int index, std::string& out, int depth);
  void write_plain(lua_State* state, const Plain& plain, std::string& out);
  template <class... Words>
  void refuse(lua_State* state, std::string& out, const char* why, Words... words);
  // Of the tables that are being written, one behind the other, what is not in their lists.
  std::vector<TableEntry> entries_;
  std::vector<TableRank> ranks_;
  static constexpr std::size_t kKnownMax = 8;
  std::array<const void*, kKnownMax> known_ = {};  // of the tables read last, the first ones; those that were written since are in front
  std::size_t tables_ = 0, written_ = 0;
  bool telling_ = false, as_if_read_ = false;
  bool plain_ = false;    // JSON knows it
  bool gave_up_ = false;  // a table of an answer probably holds itself
};

}  // namespace clio::lua
