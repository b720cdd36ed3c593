// Nothing is freed but everything at once: a call that leaves the state alone gives back all that it made, and otherwise the state is read
// anew when a block is full. Tested by tests/objects/quick_test.cpp.
#include "adapters/objects/quick_data.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <new>
#include <utility>

#include "checker/history/value_bytes.hpp"

namespace clio::lua {
namespace {

constexpr int kNestedMax = 30;
constexpr std::size_t kFirstBlock = std::size_t{8} << 10, kBytesMax = std::size_t{32} << 20;
constexpr double kWholeMax = 9007199254740992.0;  // beyond, several integers are one number

Member* place_of(const Table& table, std::string_view name) {
  constexpr std::size_t kFew = 8;
  if (table.members.size <= kFew) {
    Member* const same = std::find_if(table.members.begin(), table.members.end(), [&](const Member& other) { return other.name == name; });
    if (same != table.members.end()) return same;
  }
  return std::partition_point(table.members.begin(), table.members.end(), [&](const Member& other) { return other.name < name; });
}

template <class Element>
void erase(Row<Element>& row, Element* element) {
  std::copy(element + 1, row.end(), element);
  --row.size;
}

template <class Plain>
Plain take_plain(const char*& bytes) {
  Plain plain;
  std::memcpy(&plain, std::exchange(bytes, bytes + sizeof plain), sizeof plain);
  return plain;
}

std::string_view take_text(const char*& bytes) {
  const auto size = take_plain<std::uint32_t>(bytes);
  return {std::exchange(bytes, bytes + size), size};
}

}  // namespace

Datum Table::member(std::string_view name) const {
  const Member* const found = place_of(*this, name);
  return found != members.end() && found->name == name ? found->value : Datum();
}

Datum Table::at(const Datum& key) const {
  if (key.type == Datum::text) return member(key.as_text());
  if (key.type == Datum::nil) return {};
  expect_clear(key.type == Datum::integer);
  const auto place = static_cast<std::uint64_t>(key.whole) - 1;
  return place < list.size ? list.first[place] : Datum();
}

/// Writes the bytes that StateText would.
class Heap::Writer {
 public:
  /// `state`: its number; 0: this is an answer.
  Writer(std::string& out, std::uint32_t state) : out_(out), state_(state), next_(out.data()), end_(next_ + out.size()) {}

  /// Whether no operation can tell what was written from the same read back.
  bool write(const Datum& whole) {
    value(whole, 0);
    out_.resize(static_cast<std::size_t>(next_ - out_.data()));
    return as_if_read_;
  }

 private:
  void make_room(std::size_t bytes) {
    if (bytes <= static_cast<std::size_t>(end_ - next_)) return;
    const auto size = static_cast<std::size_t>(next_ - out_.data());
    expect_clear(size + bytes < kBytesMax);
    out_.resize(size + bytes + size / 2);
    next_ = out_.data() + size;
    end_ = out_.data() + out_.size();
  }
  void text(std::string_view written) {
    make_room(value_bytes::kHeadBytesMax + written.size());
    next_ = std::copy(written.begin(), written.end(), value_bytes::put('s', static_cast<std::uint32_t>(written.size()), next_));
  }
  void value(const Datum& datum, int depth) {
    make_room(value_bytes::kHeadBytesMax);
    if (datum.type == Datum::integer)
      next_ = value_bytes::put_integer(datum.whole, next_);
    else
      other(datum, depth);
  }
  void other(const Datum& datum, int depth) {
    expect_clear(datum.type != Datum::blocked);
    if (datum.type == Datum::text) return text(datum.as_text());
    if (datum.type == Datum::table) return table(*datum.held, depth);
    if (datum.type == Datum::number) return number(datum.real);
    *next_++ = datum.type != Datum::boolean ? 'n' : datum.whole != 0 ? 't' : 'f';
  }
  void number(double real) {
    expect_clear(std::abs(real) < kWholeMax);
    const bool whole = real == std::trunc(real);
    as_if_read_ = as_if_read_ && !whole;
    next_ = whole ? value_bytes::put_integer(static_cast<std::int64_t>(real), next_) : value_bytes::put('d', real, next_);
  }
  void table(Table& written, int depth) {
    expect_clear((written.list.size == 0 || written.members.size == 0) && depth < kNestedMax);
    if (state_ == 0) expect_clear(depth == 0 || !written.unordered);
    if (state_ != 0 && (std::exchange(written.in_state, state_) == state_ || written.unordered)) as_if_read_ = false;
    next_ = value_bytes::put('{', value_bytes::Sizes{written.list.size, written.members.size}, next_);
    for (const Datum& element : written.list) value(element, depth + 1);
    for (const Member& member : written.members) {
      expect_clear(member.name != "1");  // perhaps the first of a list
      text(member.name);
      value(member.value, depth + 1);
    }
  }

