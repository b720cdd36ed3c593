#pragma once

#include <optional>
#include <string>

namespace clio::maelstrom {

/// Why the system could not start the file `bin` as a node, and what to do about it. The text begins with the path.
[[nodiscard]] std::optional<std::string> bin_refusal(const std::string& bin);

}  // namespace clio::maelstrom
