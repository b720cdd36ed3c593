#pragma once

#include <string_view>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"

namespace clio::maelstrom {

/// Parses a line that `node` wrote to its standard output. In a returned mistake, only `kind`, `weight` and `text` are set.
[[nodiscard]] Result<Message, Mistake> message_in(std::string_view line, Address node, const Network& network);

}  // namespace clio::maelstrom