  std::string& out_;
  const std::uint32_t state_;
  char *next_, *end_;
  bool as_if_read_ = true;
};

void Heap::add_block(std::size_t bytes) {
  const std::size_t size = std::max({kFirstBlock, 2 * block_size_, bytes});
  expect_clear(size <= kBytesMax);
  std::unique_ptr<std::byte[]> block(new std::byte[size]);  // without zeros
  blocks_.push_back(std::move(block));
  block_size_ = size;
  top_ = {blocks_.back().get(), blocks_.back().get() + block_size_};
}

Datum Heap::begin(std::string_view state) {
  const auto roomy = [&] { return 2 * static_cast<std::size_t>(top_.end - top_.next) > block_size_; };
  if (!std::exchange(kept_, false) || blocks_.size() > 1 || !roomy() || state != bytes_) {
    bytes_ = state;
    if (!blocks_.empty()) blocks_.erase(blocks_.begin(), blocks_.end() - 1);
    if (!blocks_.empty()) top_.next = blocks_.back().get();
    number_ = 1;
    const char* bytes = joined(bytes_).begins;
    state_ = read(bytes);
    if (!roomy() && 2 * block_size_ <= kBytesMax) add_block(0);  // for the next time
  }
  before_ = top_;
  changed_ = marked_ = false;
  return state_;
}

std::string_view Heap::end() {
  kept_ = !changed_ || Writer(bytes_, ++number_).write(state_);
  if (!changed_ && top_.end == before_.end) top_ = before_;
  return bytes_;
}

std::string_view Heap::tell(const Datum& answer) {
  const bool table = answer.type == Datum::table;
  if (table && answer.held == state_.held && !marked_) return {};
  Writer(answer_, 0).write(answer);
  if (table && answer.held->unordered) value_bytes::sort(answer_);
  return answer_;
}

Table* Heap::table() { return new (room_for<Table>(1)) Table(); }

Datum Heap::joined(std::string_view first, std::string_view second) {
  char* const both = room_for<char>(first.size() + second.size());
  std::copy(second.begin(), second.end(), std::copy(first.begin(), first.end(), both));
  return Datum(std::string_view(both, first.size() + second.size()));
}

/// Takes off what begins the bytes, which stay where they are.
Datum Heap::read(const char*& bytes) {
  const auto next = [&] {  // most are numbers
    std::int64_t integer = 0;
    return value_bytes::take_integer(bytes, integer) ? Datum(integer) : read(bytes);
  };
  const char type = *bytes++;
  if (type == 'd') return Datum(take_plain<double>(bytes));
  if (type == 'n') return Datum(Datum::null);
  if (type == 't' || type == 'f') return Datum(type == 't');
  if (type == 's') return Datum(take_text(bytes));
  expect_clear(type == '{');
  const auto [size, others] = take_plain<value_bytes::Sizes>(bytes);
  Table* const made = table();
  made->in_state = number_;
  if (size != 0) made->list = {room_for<Datum>(size + 1), size, size + 1};
  for (Datum& element : made->list) element = next();
  if (others != 0) made->members = {room_for<Member>(others + 1), others, others + 1};
  for (Member& member : made->members) member.name = take_text(++bytes), member.value = next();
  return Datum(made);
}

Datum Heap::copy(const Value& value) {
  if (const std::int64_t* const integer = value.as_int()) return Datum(*integer);
  if (const std::string* const text = value.as_string()) return joined(*text);
  if (const bool* const truth = value.as_bool()) return Datum(*truth);
  if (const double* const number = std::get_if<double>(&value.data())) return Datum(*number);
  if (const std::uint64_t* const large = std::get_if<std::uint64_t>(&value.data())) return Datum(static_cast<double>(*large));
  if (value.is_null()) return Datum(Datum::null);
  Table* const made = table();
  value.each_member([&](const std::string& name, const Value& member) {
    insert(made->members, made->members.size, {joined(name).as_text(), copy(member)});
  });
  if (const Value::Array* const elements = value.as_array()) {
    for (const Value& element : *elements) insert(made->list, made->list.size, copy(element));
  }
  return Datum(made);
}

template <class Element>
void Heap::insert(Row<Element>& row, std::size_t place, const Element& element) {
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

void Heap::insert(Table& table, std::size_t place, const Datum& value) {
  expect_clear(place <= table.list.size && value.type != Datum::nil);
  touch(table);
  insert(table.list, place, value);
}

Datum Heap::remove(Table& table, std::size_t place) {
  expect_clear(place < table.list.size);
  touch(table);
  const Datum removed = table.list.first[place];
  erase(table.list, table.list.first + place);
  return removed;
}

void Heap::mark_unordered(Table& table) {
  touch(table);
  marked_ = table.unordered = true;
}

void Heap::set(Table& table, const Datum& key, const Datum& value) {
  touch(table);
  const bool removes = value.type == Datum::nil;
  if (key.type == Datum::text) {
    Member* const found = place_of(table, key.as_text());
    if (found == table.members.end() || found->name != key.as_text()) {
      if (!removes) insert(table.members, static_cast<std::size_t>(found - table.members.first), {key.as_text(), value});
    } else if (removes) {
      erase(table.members, found);
    } else {
      found->value = value;
    }
    return;
  }
  expect_clear(key.type == Datum::integer);
  const std::uint64_t place = static_cast<std::uint64_t>(key.whole) - 1, size = table.list.size;
  if (!removes && place < size) {
    table.list.first[place] = value;
  } else if (!removes) {
    insert(table, place, value);
  } else if (place < size) {
    expect_clear(place + 1 == size);  // else it leaves a gap
    --table.list.size;
  }
}

}  // namespace clio::lua
