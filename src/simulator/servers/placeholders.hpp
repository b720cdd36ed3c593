#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/servers/launch.hpp"

namespace clio {

/// A text names a node's own port, but is filled in for a process beside the nodes.
struct NoOwnPort : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Runtime;

/// Whose text is filled in.
struct PointOfView {
  std::size_t id = 0;    ///< {id}
  std::size_t node = 0;  ///< whose {port} and {folder} are meant; Launch::nodes for nobody's
  /// The node that gets its own port, not the one that leads there through the network. Nothing for clients.
  std::optional<std::size_t> at_home = {};
  const run::Changes* changes = &run::kNoChanges;  ///< so far
  bool is_client = false;                          ///< `id` is a session, so Launch::start does not shift it
};

/// For a command that is about the node. Its own processes also set `at_home`.
[[nodiscard]] PointOfView view_of_node(const Launch& launch, std::size_t node, const run::Changes& changes = run::kNoChanges);
/// With roles, a client has no node of its own, but one of each role. `ready` and `init` get the view of session 0.
[[nodiscard]] PointOfView view_of_client(const Launch& launch, std::size_t session);

/// Where the node listens. `name` is empty for {port}.
[[nodiscard]] std::uint16_t own_port_of(const Launch& launch, Runtime& runtime, const std::string& name, std::size_t node);

/// The names of all placeholders that a launch has, without braces.
[[nodiscard]] std::vector<std::string> placeholder_names(const Launch& launch);

/// The text with values in place of its placeholders (docs/formats/server-file.md). Other braces stay as they are. Throws
/// std::runtime_error for what looks like a misspelt placeholder, and if no port is free.
[[nodiscard]] std::string filled_in(std::string_view text, const Launch& launch, Runtime& runtime, const PointOfView& view);
/// What filled_in() would throw for one of the launch's texts.
[[nodiscard]] std::optional<std::string> wrong_placeholder(const Launch& launch);

}  // namespace clio
