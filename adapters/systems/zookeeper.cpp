// clio-zookeeper: ZooKeeper through its C client, with registers and lists as nodes /k0, /k1, ...
//
// A list's elements are its sequential children, such as /k0/17_0000000003 for the value 17. The leader numbers them. So an append is one
// creation and a read is one listing, and appends never conflict.
//
// Outcomes. The client library says of some errors that nothing was sent, and of others that the server answered so: a refusal. A lost
// connection, a time-out and an expired session leave open whether a write was done.
//
// The library keeps each session at one server and moves it when that fails. Each answer names the server, and the transaction (zxid) that
// last changed what was asked for, which the server had applied.
//
// A chroot is a prefix of all paths. The client adds it itself, so that messages name the paths that the server knows.
//
// Tested by tests/adapters/systems/.
#include <netdb.h>
#include <sys/socket.h>
#include <zookeeper/zookeeper.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <future>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "adapters/systems/system.hpp"

namespace clio::systems {
namespace {

constexpr std::size_t kBytesMax = std::size_t{1} << 20;  // that a node can hold

struct Failed {
  int code;
};

/// HOST:PORT with the host as a number, and without brackets; empty if it has none.
std::string numeric(const sockaddr* address, socklen_t size) {
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{};
  if (getnameinfo(address, size, host.data(), host.size(), port.data(), port.size(), NI_NUMERICHOST | NI_NUMERICSERV) != 0) return {};
  return std::string(host.data()) + ":" + port.data();
}

/// The one of `servers` that has this numeric address, or else that address.
std::string server_with(const std::string& address, const std::vector<std::string>& servers) {
  if (std::ranges::contains(servers, address)) return address;
  for (const std::string& server : servers) {
    const auto [host, port] = host_and_port(server);
    addrinfo wanted{}, *first = nullptr;
    wanted.ai_socktype = SOCK_STREAM;
    if (getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &first) != 0) continue;
    const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> found(first, freeaddrinfo);
    for (const addrinfo* place = first; place != nullptr; place = place->ai_next) {
      if (numeric(place->ai_addr, place->ai_addrlen) == address) return server;
    }
  }
  return address;
}

/// Throws std::invalid_argument for what the library cannot do.
void check_access(const Access& access) {
  if (access.tls) {
    throw std::invalid_argument(
        "TLS is not supported for ZooKeeper, because its C client does not verify host names and Debian builds the client without TLS; "
        "use the plain clientPort, or a tunnel that adds TLS");
  }
  if (access.user.empty() == access.password.has_value()) {
    throw std::invalid_argument(access.password ? "a password is given, but no user; pass --user NAME"
                                                : "a user is given, but no password; set CLIO_PASSWORD");
  }
}

class Session {
 public:
  /// Throws Lost.
  Session(const std::string& servers, const Access& access, int timeout_ms)
      : handle_(zookeeper_init(servers.c_str(), nullptr, timeout_ms, nullptr, nullptr, 0)),
        acl_(access.user.empty() ? &ZOO_OPEN_ACL_UNSAFE : &ZOO_CREATOR_ALL_ACL) {
    if (handle_ == nullptr) throw Lost{servers + ": the host cannot be resolved", false};
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
    while (zoo_state(handle_.get()) != ZOO_CONNECTED_STATE) {
      if (std::chrono::steady_clock::now() > end) throw Lost{servers + ": no session after " + std::to_string(timeout_ms) + " ms", false};
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    if (access.user.empty()) return;
    // The library sends this before all other requests, also to each next server. A server takes any password: only its ACLs tell.
    const std::string digest = access.user + ":" + access.password.value_or("");
    const int code = zoo_add_auth(handle_.get(), "digest", digest.data(), static_cast<int>(digest.size()), nullptr, nullptr);
    if (code != ZOK) throw Lost{servers + ": " + zerror(code), false};
  }

  /// Has the server catch up with the leader.
  void sync(const std::string& path) {
    std::promise<int> done;
    const int sent = zoo_async(
        handle_.get(), path.c_str(),
        [](int code, const char*, const void* promise) { static_cast<std::promise<int>*>(const_cast<void*>(promise))->set_value(code); },
        &done);
    if (sent != ZOK) throw Failed{sent};
    if (const int code = done.get_future().get(); code != ZOK) throw Failed{code};
  }
  /// False where there is no such node.
  bool get(const std::string& path, std::string& value, Stat& stat) {
    value.resize(kBytesMax);
    int size = static_cast<int>(value.size());
    const int code = zoo_get(handle_.get(), path.c_str(), 0, value.data(), &size, &stat);
    value.resize(static_cast<std::size_t>(std::max(size, 0)));
    return told(code, ZNONODE);
  }
  /// False where there is no such node, or it has another version; -1 is any.
  bool set(const std::string& path, const std::string& value, int version, Stat& stat) {
    const int code = zoo_set2(handle_.get(), path.c_str(), value.data(), static_cast<int>(value.size()), version, &stat);
    return code != ZNONODE && told(code, ZBADVERSION);
  }
  /// False where there is such a node.
  bool create(const std::string& path, const std::string& value, Stat& stat) {
    return told(zoo_create2(handle_.get(), path.c_str(), value.data(), static_cast<int>(value.size()), acl_, 0, nullptr, 0, &stat),
                ZNODEEXISTS);
  }

  /// Creates an empty node whose name is `prefix` and the parent's next number. False if the parent is missing.
  bool create_sequential(const std::string& prefix, Stat& stat) {
    return told(zoo_create2(handle_.get(), prefix.c_str(), "", 0, acl_, ZOO_SEQUENCE, nullptr, 0, &stat), ZNONODE);
  }
  /// The names of a node's children, in any order. A missing node has none.
  std::vector<std::string> children(const std::string& path, Stat& stat) {
    String_vector found{};
    if (!told(zoo_get_children2(handle_.get(), path.c_str(), 0, &found, &stat), ZNONODE)) return {};
    std::vector<std::string> names(found.data, found.data + found.count);
    deallocate_String_vector(&found);
    return names;
  }

  /// Fails as create() would for a missing parent or permission, but creates nothing: the transaction's second part never holds.
  void rehearse_creation(const std::string& path) {
    constexpr int kNoVersion = -2;
    std::array<zoo_op_t, 2> parts{};
    std::array<zoo_op_result_t, 2> results{};
    zoo_create_op_init(parts.data(), path.c_str(), "", 0, acl_, 0, nullptr, 0);
    zoo_check_op_init(&parts[1], path.c_str(), kNoVersion);
    const int code = zoo_multi(handle_.get(), parts.size(), parts.data(), results.data());
    if (code != ZBADVERSION && code != ZNODEEXISTS) throw Failed{code};
  }

  /// The numeric address of the server that it is connected to; empty: none.
  [[nodiscard]] std::string server() const {
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    const sockaddr* const address = zookeeper_get_connected_host(handle_.get(), reinterpret_cast<sockaddr*>(&storage), &size);
    return address == nullptr ? std::string() : numeric(address, size);
  }

 private:
  struct Close {
    /// Waits for the server, which may not answer any more.
    void operator()(zhandle_t* handle) const {
      std::thread([handle] { zookeeper_close(handle); }).detach();
    }
  };
  /// Whether it was done; an answer other than `otherwise` is a failure.
  static bool told(int code, int otherwise) {
    if (code != ZOK && code != otherwise) throw Failed{code};
    return code == ZOK;
  }
  std::unique_ptr<zhandle_t, Close> handle_;
  const ACL_vector* acl_;  ///< of the nodes that it creates
};

/// The list that these children of a node stand for. Their numbers have ten digits, so they sort as text.
Json list_of(const std::vector<std::string>& children) {
  std::multimap<std::string, std::string> values;  // by number
  for (const std::string& name : children) {
    const std::size_t separator = name.rfind('_');
    values.emplace(name.substr(separator + 1), name.substr(0, separator));
  }
  Json list = Json::array();
  for (const auto& [number, value] : values) list.push_back(value_of(value));
  return list;
}

class ZookeeperClient final : public Client {
 public:
  explicit ZookeeperClient(const Settings& settings) : settings_(settings), root_("/" + settings.access.path) {
    check_access(settings.access);
    if (!root_.ends_with('/')) root_ += '/';
    zoo_deterministic_conn_order(1);
    for (std::size_t i = 0; i < settings.at.size(); ++i) {
      const auto [host, port] = host_and_port(settings.at[(i + session()) % settings.at.size()]);  // the library knows no brackets
      servers_ += (i == 0 ? "" : ",") + host + ":" + std::to_string(port);
    }
  }

