#pragma once

#include <string_view>

#include "checker/support/result.hpp"
#include "src/testing/maelstrom/mistakes.hpp"
#include "src/testing/maelstrom/network.hpp"

namespace clio::maelstrom {

/// The message in a line that `node` wrote to its standard output. A mistake has only its kind, weight and text.
[[nodiscard]] Result<Message, Mistake> message_in(std::string_view line, Address node, const Network& network);

}  // namespace clio::maelstrom
