#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "adapters/systems/redis_connection.hpp"

namespace clio::systems::redis {

/// A cluster's answer that another server has the key. The command has not run.
struct Redirection {
  std::string address;
  bool once = false;  ///< ASK: the slot is migrating, so only this command goes there, after ASKING
};

/// Which server holds a key. Functions that find out throw Denied, and Lost with `sent` false.
class Topology {
 public:
  virtual ~Topology() = default;
  /// Where writes of the key go.
  [[nodiscard]] virtual std::string primary(const std::string& key) = 0;
  /// The primary and its replicas, in an order that all sessions share. Never empty.
  [[nodiscard]] virtual std::vector<std::string> copies(const std::string& key) = 0;
  /// The server failed or has changed its role.
  virtual void forget(const std::string& address) = 0;
  /// Reads an error that the server at `from` answered, and learns from it.
  [[nodiscard]] virtual std::optional<Redirection> redirection(const Reply& /*error*/, const std::string& /*from*/) { return std::nullopt; }
};

/// Asks the servers of --at what they are: a primary with replicas, Sentinels, or nodes of a cluster. The arguments must outlive the
/// result. Throws like Topology.
[[nodiscard]] std::unique_ptr<Topology> discover(const Settings& settings, const Options& options, Connections& connections);

/// `seed` is a node that has answered.
[[nodiscard]] std::unique_ptr<Topology> cluster_at(const std::string& seed, const Settings& settings, Connections& connections);

/// How to get into Sentinels: like into their servers, unless they have a user or a password of their own. Throws std::invalid_argument.
[[nodiscard]] Access sentinel_access(const Settings& settings, const Options& options);

/// Calls `attempt` for one address after the other until it does not throw, and moves that address to the front. If all fail, it throws
/// the first Denied or else the last Lost.
void try_each(std::vector<std::string>& addresses, const std::function<void(const std::string&)>& attempt);

}  // namespace clio::systems::redis
