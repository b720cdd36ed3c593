#include "checker/history/value_bytes.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

namespace clio {
namespace {

std::string bytes_of(const Value& value) {
  std::string bytes;
  value_bytes::write(value, bytes);
  return bytes;
}

/// Few different ones, so that many are equal.
Value random_value(std::mt19937& dice, int depth) {
  const auto roll = [&](unsigned sides) { return dice() % sides; };
  switch (roll(depth == 0 ? 6 : 8)) {
    case 0: return {};
    case 1: return roll(2) == 0;
    case 2: return static_cast<std::int64_t>(roll(3)) * 100 - 100;
    case 3: return roll(2) == 0 ? 0.5 : 1e300;
    case 4: return std::string(roll(3), 'a');
    case 5: return std::to_string(1 + roll(2));
    case 6: {
      Value::Array list;
      for (unsigned size = roll(3); list.size() < size;) list.push_back(random_value(dice, depth - 1));
      return list;
    }
    default: {
      Value::Members members;
      for (const char* const name : {"1", "2", "b"}) {
        if (roll(2) == 0) members.emplace_back(name, random_value(dice, depth - 1));
      }
      return Value::object(std::move(members));
    }
  }
}

/// The same with every object that has the names 1 .. n as a list.
Value with_lists(const Value& value) {
  Value::Array list;
  if (const Value::Array* const items = value.as_array()) {
    for (const Value& item : *items) list.push_back(with_lists(item));
    return list;
  }
  if (!value.is_object()) return value;
  Value::Members members;
  value.each_member([&](const std::string& name, const Value& member) { members.emplace_back(name, with_lists(member)); });
  for (const Value* next = value.member("1"); next != nullptr; next = value.member(std::to_string(list.size() + 1)))
    list.push_back(with_lists(*next));
  return list.size() == members.size() ? Value(list) : Value::object(std::move(members));
}

TEST(ValueBytes, AreEqualWhereValuesAre) {
  std::mt19937 dice(7);
  int equal = 0;
  for (int i = 0; i < 20'000; ++i) {
    const Value a = random_value(dice, 2), b = random_value(dice, 2);
    EXPECT_EQ(bytes_of(a) == bytes_of(b), with_lists(a) == with_lists(b)) << a.to_json() << " " << b.to_json();
    EXPECT_EQ(value_bytes::value_of(bytes_of(a)), with_lists(a)) << a.to_json();
    equal += bytes_of(a) == bytes_of(b) ? 1 : 0;
  }
  EXPECT_GT(equal, 100);
}

TEST(ValueBytes, SortListsWhateverOrderTheyCameIn) {
  std::mt19937 dice(7);
  for (int i = 0; i < 2'000; ++i) {
    Value::Array list;
    const int depth = i % 2;  // numbers and texts alone are sorted differently
    for (int size = i % 9; size > 0; --size)
      list.push_back(depth == 0 ? Value(static_cast<std::int64_t>(dice() % 400)) : random_value(dice, depth));
    std::string one = bytes_of(list);
    std::shuffle(list.begin(), list.end(), dice);
    std::string other = bytes_of(list);
    value_bytes::sort(one);
    value_bytes::sort(other);
    EXPECT_EQ(one, other);
    Value::Array sorted = *value_bytes::value_of(one).as_array();
    for (Value& value : list) value = with_lists(value);
    EXPECT_TRUE(std::ranges::is_permutation(sorted, list));
  }
}

TEST(ValueBytes, AreTakenApart) {
  const Value::Array list{1, "two", Value::Array{3, Value::object({{"four", 5}})}, -6};
  const std::string all = bytes_of(list);
  std::string_view rest = all;
  rest.remove_prefix(1 + sizeof(value_bytes::Sizes));
  for (const Value& element : list) EXPECT_EQ(value_bytes::take_value(rest), bytes_of(element));
  EXPECT_TRUE(rest.empty());
  EXPECT_EQ(value_bytes::integer_of(bytes_of(-6)), -6);
  EXPECT_EQ(value_bytes::integer_of(bytes_of("6")), std::nullopt);
}

}  // namespace
}  // namespace clio
