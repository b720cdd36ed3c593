// Tested by tests/checker/scans/request_test.cpp.
#include "checker/history/scan_rows.hpp"

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <utility>

namespace clio {
namespace {

const Value* member_among(const Value& row, std::initializer_list<const char*> names) {
  const auto name = std::ranges::find_if(names, [&](const char* one) { return row.member(one) != nullptr; });
  return name == names.end() ? nullptr : row.member(*name);
}

/// Nothing if the row has a further member, which may say that it is deleted or of another version.
std::optional<Value> pair_of(const Value& row) {
  const Value* const key = member_among(row, {"key", "Key", "k", "id"});
  const Value* const value = member_among(row, {"value", "Value", "val", "v"});
  std::size_t members = 0;
  row.each_member([&](const std::string&, const Value&) { ++members; });
  return key != nullptr && value != nullptr && members == 2 ? std::optional(Value(Value::Array{*key, *value})) : std::nullopt;
}

}  // namespace

KeysByName::KeysByName(const History& history) {
  const auto note = [&](const Value* key) {
    if (key == nullptr || key->is_null()) return;
    (key->as_string() != nullptr ? has_strings_ : has_integers_) = true;
  };
  for (std::size_t k = 0; k < history.key_count(); ++k) {
    const Value& key = history.key_name(id_at<KeyId>(k));
    note(&key);
    if (key.as_string() != nullptr) strings_.insert(*key.as_string());
    names_.insert(key.as_string() != nullptr ? *key.as_string() : key.to_json());
  }
  for (const auto& [name, initial] : history.header().initial_of) names_.insert(name);
  Value small;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (history.kind(id_at<OpId>(i)) != Kind::scan) continue;
    for (const char* bound : {"from", "to", "prefix"}) note(history.values().at(history.expected(id_at<OpId>(i)), small).member(bound));
  }
}

Value KeysByName::key(const std::string& name) const {
  if (strings_.contains(name) || (has_strings_ && !has_integers_)) return name;
  std::int64_t number = 0;
  std::uint64_t large = 0;
  std::from_chars(name.data(), name.data() + name.size(), number);
  std::from_chars(name.data(), name.data() + name.size(), large);
  return std::to_string(number) == name ? Value(number) : std::to_string(large) == name ? Value(large) : Value(name);
}

std::optional<Value> rows_as_pairs(const History& history, OpId scan, std::optional<KeysByName>& keys) {
  Value small;
  const Value& rows = history.values().at(history.value(scan), small);
  Value::Array pairs;
  if (rows.is_object()) {
    if (!keys) keys.emplace(history);
    bool are_known = true;
    rows.each_member([&](const std::string& name, const Value& value) {
      are_known = are_known && keys->is_known(name);
      pairs.emplace_back(Value::Array{keys->key(name), value});
    });
    if (!are_known) return std::nullopt;
    std::ranges::sort(pairs);
    const Value* const descending = history.values().at(history.expected(scan), small).member("descending");
    if (descending != nullptr && *descending == Value(true)) std::ranges::reverse(pairs);
    return Value(std::move(pairs));
  }
  if (rows.as_array() == nullptr || rows.as_array()->empty()) return std::nullopt;
  for (const Value& row : *rows.as_array()) {
    std::optional<Value> pair = pair_of(row);
    if (!pair) return std::nullopt;
    pairs.push_back(*std::move(pair));
  }
  return Value(std::move(pairs));
}

}  // namespace clio
