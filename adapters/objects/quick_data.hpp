#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/value.hpp"

/// The values of operations that run without Lua (quick_object.hpp), and their way from bytes and back.
namespace clio::lua {

/// Thrown where Lua would do anything but the obvious: convert, raise an error, leave a gap in a list.
struct Unclear {};
inline void expect_clear(bool clear) {
  if (!clear) throw Unclear();
}

struct Table;

/// A value. Texts and tables stand elsewhere.
struct Datum {
  enum Type : std::uint32_t { nil, boolean, integer, number, text, table, null, blocked } type = nil;
  std::uint32_t size = 0;  ///< of a text
  union {
    std::int64_t whole = 0;  ///< of a boolean 0 or 1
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
  [[nodiscard]] bool holds() const { return type != nil && (type != boolean || whole != 0); }  ///< as a condition
};

struct Member {
  std::string_view name;
  Datum value;
};

/// Elements in a Heap.
template <class Element>
struct Row {
  Element* first = nullptr;
  std::uint32_t size = 0, room = 0;
  [[nodiscard]] Element* begin() const { return first; }
  [[nodiscard]] Element* end() const { return first + size; }
};

struct Table {
  Row<Datum> list;             ///< 1, 2, ...
  Row<Member> members;         ///< in the order of their names
  std::uint32_t in_state = 0;  ///< the number of the last state that it was part of; 0: none
  bool unordered = false;

  /// Nil where there is none.
  [[nodiscard]] Datum member(std::string_view name) const;
  [[nodiscard]] Datum at(const Datum& key) const;
};

/// All that operations make, and the state that they work on. It is kept from one call to the next, which often asks for it again.
class Heap {
 public:
  /// Begins a call: the state that these bytes are. What earlier calls made is void.
  [[nodiscard]] Datum begin(std::string_view state);
  /// Ends it: the bytes of the state as it is now, which are there until the next call.
  [[nodiscard]] std::string_view end();
  /// The bytes of an answer, likewise; one that is marked as unordered is sorted. Empty: those of the state.
  [[nodiscard]] std::string_view tell(const Datum& answer);

  [[nodiscard]] Table* table();
  [[nodiscard]] Datum joined(std::string_view first, std::string_view second = {});
  [[nodiscard]] Datum copy(const Value& value);

  void set(Table& table, const Datum& key, const Datum& value);
  /// Places count from 0.
  void insert(Table& table, std::size_t place, const Datum& value);
  Datum remove(Table& table, std::size_t place);
  void mark_unordered(Table& table);

  template <class Element>
  [[nodiscard]] Element* room_for(std::size_t count) {
    const std::size_t bytes = (count * sizeof(Element) + 7) / 8 * 8;
    if (bytes > static_cast<std::size_t>(top_.end - top_.next)) add_block(bytes);
    top_.next += bytes;
    return reinterpret_cast<Element*>(top_.next - bytes);
  }

 private:
  struct Top {
    std::byte *next = nullptr, *end = nullptr;
  };
  class Writer;

  void add_block(std::size_t bytes);
  [[nodiscard]] Datum read(const char*& bytes);
  template <class Element>
  void insert(Row<Element>& row, std::size_t place, const Element& element);
  void touch(const Table& table) { changed_ = changed_ || table.in_state != 0; }

  std::vector<std::unique_ptr<std::byte[]>> blocks_;
  std::size_t block_size_ = 0;  // of the last one
  Top top_, before_;            // now, and before this call
  Datum state_;
  std::uint32_t number_ = 0;  // of the state
  bool kept_ = false;         // state_ is what reading bytes_ would give
  bool changed_ = false, marked_ = false;
  std::string bytes_, answer_;
};

}  // namespace clio::lua
