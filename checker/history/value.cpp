#include "checker/history/value.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <type_traits>
#include <utility>

#include "checker/support/assert.hpp"
#include "checker/support/decimal.hpp"
#include "checker/support/unprintable.hpp"

namespace clio {
namespace {

constexpr std::uint32_t kTableBit = 0x80000000u;
constexpr std::uint64_t kSignedLimit = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());

std::size_t mix(std::size_t seed, std::size_t h) {
  return (seed ^ (h + 0x9e3779b97f4a7c15ULL + (seed << 6) + (seed >> 2))) * 0xff51afd7ed558ccdULL;
}

std::size_t hash_int(std::int64_t i) { return mix(2, std::hash<std::int64_t>{}(i)); }

std::uint32_t folded_hash(std::uint64_t hash) { return static_cast<std::uint32_t>(hash * 0x9e3779b97f4a7c15ULL >> 32); }

void write_string(std::string& out, std::string_view text) {
  out += '"';
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    switch (c) {
      case '"': out += "\\\""; break;
      case '\\': out += "\\\\"; break;
      case '\n': out += "\\n"; break;
      case '\r': out += "\\r"; break;
      case '\t': out += "\\t"; break;
      default:
        if (c >= 0x20 && c < 0x7F) {  // most are
          out += c;
        } else if (const Unprintable escaped = unprintable_at(text, i); escaped.bytes != 0) {
          append_escape(out, escaped.character);
          i += escaped.bytes - 1;
        } else {
          out += c;
        }
    }
  }
  out += '"';
}

void write_json(std::string& out, const Value& value) {
  struct Writer {
    std::string& out;
    void operator()(std::monostate) const { out += "null"; }
    void operator()(bool b) const { out += b ? "true" : "false"; }
    void operator()(std::int64_t i) const { out += std::to_string(i); }
    void operator()(std::uint64_t u) const { out += std::to_string(u); }
    void operator()(double d) const {
      const std::string text = decimal_text(d);
      out += text;
      if (text.find_first_of(".e") == std::string::npos) out += ".0";  // not an integer of over 64 bits
    }
    void operator()(const std::string& s) const { write_string(out, s); }
    bool object;
    void operator()(const Value::Array& a) const {
      if (object) {
        for (std::size_t i = 0; i < a.size(); i += 2) {
          out += i == 0 ? "{" : ",";
          write_json(out, a[i]);
          out += ':';
          write_json(out, a[i + 1]);
        }
        out += a.empty() ? "{}" : "}";
        return;
      }
      out += '[';
      for (std::size_t i = 0; i < a.size(); ++i) {
        if (i != 0) out += ',';
        write_json(out, a[i]);
      }
      out += ']';
    }
  };
  std::visit(Writer{out, value.is_object()}, value.data());
}

}  // namespace

Value::Value(std::uint64_t u) {
  if (u <= kSignedLimit) {
    data_ = static_cast<std::int64_t>(u);
  } else {
    data_ = u;
  }
}

Value::Value(double d) {
  CLIO_ASSERT(std::isfinite(d));
  constexpr double kTwo63 = 9223372036854775808.0;
  if (d == std::floor(d) && d >= -kTwo63 && d < 2 * kTwo63) {
    if (d < kTwo63) {
      data_ = static_cast<std::int64_t>(d);
    } else {
      data_ = static_cast<std::uint64_t>(d);
    }
  } else {
    data_ = d;
  }
}

Value Value::object(Members members) {
  const auto before = [](const auto& a, const auto& b) { return a.first < b.first; };
  if (!std::is_sorted(members.begin(), members.end(), before)) std::sort(members.begin(), members.end(), before);
  Array flat;
  flat.reserve(2 * members.size());
  for (auto& [name, value] : members) {
    flat.emplace_back(std::move(name));
    flat.push_back(std::move(value));
  }
  return sorted_object(std::move(flat));
}

Value Value::sorted_object(Array names_and_values) {
  Value object(std::move(names_and_values));
  object.object_ = true;
  return object;
}

const Value* Value::member(std::string_view name) const {
  const Array* const flat = object_ ? std::get_if<Array>(&data_) : nullptr;
  for (std::size_t i = 0; flat != nullptr && i < flat->size(); i += 2) {
    if (*(*flat)[i].as_string() == name) return &(*flat)[i + 1];
  }
  return nullptr;
}

// Spelled out, since not every standard library orders variants, strings and vectors this way.
std::partial_ordering operator<=>(const Value& a, const Value& b) {
  if (a.data_.index() != b.data_.index()) return a.data_.index() <=> b.data_.index();
  const std::partial_ordering by_data = std::visit(
      [&](const auto& one) -> std::partial_ordering {
        using Held = std::remove_cvref_t<decltype(one)>;
        const Held& other = *std::get_if<Held>(&b.data_);
        if constexpr (std::is_same_v<Held, std::monostate>) {
          return std::partial_ordering::equivalent;
        } else if constexpr (std::is_same_v<Held, std::string>) {
          return one.compare(other) <=> 0;
        } else if constexpr (std::is_same_v<Held, Value::Array>) {
          for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
            if (const std::partial_ordering by_element = one[i] <=> other[i]; by_element != 0) return by_element;
          }
          return one.size() <=> other.size();
        } else {
          return one <=> other;
        }
      },
      a.data_);
  return by_data != 0 ? by_data : a.object_ <=> b.object_;
}

