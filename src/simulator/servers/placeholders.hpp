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

/// Thrown if a text uses a placeholder for the node's own port, but the process does not belong to any node.
struct NoOwnPort : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Runtime;

/// The node or client for which placeholders such as {id} and {port} are filled in.
struct PointOfView {
  std::size_t id = 0;    ///< {id}
  std::size_t node = 0;  ///< the node to which {port} and {folder} refer; Launch::nodes if there is none
  /// The node that runs the command; not set for clients. Placeholders for this node's ports expand to the ports on which it listens. Those
  /// for other nodes expand to ports that lead through Clio's network, where faults apply.
  std::optional<std::size_t> at_home = {};
  const run::Changes* changes = &run::kNoChanges;  ///< the current membership and versions
  bool is_client = false;                          ///< if true, `id` is a session number, and StartOptions::first_id is not added to it
};

/// Returns the view for a command that concerns the node. If the command is one of the node's own processes, the caller must also set
/// `at_home`.
[[nodiscard]] PointOfView view_of_node(const Launch& launch, std::size_t node, const run::Changes& changes = run::kNoChanges);
/// Returns the view for a client. If the nodes have roles, the client is assigned one node of each role. The commands `ready` and `init`
/// use the view of session 0.
[[nodiscard]] PointOfView view_of_client(const Launch& launch, std::size_t session);

/// Returns the port on which the node listens. `name` is the port's name, which is empty for the main port, {port}.
[[nodiscard]] std::uint16_t own_port_of(const Launch& launch, Runtime& runtime, const std::string& name, std::size_t node);

/// The names of all placeholders that a launch has, without braces.
[[nodiscard]] std::vector<std::string> placeholder_names(const Launch& launch);

/// Replaces the placeholders in `text` (docs/formats/server-file.md), and leaves other braces unchanged. Throws std::runtime_error if a
/// placeholder seems to be misspelt, or if no port is free.
[[nodiscard]] std::string filled_in(std::string_view text, const Launch& launch, Runtime& runtime, const PointOfView& view);
/// Returns the error that filled_in() would throw for any of the launch's texts, or `nullopt`.
[[nodiscard]] std::optional<std::string> wrong_placeholder(const Launch& launch);

}  // namespace clio
