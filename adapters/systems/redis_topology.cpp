// Finds the primary of a group of servers, by asking them or their Sentinels.
//
// Sentinel's client specification (https://redis.io/docs/latest/develop/reference/sentinel-clients/) demands: ask the Sentinels in turn,
// check the role of the server that one names, put that Sentinel first, and ask again after each lost connection.
//
// Tested by tests/adapters/systems/running_redis_test.cpp.
#include "adapters/systems/redis_topology.hpp"

#include <algorithm>
#include <cstdlib>

namespace clio::systems::redis {
namespace {

/// One primary for all keys.
class Group : public Topology {
 public:
  Group(const Settings& settings, Connections& connections) : settings_(settings), connections_(connections), asked_(settings.at) {}

  std::string primary(const std::string&) override {
    if (primary_.empty()) try_each(asked_, [&](const std::string& address) { primary_ = primary_according_to(address); });
    return primary_;
  }
  std::vector<std::string> copies(const std::string&) override { return settings_.at; }
  void forget(const std::string& address) override {
    if (address == primary_) primary_.clear();
  }

 protected:
  virtual std::string primary_according_to(const std::string& address) {
    const Role::Kind kind = connections_.renew(address).first_role().kind;
    if (kind == Role::Kind::unknown && settings_.at.size() > 1)
      throw Denied{address + ": the server accepts neither ROLE nor HELLO, so the primary cannot be found. Permit ROLE."};
    if (kind == Role::Kind::replica) throw Lost{"no server says that it is the primary; " + address + " is a replica", false};
    return address;
  }

  const Settings& settings_;
  Connections& connections_;
  std::vector<std::string> asked_;  ///< who is asked for the primary

 private:
  std::string primary_;
};

class SentinelGroup final : public Group {
 public:
  SentinelGroup(const Settings& settings, const Options& options, Connections& connections)
      : Group(settings, connections),
        access_(sentinel_access(settings, options)),
        group_(options.group),
        named_by_option_(!options.sentinels.empty()) {
    if (!named_by_option_) return;
    asked_ = options.sentinels;
    if (!std::ranges::contains(asked_, settings.at.front())) copies_ = settings.at;
  }

  std::vector<std::string> copies(const std::string&) override {
    if (copies_.empty()) try_each(asked_, [&](const std::string& address) { copies_ = copies_according_to(address); });
    return copies_;
  }

 private:
  std::string primary_according_to(const std::string& address) override {
    Connection sentinel = connect(address);
    std::string named = primary_named_by(sentinel);
    if (connections_.renew(named).first_role().kind == Role::Kind::replica)
      throw Lost{"the Sentinel " + address + " names " + named + " as the primary, but that is a replica", false};
    return named;
  }

  std::vector<std::string> copies_according_to(const std::string& address) {
    Connection sentinel = connect(address);
    std::vector<std::string> copies{primary_named_by(sentinel)};
    for (const Reply& replica : sentinel.require({"SENTINEL", "replicas", group_}).elements) {
      // Sentinel never forgets a replica, not even one that was removed long ago.
      if (replica.member("flags").contains("s_down")) continue;
      copies.push_back(connections_.known_as(address_of(replica.member("ip"), replica.member("port"))));
    }
    std::ranges::sort(copies);
    return copies;
  }

  [[nodiscard]] Connection connect(const std::string& address) const {
    try {
      return Connection(address, access_, settings_.timeout_ms);
    } catch (const Denied& denied) {
      if (!denied.why.contains("WRONGPASS") && !denied.why.contains("NOAUTH")) throw;
      throw Denied{denied.why + " If Sentinel has a password of its own, put that into CLIO_SENTINEL_PASSWORD."};
    }
  }

  std::string primary_named_by(Connection& sentinel) {
    if (group_.empty()) group_ = only_group(sentinel);
    const Reply reply = sentinel.require({"SENTINEL", "get-master-addr-by-name", group_});
    if (reply.elements.size() == 2) return connections_.known_as(address_of(reply.elements[0].text, reply.elements[1].text));
    throw Denied{sentinel.address() + ": Sentinel has no group \"" + group_ + "\"; it watches " + listed(groups_of(sentinel))};
  }

