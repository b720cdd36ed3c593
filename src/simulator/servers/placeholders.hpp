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
  /// The node on which the command runs; not set for clients. In a real-time run, a command reaches other nodes through Clio's proxies,
  /// which inject the faults. So only the placeholders for this node's ports expand to real listening ports.
  std::optional<std::size_t> at_home = {};
  const run::Changes* changes = &run::kNoChanges;  ///< the current membership and versions
  bool is_client = false;                          ///< if true, `id` is a session number, and StartOptions::first_id is not added to it
};

/// Returns the PointOfView in which {id}, {port} and {folder} refer to the node. If the command runs on that node, the caller must also set
/// `at_home`.
[[nodiscard]] PointOfView view_of_node(const Launch& launch, std::size_t node, const run::Changes& changes = run::kNoChanges);
/// Returns the PointOfView for filling in the client command of a session. If the nodes have roles, the client is assigned one node of each
/// role. The commands `ready`, `init` and `finally` use the PointOfView of session 0.
[[nodiscard]] PointOfView view_of_client(const Launch& launch, std::size_t session);

/// Returns the port on which the node listens. `name` is the port's name, which is empty for the main port, {port}.
[[nodiscard]] std::uint16_t own_port_of(const Launch& launch, Runtime& runtime, const std::string& name, std::size_t node);

/// The names of all placeholders that a launch has, without braces.
[[nodiscard]] std::vector<std::string> placeholder_names(const Launch& launch);

/// Replaces the placeholders in `text` (docs/formats/server-file.md), and leaves other braces unchanged. Throws std::runtime_error if a
/// placeholder seems to be misspelt, or if no port is free.
[[nodiscard]] std::string filled_in(std::string_view text, const Launch& launch, Runtime& runtime, const PointOfView& view);
/// Looks for an invalid placeholder in the launch's strings. Returns the error that filled_in() would throw, or `nullopt` if all are valid.
[[nodiscard]] std::optional<std::string> wrong_placeholder(const Launch& launch);

}  // namespace clio