  Answer ask(const Request& request) override {
    const std::string path = root_ + request.key();
    try {
      if (session_ == nullptr) session_ = std::make_unique<Session>(servers_, settings_.access, settings_.timeout_ms);
      check_once(path);
      Stat stat{};
      Answer answer = carry_out(request, path, stat);
      const std::string node = settings_.node_at(server());
      if (node.empty()) return answer;
      const std::int64_t zxid = settings_.object == "list" ? stat.pzxid : stat.mzxid;  // pzxid: the last change of the children
      return zxid == 0 ? std::move(answer).by(node) : std::move(answer).by(node, zxid);
    } catch (const Lost& lost) {
      return lost.outcome();
    } catch (const Failed& failed) {
      const std::string address = server(), advice = advice_for(failed.code, path);
      if (failed.code == ZINVALIDSTATE || failed.code == ZSESSIONEXPIRED) session_.reset();
      if (!advice.empty()) throw Denied{(address.empty() ? servers_ : address) + ": " + path + ": " + advice};
      const bool not_sent = failed.code == ZINVALIDSTATE || failed.code == ZMARSHALLINGERROR;
      const bool answered = failed.code <= ZAPIERROR && failed.code != ZSESSIONEXPIRED && failed.code != ZCLOSING;
      return not_sent || answered ? Answer::refused(zerror(failed.code)) : Answer::unknown(zerror(failed.code));
    }
  }