  [[nodiscard]] std::string only_group(Connection& sentinel) const {
    const std::vector<std::string> groups = groups_of(sentinel);
    if (groups.size() == 1) return groups.front();
    if (named_by_option_ && std::ranges::contains(groups, "store")) return "store";  // the default name of the group
    throw Denied{sentinel.address() + ": Sentinel watches " + listed(groups) +
                 (groups.empty() ? "" : ". Choose one: --system 'redis --group " + groups.front() + "'")};
  }

  static std::vector<std::string> groups_of(Connection& sentinel) {
    std::vector<std::string> groups;
    for (const Reply& group :
         sentinel.require({"SENTINEL", "masters"}, "; if SENTINEL masters is not permitted, --group must name an existing group").elements)
      groups.push_back(group.member("name"));
    std::ranges::sort(groups);
    return groups;
  }

  static std::string listed(const std::vector<std::string>& groups) {
    std::string text;
    for (const std::string& group : groups) text += (text.empty() ? "\"" : ", \"") + group + "\"";
    return text.empty() ? "no group" : text;
  }

  Access access_;
  std::string group_;
  bool named_by_option_;
  std::vector<std::string> copies_;
};

/// An entry of --at may be a Sentinel that refuses the servers' password.
std::unique_ptr<Connection> connect_to_either(const std::string& address, const Settings& settings, const Options& options) {
  try {
    return std::make_unique<Connection>(address, settings.access, settings.timeout_ms);
  } catch (const Denied&) {
    const Access own = sentinel_access(settings, options);
    if (own.user == settings.access.user && own.password == settings.access.password) throw;
    auto connection = std::make_unique<Connection>(address, own, settings.timeout_ms);
    if (connection->first_role().kind != Role::Kind::sentinel) throw;
    return connection;
  }
}

}  // namespace

std::unique_ptr<Topology> discover(const Settings& settings, const Options& options, Connections& connections) {
  if (!options.sentinels.empty()) return std::make_unique<SentinelGroup>(settings, options, connections);
  std::unique_ptr<Topology> topology;
  std::vector<std::string> addresses = settings.at;
  try {
    try_each(addresses, [&](const std::string& address) {
      const std::unique_ptr<Connection> connection = connect_to_either(address, settings, options);
      if (connection->first_role().kind == Role::Kind::sentinel) {
        topology = std::make_unique<SentinelGroup>(settings, options, connections);
      } else if (!options.group.empty()) {
        throw Denied{address + ": this is not a Sentinel. With --group, list the Sentinels in --at or in --sentinels."};
      } else {
        topology = connection->in_cluster() ? cluster_at(address, settings, connections) : std::make_unique<Group>(settings, connections);
      }
    });
  } catch (const Lost&) {
    if (settings.access.tls && answers_without_tls(settings.at.front(), settings.timeout_ms))
      throw Denied{settings.at.front() +
                   ": the server does not use TLS on this port; use redis:// without certificates, or connect to its tls-port"};
    throw;
  }
  return topology;
}

Access sentinel_access(const Settings& settings, const Options& options) {
  std::optional<std::string> password;
  if (!options.sentinel_password_file.empty()) {
    password = password_in_file(options.sentinel_password_file, "--sentinel-password-file");
  } else if (const char* const variable = std::getenv("CLIO_SENTINEL_PASSWORD"); variable != nullptr && *variable != '\0') {
    password = variable;
  }
  Access access = settings.access;
  if (password || !options.sentinel_user.empty()) access.user = options.sentinel_user;
  if (password) access.password = password;
  return access;
}

void try_each(std::vector<std::string>& addresses, const std::function<void(const std::string&)>& attempt) {
  std::optional<Denied> first_denied;
  std::string why;
  for (auto address = addresses.begin(); address != addresses.end(); ++address) {
    try {
      attempt(*address);
      std::rotate(addresses.begin(), address, address + 1);
      return;
    } catch (const Denied& denied) {
      if (!first_denied) first_denied = denied;
    } catch (const Lost& lost) {
      why = lost.why;
    }
  }
  if (first_denied) throw Denied{first_denied->why};
  throw Lost{why, false};
}

}  // namespace clio::systems::redis
