#pragma once

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "adapters/format.hpp"

namespace clio::test {

/// The history in a text of any format. The test fails if it is refused.
inline History history_in(const std::string& text) {
  auto loaded = load_bytes("text", text);
  if (loaded) return std::move(loaded).value().history;
  ADD_FAILURE() << loaded.error().front().line << ": " << loaded.error().front().message << "\n" << text;
  return {};
}

/// Why the text is refused; empty if it is not.
inline std::string refusal_of(const std::string& text) {
  const auto loaded = load_bytes("text", text);
  return loaded ? "" : loaded.error().front().message;
}

}  // namespace clio::test
