#pragma once

#include <optional>
#include <string>

namespace clio::maelstrom {

/// If the file `bin` cannot be started as a node, returns the reason and how to fix it. The text begins with the path.
[[nodiscard]] std::optional<std::string> bin_refusal(const std::string& bin);

}  // namespace clio::maelstrom
