#pragma once

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "adapters/format.hpp"

namespace clio::test {

/// Parses a history in any format. Fails the test if the text is rejected.
inline History history_in(const std::string& text) {
  auto loaded = load_bytes("text", text, {.allow_untested = true});
  if (loaded) return std::move(loaded).value().history;
  ADD_FAILURE() << loaded.error().front().line << ": " << loaded.error().front().message << "\n" << text;
  return {};
}

/// Returns the error with which the text is rejected, or an empty string if it is accepted.
inline std::string refusal_of(const std::string& text) {
  const auto loaded = load_bytes("text", text, {.allow_untested = true});
  return loaded ? "" : loaded.error().front().message;
}

}  // namespace clio::test
