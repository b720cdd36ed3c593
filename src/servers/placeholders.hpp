#pragma once

#include <cstddef>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "src/servers/launch.hpp"

namespace clio {

/// A text names a node's own port, but is filled in for a process beside the nodes.
struct NoOwnPort : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Runtime;

/// Whose text is filled in.
struct PointOfView {
  std::size_t id = 0;    ///< {id}
  std::size_t node = 0;  ///< whose {port} and {folder} are meant
  /// The node that gets its own port, not the one that leads there through the network. Nothing for clients.
  std::optional<std::size_t> at_home = {};
};

/// The names of all placeholders that a launch has, without braces.
[[nodiscard]] std::vector<std::string> placeholder_names(const Launch& launch);

/// The text with values in place of its placeholders (docs/formats/server-file.md). Other braces stay as they are. Throws
/// std::runtime_error for what looks like a misspelt placeholder, and if no port is free.
[[nodiscard]] std::string filled_in(std::string_view text, const Launch& launch, Runtime& runtime, const PointOfView& view);

}  // namespace clio
