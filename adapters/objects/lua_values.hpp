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

constexpr std::size_t kMemoryMax = std::size_t{256} << 20;  ///< the limit in bytes for an interpreter and for a serialized state

/// Conversions between Values, Lua values and serialized states. Every function that takes a lua_State may raise a Lua error, which jumps
/// out of C++ stack frames. Call these functions only within a protected call, and make sure that no frame in between owns a resource.
///
/// In Lua, an object is a table with string keys, and an array is a table with the keys 1 .. n. Inside tables, JSON's null is the constant
/// `null` (a null pointer). Integers above 2^63 - 1 are described in lua_large_integer.hpp.

class NullArguments;

void push(lua_State* state, const Value& value);
/// Pushes the value of the request field `name`. If the value is null, `nulls` decides what it means. If null means an omitted argument,
/// nil is pushed. If the meaning is unclear, an error is raised.
void push_argument(lua_State* state, const std::string& name, const Value& value, const NullArguments& nulls);
void push_null(lua_State* state);
/// Pushes the function unordered(), which marks a table whose order does not matter.
void push_unordered(lua_State* state);
/// Like Lua's pairs() and next(), but they iterate in key order, with numbers before strings.
int sorted_pairs(lua_State* state);
int next_in_order(lua_State* state);
/// True if the value at `index` equals `expected` as JSON. An empty table equals both an empty array and an empty object; nil equals null.
[[nodiscard]] bool same(lua_State* state, int index, const Value& expected);

struct Plain;
struct TableEntry;
struct TableRank;

/// Serializes Lua values to bytes and back (value_bytes.hpp).
class StateText {
 public:
  StateText();
  ~StateText();

  /// Serializes the value at `index` and appends the bytes to `out`. A table that is referenced several times is written once, and read()
  /// restores the shared references. Raises an error for functions and for numbers that are not finite. The error calls the value `what`.
  void write(lua_State* state, int index, std::string& out, const char* what = "the state");
  /// Makes write() raise an error for these tables. `tables` maps their addresses to their names (lua_compared_tables.hpp).
  /// `why` ends the error message.
  void refuse_tables(std::map<const void*, std::string> tables, const char* why) { refused_ = std::move(tables), why_refused_ = why; }
  /// Makes write() keep a float such as 2.0, which otherwise becomes an integer.
  void keep_floats() { keeps_floats_ = true; }
  /// True if the table last passed to write() is equivalent to its deserialized copy, so the caller can reuse it and skip read().
  [[nodiscard]] bool as_if_read() const { return as_if_read_; }
  /// True if the last serialization lost information: a table was marked with unordered(), or a float such as 2.0 became an integer.
  [[nodiscard]] bool lost_marks() const { return lost_marks_; }
  /// Serializes an operation's result, which may be any Lua value. Returns true if the bytes can be compared directly with a recorded
  /// result; otherwise, compare with same(). Sets `in_any_order` if the result is a list marked with unordered(). Such a list is written as
  /// it is, without sorting.
  [[nodiscard]] bool tell(lua_State* state, int index, std::string& out, bool& in_any_order);
  /// True if `bytes` is a serialized table. Bytes from a socket or a disk must pass this test before read().
  [[nodiscard]] static bool is_table(std::string_view bytes);
  /// Deserializes `bytes` and pushes the value.
  void read(lua_State* state, std::string_view bytes);
  /// True if the last value read contains nested tables.
  [[nodiscard]] bool has_inner_tables() const { return tables_ > 1; }
  /// Pushes a string that shows the contents of the table at `index`.
  void push_text_of(lua_State* state, int index);

 private:
  struct Written {
    const void* table;
    std::uint32_t offset;  ///< the position of the table within the serialized value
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
  // A stack of the entries of the tables that are being written, excluding array elements (the keys 1 .. n).
  std::vector<TableEntry> entries_;
  std::vector<TableRank> ranks_;
  static constexpr std::size_t kKnownMax = 8;
  /// The addresses of the first kKnownMax tables that read() created. write() uses them to compute as_if_read().
  std::array<const void*, kKnownMax> known_ = {};
  std::size_t tables_ = 0, written_ = 0;
  InternTable<Written> all_written_;
  std::size_t written_from_ = 0;  // where the value begins in `out`
  const char* read_from_ = nullptr;
  const char *what_ = "", *why_refused_ = "";
  bool keeps_floats_ = false;
  bool read_shared_ = false;  // true once the current read() has put its list of shared tables in Lua's registry
  std::string text_;
  std::map<const void*, std::string> refused_;
  bool telling_ = false, as_if_read_ = false, lost_marks_ = false;
  bool plain_ = false;    // true if the value being written can be represented in JSON
  bool gave_up_ = false;  // the nesting limit was reached, probably because a table contains itself
};

}  // namespace clio::lua