std::string Value::to_json() const {
  std::string out;
  write_json(out, *this);
  return out;
}

std::size_t hash_string(std::string_view text) { return mix(5, std::hash<std::string_view>{}(text)); }

std::size_t hash_value(const Value& value) {
  struct Hasher {
    std::size_t operator()(std::monostate) const { return mix(0, 0); }
    std::size_t operator()(bool b) const { return mix(1, b ? 1 : 0); }
    std::size_t operator()(std::int64_t i) const { return hash_int(i); }
    std::size_t operator()(std::uint64_t u) const { return mix(3, std::hash<std::uint64_t>{}(u)); }
    std::size_t operator()(double d) const { return mix(4, std::hash<double>{}(d)); }
    std::size_t operator()(const std::string& s) const { return hash_string(s); }
    std::size_t operator()(const Value::Array& a) const {
      std::size_t h = mix(6, a.size());
      for (const Value& v : a) h = mix(h, hash_value(v));
      return h;
    }
  };
  return std::visit(Hasher{}, value.data());
}

ValueTable::ValueTable() : slots_(16) { CLIO_ASSERT(intern(Value{}) == kNull); }

template <class Wanted>
std::size_t ValueTable::slot_of(std::uint32_t hash, const Wanted& is_wanted) const {
  const std::size_t mask = slots_.size() - 1;
  std::size_t at = hash & mask;
  while (slots_[at].id != 0 && (slots_[at].hash != hash || !is_wanted(by_id_[slots_[at].id & ~kTableBit]))) at = (at + 1) & mask;
  return at;
}

template <class Wanted, class Make>
ValueId ValueTable::find_or_add(std::size_t full_hash, const Wanted& is_wanted, const Make& make) {
  if (2 * (by_id_.size() + 1) > slots_.size()) {
    for (const Slot& old : std::exchange(slots_, std::vector<Slot>(2 * slots_.size()))) {
      if (old.id != 0) slots_[slot_of(old.hash, [](const Value&) { return false; })] = old;
    }
  }
  const std::uint32_t hash = folded_hash(full_hash);
  Slot& slot = slots_[slot_of(hash, is_wanted)];
  if (slot.id == 0) {
    CLIO_ASSERT(by_id_.size() < kTableBit - 1);
    by_id_.push_back(make());
    slot = {hash, kTableBit | static_cast<std::uint32_t>(by_id_.size() - 1)};
  }
  return static_cast<ValueId>(slot.id);
}

ValueId ValueTable::intern(const Value& value) {
  if (const std::int64_t* i = value.as_int()) return intern_int(*i);
  return find_or_add(hash_value(value), [&](const Value& entry) { return entry == value; }, [&] { return value; });
}

ValueId ValueTable::intern_moved(Value&& value) {
  if (const std::int64_t* i = value.as_int()) return intern_int(*i);
  return find_or_add(hash_value(value), [&](const Value& entry) { return entry == value; }, [&] { return std::move(value); });
}

ValueId ValueTable::intern_int(std::int64_t value) {
  if (value >= 0 && value < std::int64_t{kTableBit}) return static_cast<ValueId>(static_cast<std::uint32_t>(value));
  return find_or_add(hash_int(value), [&](const Value& entry) { return entry.as_int() && *entry.as_int() == value; }, [&] { return Value(value); });
}

ValueId ValueTable::intern_string(std::string_view value) {
  const auto is_wanted = [&](const Value& entry) { return entry.as_string() && *entry.as_string() == value; };
  return find_or_add(hash_string(value), is_wanted, [&] { return Value(std::string(value)); });
}

bool ValueTable::find(const Value& value, ValueId& id) const {
  if (const std::int64_t* i = value.as_int(); i && *i >= 0 && *i < std::int64_t{kTableBit}) {
    id = static_cast<ValueId>(static_cast<std::uint32_t>(*i));
    return true;
  }
  const Slot& slot = slots_[slot_of(folded_hash(hash_value(value)), [&](const Value& entry) { return entry == value; })];
  if (slot.id == 0) return false;
  id = static_cast<ValueId>(slot.id);
  return true;
}

Value ValueTable::at(ValueId id) const {
  if (is_small(id)) return Value(static_cast<std::int64_t>(static_cast<std::uint32_t>(id)));
  return entry(id);
}

const Value& ValueTable::entry(ValueId id) const {
  const std::uint32_t position = static_cast<std::uint32_t>(id) & ~kTableBit;
  CLIO_ASSERT(!is_small(id) && position < by_id_.size());
  return by_id_[position];
}

}  // namespace clio
