#pragma once

#include <map>
#include <string>

#include "src/store/core/types.hpp"

/// Formatting helpers that all protocols use to describe a node's state in Protocol::facts().
namespace clio::store {

[[nodiscard]] inline std::string value_words(const Value& value) { return value ? std::to_string(*value) : "none"; }

inline void add_sentence(std::string& text, const std::string& sentence) { text += (text.empty() ? "" : " ") + sentence + '.'; }

/// Returns "a, b, c", or "none" for an empty range.
template <class Range, class Words>
[[nodiscard]] std::string list_words(const Range& range, const Words& words) {
  std::string text;
  for (const auto& one : range) text += (text.empty() ? "" : ", ") + words(one);
  return text.empty() ? "none" : text;
}

/// Returns "k0: a, k1: b".
template <class T, class Words>
[[nodiscard]] std::string per_key_words(const std::map<Key, T>& by_key, const Words& words) {
  return list_words(by_key, [&](const auto& one) { return "k" + std::to_string(one.first) + ": " + words(one.second); });
}

/// The same for consensus, which has one instance for each key. A run that decides only key 0 does not mention keys.
template <class T, class Words>
[[nodiscard]] std::string per_instance_words(const std::map<Key, T>& by_key, const Words& words) {
  return by_key.size() == 1 && by_key.contains(0) ? words(by_key.begin()->second) : per_key_words(by_key, words);
}

}  // namespace clio::store
