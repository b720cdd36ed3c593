#pragma once

#include <map>
#include <string>

#include "src/store/core/types.hpp"

/// Words that the facts of all protocols share (Protocol::facts()).
namespace clio::store {

[[nodiscard]] inline std::string value_words(const Value& value) { return value ? std::to_string(*value) : "none"; }

inline void add_sentence(std::string& text, const std::string& sentence) { text += (text.empty() ? "" : " ") + sentence + '.'; }

/// "a, b, c", or "none".
template <class Range, class Words>
[[nodiscard]] std::string list_words(const Range& range, const Words& words) {
  std::string text;
  for (const auto& one : range) text += (text.empty() ? "" : ", ") + words(one);
  return text.empty() ? "none" : text;
}

/// "k0: a, k1: b". The first key needs no name while it is the only one.
template <class T, class Words>
[[nodiscard]] std::string per_key_words(const std::map<Key, T>& by_key, const Words& words) {
  if (by_key.size() == 1 && by_key.begin()->first == 0) return words(by_key.begin()->second);
  return list_words(by_key, [&](const auto& one) { return "k" + std::to_string(one.first) + ": " + words(one.second); });
}

}  // namespace clio::store
