// Compares a wrong answer with a right one, so that a sentence can show only what differs. Tested by
// tests/checker/evidence/difference_test.cpp.

#include "checker/diagnose/difference.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "checker/wording/describe.hpp"

namespace clio {
namespace {

constexpr std::size_t kExcerptBefore = 8, kExcerptAfter = 16;  // bytes of a text around the first difference

bool is_empty_table(const Value& value) {
  const auto* const parts = std::get_if<Value::Array>(&value.data());
  return parts != nullptr && parts->empty();
}

/// The part of a long text around `position`, cut between characters.
std::string excerpt_of(const std::string& text, std::size_t position) {
  if (text.size() <= kExcerptBefore + kExcerptAfter) return whole_text(text);
  const auto character_at = [&](std::size_t at) {
    while (at > 0 && at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U) --at;
    return std::min(at, text.size());
  };
  const std::size_t begin = character_at(position - std::min(position, kExcerptBefore)), end = character_at(position + kExcerptAfter);
  return Value((begin > 0 ? "…" : "") + text.substr(begin, end - begin) + (end < text.size() ? "…" : "")).to_json();
}

/// The elements that each list has exactly once, in the order of the first.
Value::Array only_once_in_both(const Value::Array& first, const Value::Array& second) {
  const std::multiset<Value> in_first(first.begin(), first.end()), in_second(second.begin(), second.end());
  const auto once = [](const std::multiset<Value>& all, const Value& element) {
    const auto [begin, end] = all.equal_range(element);
    return begin != end && std::next(begin) == end;
  };
  Value::Array common;
  std::ranges::copy_if(first, std::back_inserter(common),
                       [&](const Value& element) { return once(in_first, element) && once(in_second, element); });
  return common;
}

class ValueComparison {
 public:
  std::vector<Difference> found;

  void compare(const Value& got, const Value& expected, const std::string& path) {
    if (got == expected || (is_empty_table(got) && is_empty_table(expected))) return;
    if (got.is_object() && expected.is_object()) {
      compare_members(got, expected, path);
    } else if (got.as_array() != nullptr && expected.as_array() != nullptr) {
      compare_elements(*got.as_array(), *expected.as_array(), path);
    } else if (got.as_string() != nullptr && expected.as_string() != nullptr) {
      const std::string &a = *got.as_string(), &b = *expected.as_string();
      const auto position = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
      add(excerpt_of(a, position), excerpt_of(b, position), path);
    } else {
      add(describe(got), describe(expected), path);
    }
  }

 private:
  void add(const std::string& got, const std::string& expected, const std::string& path) {
    std::string placed = got;
    if (path.starts_with('"')) {
      placed += " for " + path;
    } else if (path.find_first_of(".[") != std::string::npos) {
      placed += " at " + path;
    } else if (!path.empty()) {
      placed = path + " " + got;
    }
    found.push_back({.got = placed, .expected = expected});
  }

  void compare_members(const Value& got, const Value& expected, const std::string& path) {
    std::set<std::string> names;
    for (const Value* side : {&got, &expected}) side->each_member([&](const std::string& name, const Value&) { names.insert(name); });
    const Value absent;
    for (const std::string& name : names) {
      const Value *const a = got.member(name), *const b = expected.member(name);
      compare(a == nullptr ? absent : *a, b == nullptr ? absent : *b, (path.empty() ? "" : path + ".") + describe(name));
    }
  }

  /// Compares by position, unless fewer differences describe the lists as elements that are missing or extra.
  void compare_elements(const Value::Array& got, const Value::Array& expected, const std::string& path) {
    std::map<Value, int> surplus;
    for (const Value& element : got) ++surplus[element];
    for (const Value& element : expected) --surplus[element];
    std::vector<Difference> by_element;
    const std::string place = path.empty() ? "" : " in " + path;
    for (const Value& element : expected) {
      if (int& count = surplus[element]; count < 0) {
        ++count;
        by_element.push_back({.got = "no " + describe(element) + place, .expected = {}});
      }
    }
    for (const Value& element : got) {
      if (int& count = surplus[element]; count > 0) {
        --count;
        by_element.push_back({.got = "an extra " + describe(element) + place, .expected = {}});
      }
    }
    if (got.size() == expected.size()) {
      const std::size_t before = found.size();
      std::size_t positions = 0;
      for (std::size_t i = 0; i < got.size(); ++i) {
        if (got[i] == expected[i]) continue;
        ++positions;
        compare(got[i], expected[i], path + "[" + std::to_string(i) + "]");
      }
      if (by_element.empty() || positions <= by_element.size()) return;
      found.resize(before);
    }
    found.insert(found.end(), by_element.begin(), by_element.end());
    if (only_once_in_both(got, expected) != only_once_in_both(expected, got))
      found.push_back({.got = "a different order" + place, .expected = {}});
  }
};

}  // namespace

std::vector<Difference> differences(const Value& got, const Value& expected) {
  ValueComparison comparison;
  comparison.compare(got, expected, "");
  return std::move(comparison.found);
}

std::optional<WideSum> total_of(const Value& value) {
  const auto* const parts = std::get_if<Value::Array>(&value.data());
  const std::size_t stride = value.is_object() ? 2 : 1;  // an object alternates between names and values
  if (parts == nullptr || parts->size() < 2 * stride) return std::nullopt;
  WideSum total = 0;
  for (std::size_t i = stride - 1; i < parts->size(); i += stride) {
    const std::int64_t* const number = (*parts)[i].as_int();
    if (number == nullptr) return std::nullopt;
    total += *number;
  }
  return total;
}

}  // namespace clio
