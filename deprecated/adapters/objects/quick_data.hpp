#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/value.hpp"
#include "checker/history/value_bytes.hpp"

/// Representations of Lua values, for operations that ran without the Lua interpreter (quick_object.hpp), and their serialization.
namespace clio::lua {

/// Thrown for cases that only real Lua can handle: an implicit type conversion, a runtime error, or a gap in a list.
struct Unclear {};
inline void expect_clear(bool clear) {
  if (!clear) throw Unclear();
}

struct Table;

/// A Lua value. It does not own its string or table.
struct Datum {
  enum Type : std::uint32_t { nil, boolean, integer, number, text, table, null, blocked } type = nil;
  std::uint32_t size = 0;  ///< the length of a string
  union {
    std::int64_t whole = 0;  ///< an integer, or 0 or 1 for a boolean
    double real;
    const char* begins;
    Table* held;
  };

  Datum() = default;
  explicit Datum(Type of) : type(of) {}
  explicit Datum(bool truth) : type(boolean), whole(truth ? 1 : 0) {}
  explicit Datum(std::int64_t value) : type(integer), whole(value) {}
  explicit Datum(double value) : type(number), real(value) {}
  explicit Datum(std::string_view value) : type(text), size(static_cast<std::uint32_t>(value.size())), begins(value.data()) {}
  explicit Datum(Table* value) : type(table), held(value) {}
  [[nodiscard]] std::string_view as_text() const { return {begins, size}; }
  [[nodiscard]] bool holds() const { return type != nil && (type != boolean || whole != 0); }  ///< true unless nil or false
};

struct Member {
  std::string_view name;
  Datum value;
};

/// A growable array whose elements are allocated in a Heap.
template <class Element>
struct Row {
  Element* first = nullptr;
  std::uint32_t size = 0, room = 0;
  [[nodiscard]] Element* begin() const { return first; }
  [[nodiscard]] Element* end() const { return first + size; }
};

struct Table {
  Row<Datum> list;             ///< the elements at the keys 1, 2, ...
  Row<Member> members;         ///< sorted by name
  std::uint32_t in_state = 0;  ///< 1 if the table was deserialized from, or serialized into, a state; else 0
  bool unordered = false;

  /// Returns nil if there is no such field.
  [[nodiscard]] Datum member(std::string_view name) const {
    const Member* const found = std::find_if(members.begin(), members.end(), [&](const Member& one) { return one.name == name; });
    return found != members.end() ? found->value : Datum();
  }
  [[nodiscard]] Datum at(const Datum& key) const {
    if (key.type == Datum::text) return member(key.as_text());
    if (key.type == Datum::nil) return {};
    expect_clear(key.type == Datum::integer);
    return key.whole >= 1 && key.whole <= list.size ? list.first[key.whole - 1] : Datum();
  }
};

/// Owns the state that an operation works on, and all values that the operation creates.
class [[deprecated("use Value and value_bytes.hpp")]] Heap {
 public:
  /// Begins an operation: deserializes `state` and returns it. Invalidates all values from earlier operations.
  [[nodiscard]] Datum begin(std::string_view state) {
    bytes_ = state;
    blocks_.clear();
    std::string_view unread = bytes_;
    return state_ = read(unread);
  }
  /// Ends the operation and returns the serialized state. The bytes remain valid until the next call.
  [[nodiscard]] std::string_view end() {
    bytes_.clear();
    write(state_, Part::state, 0, bytes_);
    return bytes_;
  }
  /// Serializes an operation's result, and sorts it if it is a list that is marked as unordered. The bytes remain valid until the next
  /// call. An empty return value means that the result has the same bytes as the state.
  [[nodiscard]] std::string_view tell(const Datum& answer) {
    answer_.clear();
    write(answer, Part::answer, 0, answer_);
    if (answer.type == Datum::table && answer.held->unordered) value_bytes::sort(answer_);
    return answer_;
  }

  [[nodiscard]] Table* table() { return new (room_for<Table>(1)) Table(); }
  [[nodiscard]] Datum joined(std::string_view first, std::string_view second = {}) {
    char* const both = room_for<char>(first.size() + second.size());
    std::copy(second.begin(), second.end(), std::copy(first.begin(), first.end(), both));
    return Datum(std::string_view(both, first.size() + second.size()));
  }
  [[nodiscard]] Datum copy(const Value& value) {
    if (const std::int64_t* const integer = value.as_int()) return Datum(*integer);
    if (const std::string* const text = value.as_string()) return joined(*text);
    if (const bool* const truth = value.as_bool()) return Datum(*truth);
    if (const double* const number = std::get_if<double>(&value.data())) return Datum(*number);
    if (const std::uint64_t* const large = std::get_if<std::uint64_t>(&value.data())) return Datum(static_cast<double>(*large));
    if (value.is_null()) return Datum(Datum::null);
    Table* const made = table();
    value.each_member([&](const std::string& name, const Value& member) { set(*made, joined(name), copy(member)); });
    if (const Value::Array* const elements = value.as_array()) {
      for (const Value& element : *elements) insert(*made, made->list.size, copy(element));
    }
    return Datum(made);
  }

