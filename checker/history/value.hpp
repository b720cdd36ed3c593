#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#include "checker/history/ids.hpp"

namespace clio {

/// A value of the client's data: null, boolean, integer (exact to 64 bits, signed or unsigned), other number, string,
/// an array of values, or an object of named ones. Equality is by JSON type and value: 1 is not "1"; 1 is 1.0.
class Value {
 public:
  using Array = std::vector<Value>;
  using Members = std::vector<std::pair<std::string, Value>>;

  Value() = default;  ///< null
  Value(std::nullptr_t) {}                                        // NOLINT(*-explicit-*)
  Value(bool b) : data_(b) {}                                     // NOLINT(*-explicit-*)
  Value(int i) : data_(std::int64_t{i}) {}                        // NOLINT(*-explicit-*)
  Value(std::int64_t i) : data_(i) {}                             // NOLINT(*-explicit-*)
  Value(std::uint64_t u);                                         // NOLINT(*-explicit-*)
  /// A whole number becomes an integer where it fits 64 bits. Precondition: `d` is finite.
  Value(double d);                                                // NOLINT(*-explicit-*)
  Value(std::string s) : data_(std::move(s)) {}                   // NOLINT(*-explicit-*)
  Value(const char* s) : data_(std::string(s)) {}                 // NOLINT(*-explicit-*)
  Value(Array a) : data_(std::move(a)) {}                         // NOLINT(*-explicit-*)
  /// Of members in any order. Precondition: no name twice.
  [[nodiscard]] static Value object(Members members);
  /// Of names in ascending order, each followed by its value, as data() shows an object.
  [[nodiscard]] static Value sorted_object(Array names_and_values);

  /// Unsigned integers appear as std::uint64_t only above the signed range: one representation for each number.
  using Data = std::variant<std::monostate, bool, std::int64_t, std::uint64_t, double, std::string, Array>;
  /// An object appears here as an array: its members' names in order, each followed by its value.
  [[nodiscard]] const Data& data() const { return data_; }

  [[nodiscard]] bool is_null() const { return data_.index() == 0; }
  [[nodiscard]] const std::int64_t* as_int() const { return std::get_if<std::int64_t>(&data_); }
  [[nodiscard]] const std::string* as_string() const { return std::get_if<std::string>(&data_); }
  [[nodiscard]] const Array* as_array() const { return object_ ? nullptr : std::get_if<Array>(&data_); }
  [[nodiscard]] const bool* as_bool() const { return std::get_if<bool>(&data_); }
  [[nodiscard]] bool is_object() const { return object_; }
  /// An object's member; null where it has none of that name, or is no object.
  [[nodiscard]] const Value* member(std::string_view name) const;

  /// Calls use(name, value) for each member of an object, in the order of names; never for another value.
  template <class Use>
  void each_member(const Use& use) const {
    const Array* const flat = object_ ? std::get_if<Array>(&data_) : nullptr;
    for (std::size_t i = 0; flat != nullptr && i < flat->size(); i += 2) use(*(*flat)[i].as_string(), (*flat)[i + 1]);
  }

  friend bool operator==(const Value& a, const Value& b) { return a.object_ == b.object_ && a.data_ == b.data_; }
  /// A total order for reproducible output: by type in the order of `Data`, then by value.
  /// Three-way, so that arrays of arrays cost what they hold: with `<` alone each level of nesting would be compared twice.
  friend std::partial_ordering operator<=>(const Value& a, const Value& b);

  /// The value as compact JSON text (strings quoted and escaped, non-ASCII kept as UTF-8; doubles so that they read back the same).
  [[nodiscard]] std::string to_json() const;

 private:
  [[no_unique_address]] Data data_;  // leaves the flag room behind it, which lists of many values notice
  bool object_ = false;
};

[[nodiscard]] std::size_t hash_value(const Value& value);
[[nodiscard]] std::size_t hash_string(std::string_view text);  ///< of a string value, without building it

/// The values of one history that are not small non-negative integers, each once.
class ValueTable {
 public:
  ValueTable();
  ValueTable(const ValueTable&) = delete;
  ValueTable& operator=(const ValueTable&) = delete;
  ValueTable(ValueTable&&) = default;
  ValueTable& operator=(ValueTable&&) = default;

  [[nodiscard]] ValueId intern(const Value& value);
  /// The same, but takes a new value over instead of copying it.
  [[nodiscard]] ValueId intern_moved(Value&& value);
  /// Without building a Value for the commonest cases.
  [[nodiscard]] ValueId intern_int(std::int64_t value);
  [[nodiscard]] ValueId intern_string(std::string_view value);

  /// The id of a value that is already known, or false.
  [[nodiscard]] bool find(const Value& value, ValueId& id) const;
  [[nodiscard]] Value at(ValueId id) const;
  /// The same without copying what may be a long list; `small` is room for a value that stands in no table.
  [[nodiscard]] const Value& at(ValueId id, Value& small) const { return is_small(id) ? small = at(id) : entry(id); }
  [[nodiscard]] std::size_t size() const { return by_id_.size(); }  ///< entries, of which null is the first
  /// Precondition: !is_small(id).
  [[nodiscard]] const Value& entry(ValueId id) const;
  [[nodiscard]] static constexpr bool is_small(ValueId id) { return (static_cast<std::uint32_t>(id) & 0x80000000u) == 0; }

 private:
  struct Slot {
    std::uint32_t hash = 0;
    std::uint32_t id = 0;  // 0: empty
  };

  /// The slot of the entry that `is_wanted`, or the empty one where it belongs.
  template <class Wanted>
  [[nodiscard]] std::size_t slot_of(std::uint32_t hash, const Wanted& is_wanted) const;
  template <class Wanted, class Make>
  [[nodiscard]] ValueId find_or_add(std::size_t hash, const Wanted& is_wanted, const Make& make);

  std::deque<Value> by_id_;  // entries stay in place when the table grows or is moved
  std::vector<Slot> slots_;  // open addressing; a power of two, at most half full
};

}  // namespace clio
