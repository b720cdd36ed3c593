#pragma once

#include <string>
#include <string_view>

#include "base/edn/lexer.hpp"

namespace clio::test {

/// Parses a Jepsen history with and without the fast path PlainEventReader. Returns how the results differ, or an empty string.
[[nodiscard]] std::string difference_without_plain_events(std::string_view text, edn::Syntax syntax);

}  // namespace clio::test