 private:
  /// ZooKeeper's words and what to do, for an error that asking again cannot cure; empty for other errors.
  static std::string advice_for(int code, const std::string& path) {
    std::string words = zerror(code);
    switch (code) {
      case ZNONODE: return words + " (its parent " + path.substr(0, path.rfind('/')) + " does not exist; create it first)";
      case ZNOAUTH: return words + " (an ACL forbids this; are --user and the password right?)";
      case ZAUTHFAILED:
      case ZSESSIONCLOSEDREQUIRESASLAUTH: return words + " (Clio supports only the digest scheme, which needs --user and a password)";
      case ZBADARGUMENTS: return words + " (the chroot and --key-prefix must make a valid path)";
      case ZNOCHILDRENFOREPHEMERALS: return words;
      default: return {};
    }
  }

  /// A read of a missing node succeeds even if its parent is missing or the password is wrong. Then only the run's writes would fail.
  void check_once(const std::string& path) {
    if (checked_ || (path.rfind('/') == 0 && settings_.access.user.empty())) return;
    std::string held;
    Stat stat{};
    if (!session_->get(path, held, stat)) session_->rehearse_creation(path);
    checked_ = true;
  }

  /// The session's server as --at names it; empty: none.
  std::string server() {
    const std::string address = session_->server();
    if (!address.empty() && !names_.contains(address)) names_[address] = server_with(address, settings_.at);
    return address.empty() ? address : names_[address];
  }

  Answer carry_out(const Request& request, const std::string& path, Stat& stat) {
    const std::string op = request.op();
    const bool lists = settings_.object == "list";
    if (op != "read" && (op == "append") != lists) return Answer::refused("a " + settings_.object + " has no operation " + op);
    std::string held;
    if (op == "read") {
      if (settings_.reads == "quorum") session_->sync(path);
      if (lists) return Answer::done("value", list_of(session_->children(path, stat)));
      return Answer::done("value", session_->get(path, held, stat) ? value_of(held) : Json());
    }
    const std::string value = request.text("value");
    if (op == "append") {
      const std::string prefix = path + "/" + value + "_";
      while (!session_->create_sequential(prefix, stat)) session_->create(path, "", stat);
      return Answer::done();
    }
    if (op == "write") {
      while (!session_->set(path, value, -1, stat) && !session_->create(path, value, stat)) {  // another session makes it in between
      }
      return Answer::done();
    }
    if (request["expected"].is_null()) return Answer::done("success", session_->create(path, value, stat));
    session_->sync(path);
    while (session_->get(path, held, stat) && held == request.text("expected")) {  // another version may hold the same value
      if (session_->set(path, value, stat.version, stat)) return Answer::done("success", true);
    }
    return Answer::done("success", false);
  }

