// clio-zookeeper: ZooKeeper through its C client, with registers as nodes /k0, /k1, ...
//
// Outcomes. The client library says of some errors that nothing was sent, and of others that the server answered so: a refusal. A lost
// connection, a time-out and an expired session leave open whether a write was done.
//
// The library keeps each session at one server and moves it when that fails. Each answer names the server, and the transaction (zxid) that
// last changed what was asked for, which the server had applied.
//
// Tested by tests/systems/.
#include <arpa/inet.h>
#include <netinet/in.h>
#include <zookeeper/zookeeper.h>

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <thread>

#include "adapters/systems/system.hpp"

namespace clio::systems {
namespace {

constexpr std::size_t kBytesMax = std::size_t{1} << 20;  // that a node can hold

struct Failed {
  int code;
};

class Session {
 public:
  Session(const std::string& servers, int timeout_ms) : handle_(zookeeper_init(servers.c_str(), nullptr, timeout_ms, nullptr, nullptr, 0)) {
    if (handle_ == nullptr) throw Failed{ZBADARGUMENTS};
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
    while (zoo_state(handle_.get()) != ZOO_CONNECTED_STATE) {
      if (std::chrono::steady_clock::now() > end) throw Failed{ZINVALIDSTATE};
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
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
    return told(
        zoo_create2(handle_.get(), path.c_str(), value.data(), static_cast<int>(value.size()), &ZOO_OPEN_ACL_UNSAFE, 0, nullptr, 0, &stat),
        ZNODEEXISTS);
  }

  /// Whom it is connected to.
  [[nodiscard]] std::string server() const {
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    if (zookeeper_get_connected_host(handle_.get(), reinterpret_cast<sockaddr*>(&storage), &size) == nullptr ||
        storage.ss_family != AF_INET)
      return {};
    const auto& address = reinterpret_cast<const sockaddr_in&>(storage);
    char host[INET_ADDRSTRLEN];
    return std::string(inet_ntop(AF_INET, &address.sin_addr, host, sizeof host)) + ":" + std::to_string(ntohs(address.sin_port));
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
};

class ZookeeperClient final : public Client {
 public:
  explicit ZookeeperClient(const Settings& settings) : settings_(settings) {
    zoo_deterministic_conn_order(1);
    for (std::size_t i = 0; i < settings.at.size(); ++i)
      servers_ += (i == 0 ? "" : ",") + settings.at[(i + session()) % settings.at.size()];
  }

  Answer ask(const Request& request) override {
    try {
      if (session_ == nullptr) session_ = std::make_unique<Session>(servers_, settings_.timeout_ms);
      Stat stat{};
      Answer answer = carry_out(request, "/" + request.key(), stat);
      const std::string server = settings_.node_at(session_->server());
      if (server.empty()) return answer;
      return stat.mzxid == 0 ? std::move(answer).by(server) : std::move(answer).by(server, stat.mzxid);
    } catch (const Failed& failed) {
      if (failed.code == ZINVALIDSTATE || failed.code == ZSESSIONEXPIRED) session_.reset();
      const bool not_sent = failed.code == ZINVALIDSTATE || failed.code == ZBADARGUMENTS || failed.code == ZMARSHALLINGERROR;
      const bool answered = failed.code <= ZAPIERROR && failed.code != ZSESSIONEXPIRED && failed.code != ZCLOSING;
      return not_sent || answered ? Answer::refused(zerror(failed.code)) : Answer::unknown(zerror(failed.code));
    }
  }

 private:
  Answer carry_out(const Request& request, const std::string& path, Stat& stat) {
    const std::string op = request.op();
    std::string held;
    if (op == "read") {
      if (settings_.reads == "quorum") session_->sync(path);
      return Answer::done("value", session_->get(path, held, stat) ? value_of(held) : Json());
    }
    const std::string value = request.text("value");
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
  std::string servers_;  ///< its own first
  std::unique_ptr<Session> session_;
};

class Zookeeper final : public System {
 public:
  Zookeeper() { zoo_set_debug_level(static_cast<ZooLogLevel>(0)); }
  std::string name() const override { return "zookeeper"; }
  /// "quorum" is a read after `sync`.
  std::vector<std::string> reads() const override { return {"quorum", "sticky"}; }
  std::vector<std::string> objects() const override { return {"register"}; }

  Launch servers(const Settings& settings) const override {
    // In an election a server sends its own address to the others, and they call back there.
    Launch launch{.ports = {"election"}, .translated_ports = {"election"}};
    for (std::size_t node = 0; node < settings.nodes; ++node) {
      launch.processes.push_back({.node = node,
                                  .name = "zookeeper",
                                  .command = kStart,
                                  .files = {{"zoo.cfg", configuration(settings)}, {"data/myid", std::to_string(node + 1) + "\n"}}});
    }
    return launch;
  }

  std::string missing(const Settings& settings) const override {
    for (const std::string& server : settings.at) {
      try {
        Session(server, settings.timeout_ms).sync("/");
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
  static std::string configuration(const Settings& settings) {
    std::string text =
        "tickTime=200\ninitLimit=50\nsyncLimit=5\ndataDir=./data\n"
        "admin.enableServer=false\nclientPortAddress=127.0.0.1\nclientPort={port}\n";
    for (std::size_t node = 0; settings.nodes > 1 && node < settings.nodes; ++node) {
      const std::string number = std::to_string(node);
      text += "server." + std::to_string(node + 1) + "={peer_addresses[" + number + "]}:{election_ports[" + number + "]}\n";
    }
    return text;
  }
};

}  // namespace
}  // namespace clio::systems

int main(int argc, char** argv) {
  clio::systems::Zookeeper zookeeper;
  return clio::systems::run(zookeeper, argc, argv);
}