  void set(Table & table, const Datum& key, const Datum& value) {
    if (key.type == Datum::text) return set_member(table.members, {key.as_text(), value});
    expect_clear(key.type == Datum::integer);
    const std::uint64_t place = static_cast<std::uint64_t>(key.whole) - 1;
    if (place >= table.list.size) {
      if (value.type != Datum::nil) insert(table, place, value);
    } else if (value.type != Datum::nil) {
      table.list.first[place] = value;
    } else {
      expect_clear(place + 1 == table.list.size);  // removing any other element would leave a gap in the list
      --table.list.size;
    }
  }
  /// `place` is 0-based.
  void insert(Table & table, std::size_t place, const Datum& value) {
    expect_clear(place <= table.list.size && value.type != Datum::nil);
    insert(table.list, place, value);
  }
  Datum remove(Table & table, std::size_t place) {
    expect_clear(place < table.list.size);
    const Datum removed = table.list.first[place];
    erase(table.list, place);
    return removed;
  }
  void mark_unordered(Table & table) { table.unordered = true; }

  template <class Element>
  [[nodiscard]] Element* room_for(std::size_t count) {
    return reinterpret_cast<Element*>(blocks_.emplace_back(std::make_unique<std::byte[]>(count * sizeof(Element))).get());
  }

 private:
  enum class Part : std::uint8_t { state, answer };

  template <class Element>
  void insert(Row<Element> & row, std::size_t place, Element element) {
    if (row.size == row.room) {
      row.room = std::max(2 * row.room, std::uint32_t{4});
      Element* const larger = room_for<Element>(row.room);
      std::copy(row.begin(), row.end(), larger);
      row.first = larger;
    }
    std::copy_backward(row.first + place, row.end(), row.end() + 1);
    row.first[place] = element;
    ++row.size;
  }
  template <class Element>
  static void erase(Row<Element> & row, std::size_t place) {
    std::copy(row.first + place + 1, row.end(), row.first + place);
    --row.size;
  }
  void set_member(Row<Member> & members, const Member& member) {
    const auto before = [&](const Member& other) { return other.name < member.name; };
    const auto place = static_cast<std::size_t>(std::partition_point(members.begin(), members.end(), before) - members.begin());
    if (place < members.size && members.first[place].name == member.name) erase(members, place);
    if (member.value.type != Datum::nil) insert(members, place, member);
  }

  /// Deserializes the first value and removes it from `bytes`.
  Datum read(std::string_view & bytes) {
    if (!bytes.starts_with('{')) {
      const std::string_view plain = value_bytes::take_value(bytes);
      expect_clear(plain.find_first_of("(&ru") != 0);
      return copy(value_bytes::value_of(plain));
    }
    bytes.remove_prefix(1);
    const auto sizes = value_bytes::take<value_bytes::Sizes>(bytes);
    Table* const made = table();
    made->in_state = 1;
    for (std::uint32_t i = 0; i < sizes.list; ++i) insert(*made, i, read(bytes));
    for (std::uint32_t i = 0; i < sizes.others; ++i) {
      const Datum name = read(bytes);
      set(*made, name, read(bytes));
    }
    return Datum(made);
  }
  static void write(const Datum& datum, Part part, int depth, std::string& out) {
    constexpr double kWholeMax = 9007199254740992.0;  // 2^53; above it, different integers can round to the same double
    switch (datum.type) {
      case Datum::nil:
      case Datum::null: return value_bytes::write(Value(), out);
      case Datum::boolean: return value_bytes::write(Value(datum.holds()), out);
      case Datum::integer: return value_bytes::write_integer(datum.whole, out);
      case Datum::number:
        expect_clear(std::abs(datum.real) < kWholeMax);
        if (datum.real == std::trunc(datum.real)) return value_bytes::write_integer(static_cast<std::int64_t>(datum.real), out);
        return value_bytes::write_number(datum.real, out);
      case Datum::text: return value_bytes::write_text(datum.as_text(), out);
      case Datum::table: return write(*datum.held, part, depth, out);
      case Datum::blocked: throw Unclear();
    }
  }
  static void write(Table & table, Part part, int depth, std::string& out) {
    constexpr int kNestedMax = 30;
    expect_clear((table.list.size == 0 || table.members.size == 0) && depth < kNestedMax);
    expect_clear(part == Part::state || depth == 0 || !table.unordered);
    if (part == Part::state) table.in_state = 1;
    char head[value_bytes::kHeadBytesMax];
    out.append(head, value_bytes::put('{', value_bytes::Sizes{table.list.size, table.members.size}, head));
    for (const Datum& element : table.list) write(element, part, depth + 1, out);
    for (const Member& member : table.members) {
      expect_clear(member.name != "1");  // the name "1" might stand for the first element of a list
      value_bytes::write_text(member.name, out);
      write(member.value, part, depth + 1, out);
    }
  }

  std::vector<std::unique_ptr<std::byte[]>> blocks_;
  Datum state_;
  std::string bytes_, answer_;
};

}  // namespace clio::lua