  const Settings& settings_;
  std::string servers_;                       ///< its own first
  std::string root_;                          ///< the chroot, with a slash at its end
  std::map<std::string, std::string> names_;  ///< of servers, by numeric address
  std::unique_ptr<Session> session_;
  bool checked_ = false;
};

class Zookeeper final : public System {
 public:
  Zookeeper() { zoo_set_debug_level(static_cast<ZooLogLevel>(0)); }
  std::string name() const override { return "zookeeper"; }
  /// "quorum" is a read after `sync`.
  std::vector<std::string> reads() const override { return {"quorum", "sticky"}; }
  std::vector<std::string> objects() const override { return {"register", "list"}; }
  UrlForm url_form() const override { return {.plain_schemes = {"zookeeper", "zk"}, .default_port = 2181, .path_means = "chroot"}; }

  void add_options(CLI::App& program) override {
    program.add_flag("--snapshot-sync", snapshot_sync_,
                     "Always synchronise followers with a full snapshot (only for servers that Clio starts)");
  }

  Launch servers(const Settings& settings) const override {
    // In an election a server sends its own address to the others, and they call back there.
    Launch launch{.ports = {"election"}, .translated_ports = {"election"}, .leader = "LEADING - LEADER ELECTION TOOK"};
    for (std::size_t node = 0; node < settings.nodes; ++node) {
      launch.processes.push_back({.node = node,
                                  .name = "zookeeper",
                                  .command = kStart,
                                  .files = {{"zoo.cfg", configuration(settings)}, {"data/myid", std::to_string(node + 1) + "\n"}}});
    }
    return launch;
  }

  std::string missing(const Settings& settings) const override {
    check_access(settings.access);
    for (const std::string& server : settings.at) {
      try {
        Session(server, settings.access, settings.timeout_ms).sync("/");
      } catch (const Lost& lost) {
        return lost.why;
      } catch (const Failed& failed) {
        return server + ": " + zerror(failed.code);
      }
    }
    return {};
  }

  std::unique_ptr<Client> client(const Settings& settings) const override { return std::make_unique<ZookeeperClient>(settings); }

 private:
  /// ZooKeeper logs through SLF4J, which says nothing without a binding. Debian's zookeeper.jar names none.
  /// It does not sync its first snapshot, and after a power failure it would refuse to start from its log alone. That log is complete.
  static constexpr const char* kStart =
      "cd {folder} && exec java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dzookeeper.snapshot.trust.empty=true "
      "-Dorg.slf4j.simpleLogger.showDateTime=true -Dorg.slf4j.simpleLogger.showShortLogName=true "
      "-cp \"${ZOOKEEPER_CLASSPATH:-/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar}\" "
      "org.apache.zookeeper.server.quorum.QuorumPeerMain ./zoo.cfg";

  /// A server listens where its own line says, so only the others' lines lead through the network of the run.
  std::string configuration(const Settings& settings) const {
    std::string text =
        "tickTime=200\ninitLimit=50\nsyncLimit=5\ndataDir=./data\n"
        "admin.enableServer=false\nclientPortAddress=127.0.0.1\nclientPort={port}\n";
    if (snapshot_sync_) text += "forceSnapshotSync=true\n";
    for (std::size_t node = 0; settings.nodes > 1 && node < settings.nodes; ++node) {
      const std::string number = std::to_string(node);
      text += "server." + std::to_string(node + 1) + "={peer_addresses[" + number + "]}:{election_ports[" + number + "]}\n";
    }
    return text;
  }

  bool snapshot_sync_ = false;
};

}  // namespace
}  // namespace clio::systems

int main(int argc, char** argv) {
  clio::systems::Zookeeper zookeeper;
  return clio::systems::run(zookeeper, argc, argv);
}
