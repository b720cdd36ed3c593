// General JSON by simdjson's DOM parser (Langdale and Lemire, "Parsing Gigabytes of JSON per Second", VLDB Journal 28, 2019).
//
// simdjson accepts some texts that Clio refuses: a name twice in one object, deep nesting, a number that vanishes in a double, half of a
// surrogate pair, and in later versions a byte-order mark. Whatever may be one of these is left to the careful reader.
// Invariant: a text that is read here gives the same tree there. Tested by tests/adapters/fast_json_test.cpp.
#include "base/json/fast_json.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/json/json_elements.hpp"

namespace clio {
namespace {

constexpr std::size_t kFastBytesMax = std::size_t{1} << 20;  // each thread keeps buffers of about 15 times its longest text

bool may_have_surrogate(std::string_view text) {
  for (std::size_t at = text.find("\\u"); at != std::string_view::npos; at = text.find("\\u", at + 2)) {
    if (at + 2 < text.size() && (text[at + 2] | 0x20) == 'd') return true;
  }
  return false;
}

/// Sorts the members from `first` on by name, and answers whether all names differ.
bool sort_by_name(std::vector<fast_json::Member>& members, std::size_t first) {
  const auto begin = members.begin() + static_cast<std::ptrdiff_t>(first);
  // The first letters mostly decide. simdjson ends every string with a zero, so an empty name has one too.
  const auto letter = [](const fast_json::Member& member) { return static_cast<unsigned char>(*member.first.data()); };
  const auto before = [&](const fast_json::Member& a, const fast_json::Member& b) {
    return letter(a) != letter(b) ? letter(a) < letter(b) : a.first < b.first;
  };
  std::sort(begin, members.end(), before);
  return std::adjacent_find(begin, members.end(), std::not_fn(before)) == members.end();
}

/// The members of the objects that are being read, one object behind the other.
std::vector<fast_json::Member>& open_members() {
  thread_local std::vector<fast_json::Member> members;
  return members;
}

/// Appends the members of an object to open_members(), and answers where they begin.
std::size_t open_object(fast_json::Element object) {
  std::vector<fast_json::Member>& members = open_members();
  const std::size_t first = members.size();
  const simdjson::dom::object fields = object.get_object().value_unsafe();
  for (const auto [name, element] : fields) members.emplace_back(name, element);
  return first;
}

bool fill_tree(fast_json::Element element, std::size_t depth, Json& tree) {
  if (depth > kJsonDepthMax) return false;
  if (simdjson::dom::array items; element.get(items) == simdjson::SUCCESS) {
    tree.type = Json::Type::array;
    tree.items.reserve(items.size());
    for (const fast_json::Element item : items) {
      if (!fill_tree(item, depth + 1, tree.items.emplace_back())) return false;
    }
    return true;
  }
  if (simdjson::dom::object members; element.get(members) == simdjson::SUCCESS) {
    tree.type = Json::Type::object;
    const std::size_t first = open_object(element);
    if (!sort_by_name(open_members(), first)) return false;
    open_members().resize(first);
    tree.members.reserve(members.size());
    for (const auto [name, value] : members) {
      Json::Member& member = tree.members.emplace_back();
      member.name = name;
      if (name == "version" && value.type() == simdjson::dom::element_type::DOUBLE) return false;  // it needs Json::literal
      if (!fill_tree(value, depth + 1, member.value)) return false;
    }
    return true;
  }
  if (!element.is_null())
    tree.type = element.is_string() ? Json::Type::string : element.is_bool() ? Json::Type::boolean : Json::Type::number;
  return fast_json::read_value(element, depth, tree.scalar);
}

}  // namespace

bool fast_json::parse(std::string_view text, Element& root) {
  if (text.size() > kFastBytesMax || text.starts_with('\xEF') || may_have_surrogate(text)) return false;
  thread_local simdjson::dom::parser parser;
  thread_local std::string padded;
  if (padded.size() < text.size() + simdjson::SIMDJSON_PADDING) padded.resize(text.size() + simdjson::SIMDJSON_PADDING);
  *std::ranges::copy(text, padded.begin()).out = ' ';
  open_members().clear();
  return parser.parse(padded.data(), text.size(), false).get(root) == simdjson::SUCCESS;
}

bool fast_json::read_value(Element element, std::size_t depth, Value& value) {
  using Type = simdjson::dom::element_type;
  if (depth > kJsonDepthMax) return false;
  // Assigning to a variant costs several times as much as making one.
  const auto set = [&](auto&& data) {
    std::destroy_at(&value);
    std::construct_at(&value, std::forward<decltype(data)>(data));
    return true;
  };
  switch (element.type()) {
    case Type::NULL_VALUE: return set(nullptr);
    case Type::BOOL: return set(element.get_bool().value_unsafe());
    case Type::INT64: return set(element.get_int64().value_unsafe());
    case Type::UINT64: return set(element.get_uint64().value_unsafe());
    case Type::DOUBLE: return std::isnormal(element.get_double().value_unsafe()) && set(element.get_double().value_unsafe());
    case Type::STRING: return set(std::string(element.get_string().value_unsafe()));
    case Type::OBJECT: return read_object(open_members(), open_object(element), depth + 1, value);
    case Type::ARRAY: {
      const simdjson::dom::array array = element.get_array().value_unsafe();
      Value::Array items;
      items.reserve(array.size());
      for (const Element item : array) {
        if (!read_value(item, depth + 1, items.emplace_back())) return false;
      }
      return set(std::move(items));
    }
    default: return false;  // a type that a later simdjson has added
  }
}

bool fast_json::read_object(std::vector<Member>& members, std::size_t first, std::size_t depth, Value& object) {
  if (!sort_by_name(members, first)) return false;
  Value::Array read;
  read.reserve(2 * (members.size() - first));
  for (std::size_t i = first; i < members.size(); ++i) {
    read.emplace_back(std::string(members[i].first));
    if (!read_value(members[i].second, depth, read.emplace_back())) return false;
  }
  members.resize(first);
  object = Value::sorted_object(std::move(read));
  return true;
}

bool parse_json_fast(std::string_view text, Json& tree) {
  fast_json::Element root;
  tree = {};
  return fast_json::parse(text, root) && fill_tree(root, 0, tree);
}

}  // namespace clio
