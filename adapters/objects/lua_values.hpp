#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"
#include "checker/objects/intern_table.hpp"

struct lua_State;

namespace clio::lua {

constexpr std::size_t kMemoryMax = std::size_t{256} << 20;  ///< of an interpreter, and of the bytes of a state

/// Values on their way into Lua, out of it, and into states. Whatever takes a lua_State may raise a Lua error, which jumps over C++ frames:
/// so it runs within a protected call, and no frame between owns anything.
///
/// In Lua an object is a table with text keys and an array one with the keys 1 .. n; JSON's null is the constant `null` (a null pointer)
/// within tables. Integers above 2^63 - 1 are described in lua_large_integer.hpp.

class NullArguments;

void push(lua_State* state, const Value& value);
/// Pushes a member of an operation: nil for a null that stands for an absent argument. Raises an error where that is unclear.
void push_argument(lua_State* state, const std::string& name, const Value& value, const NullArguments& nulls);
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

  /// Appends the value at `index` to `out`. A table that stands in several places is written once, and is one table again when it is read.
  /// Raises an error for functions and for numbers that are not finite.
  void write(lua_State* state, int index, std::string& out);
  /// From now on write() raises an error at these tables, which are given with their names (lua_compared_tables.hpp).
  void refuse_tables(std::map<const void*, std::string> tables) { refused_ = std::move(tables); }
  /// Whether a function cannot tell the table written last from the same one read back.
  [[nodiscard]] bool as_if_read() const { return as_if_read_; }
  /// Whether the bytes written last lack something: a mark of unordered(), or that a whole number was a float.
  [[nodiscard]] bool lost_marks() const { return lost_marks_; }
  /// The same of an answer, for which any data will do. False where its bytes do not say whether it is the same() as a value. A list in any
  /// order has the bytes of the one that it is.
  [[nodiscard]] bool tell(lua_State* state, int index, std::string& out, bool& in_any_order);
  /// Pushes the value that these bytes are.
  void read(lua_State* state, std::string_view bytes);
  /// Whether the value read last has tables in tables.
  [[nodiscard]] bool has_inner_tables() const { return tables_ > 1; }
  /// Pushes a string that shows what the table at `index` holds.
  void push_text_of(lua_State* state, int index);

 private:
  struct Written {
    const void* table;
    std::uint32_t offset;  ///< of its bytes in the value's
    bool operator==(const Written& other) const { return table == other.table; }
    [[nodiscard]] std::uint64_t hash() const { return reinterpret_cast<std::uintptr_t>(table); }
  };

  void read_value(lua_State* state, std::string_view& bytes);
  void read_table(lua_State* state, std::string_view& bytes, bool shared);
  [[nodiscard]] bool write_reference(const void* table, std::string& out);
  [[nodiscard]] bool stands_here_alone(const void* table);
  void begin(bool telling, const std::string& out);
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
  InternTable<Written> all_written_;
  std::size_t written_from_ = 0;     // where the value begins in `out`
  const char* read_from_ = nullptr;  // where the bytes begin that are being read
  bool read_shared_ = false;         // the registry has the shared tables of these bytes
  std::string text_;
  std::map<const void*, std::string> refused_;
  bool telling_ = false, as_if_read_ = false, lost_marks_ = false;
  bool plain_ = false;    // JSON knows it
  bool gave_up_ = false;  // a table of an answer probably holds itself
};

}  // namespace clio::lua
