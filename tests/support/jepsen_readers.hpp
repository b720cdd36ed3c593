#pragma once

#include <string>
#include <string_view>

#include "adapters/edn/lexer.hpp"

namespace clio::test {

/// Reads `text` with and without the fast path for plain events. Describes how the histories or errors differ; empty if they are equal.
[[nodiscard]] std::string difference_without_plain_events(std::string_view text, edn::Syntax syntax);

}  // namespace clio::test
