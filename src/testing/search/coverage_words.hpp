#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/coverage.hpp"

// Helpers shared by coverage_warnings.cpp and coverage_text.cpp.
namespace clio::run {

template <class Value, class Predicate>
std::vector<std::string> names_where(const Coverage::ByName<Value>& all, Predicate holds) {
  std::vector<std::string> names;
  for (const auto& [name, value] : all) {
    if (holds(value)) names.push_back(name);
  }
  return names;
}

/// Formats a number like "1,412".
inline std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t end = text.size(); end > 3; end -= 3) text.insert(end - 3, ",");
  return text;
}

/// Formats a count like "1,412 crashes".
inline std::string many(std::uint64_t count, std::string_view one, std::string_view several = {}) {
  return with_commas(count) + " " + (count == 1 ? std::string(one) : several.empty() ? std::string(one) + "s" : std::string(several));
}

/// Formats `share.answered` as a percentage of `share.asked`. Rounds down, so 100 % means all.
inline std::string percentage(const Coverage::Share& share) { return std::to_string(100 * share.answered / share.asked) + " %"; }

inline bool serves(const Coverage::OfNode& node) {
  return std::ranges::any_of(node.operations, [](const auto& kind) { return kind.second.answered > 0; });
}

}  // namespace clio::run
