#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "adapters/systems/redis_connection.hpp"

namespace clio::systems::redis {

/// A MOVED or ASK reply from Redis Cluster, which means that another server has the key. The command was not executed.
struct Redirection {
  std::string address;
  /// True for ASK: the slot is migrating, so only this command is redirected, and it must be preceded by ASKING.
  bool once = false;
};

/// Finds the servers that store a given key. Methods that contact a server throw the same exceptions as Connection's constructor.
class Topology {
 public:
  virtual ~Topology() = default;
  /// Returns the server that accepts writes to the key.
  [[nodiscard]] virtual std::string primary(const std::string& key) = 0;
  /// Returns the primary and its replicas, in the same order for all sessions. Never empty.
  [[nodiscard]] virtual std::vector<std::string> copies(const std::string& key) = 0;
  /// Discards what is known about a server. Call this when the server has failed or changed its role.
  virtual void forget(const std::string& address) = 0;
  /// If `error`, returned by the server at `from`, is a redirection, updates the topology and returns the target.
  [[nodiscard]] virtual std::optional<Redirection> redirection(const Reply& /*error*/, const std::string& /*from*/) { return std::nullopt; }
};

/// Detects whether the servers in --at are a primary with replicas, Sentinels, or cluster nodes. The arguments must outlive the result.
/// Throws like Topology's methods.
[[nodiscard]] std::unique_ptr<Topology> discover(const Settings& settings, const Options& options, Connections& connections);

/// Creates the topology of a Redis Cluster. `seed` is the address of a cluster node that has responded.
[[nodiscard]] std::unique_ptr<Topology> cluster_at(const std::string& seed, const Settings& settings, Connections& connections);

/// Returns the credentials for Sentinels. They are the same as for the data servers, unless a Sentinel user or password is set. Throws
/// std::invalid_argument if the password file cannot be used.
[[nodiscard]] Access sentinel_access(const Settings& settings, const Options& options);

/// Calls `attempt` for each address in turn until a call succeeds, and then moves that address to the front. If all calls throw, rethrows
/// the first Denied or, if there was none, the last Lost.
void try_each(std::vector<std::string>& addresses, const std::function<void(const std::string&)>& attempt);

}  // namespace clio::systems::redis
