// clio-redis at servers that run already: logins, TLS, demotions, Sentinel and Cluster.
#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>

#include "src/simulator/servers/launch.hpp"
#include "tests/adapters/systems/deployment.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

constexpr const char* kRedisPassword = "s3cret-of-redis";

/// One clio-redis client, so that a test can change the servers between two operations.
class RedisSession {
 public:
  explicit RedisSession(const std::string& arguments) {
    const std::string answers = folder_ / "answers";
    EXPECT_EQ(test::shell("mkfifo " + answers).status, 0);
    const std::string client = SystemProgram::named("redis")->line("client", " --timeout 20000 " + arguments);
    requests_ = popen(("CLIO_PASSWORD=" + std::string(kRedisPassword) + " " + client + " >" + answers).c_str(), "w");
    answers_.open(answers);
  }
  ~RedisSession() { pclose(requests_); }
  RedisSession(const RedisSession&) = delete;
  RedisSession& operator=(const RedisSession&) = delete;

  nlohmann::json ask(nlohmann::json request) {
    request["id"] = 1;
    std::fputs((request.dump() + "\n").c_str(), requests_);
    std::fflush(requests_);
    std::string answer;
    std::getline(answers_, answer);
    return nlohmann::json::parse(answer);
  }
  nlohmann::json read(const std::string& key) { return ask({{"op", "read"}, {"key", key}}); }
  nlohmann::json write(const std::string& key, int value) { return ask({{"op", "write"}, {"key", key}, {"value", value}}); }

 private:
  test::TemporaryFolder folder_;
  FILE* requests_;
  std::ifstream answers_;
};

class RunningRedis : public testing::Test {
 protected:
  void SetUp() override {
    if (const auto program = SystemProgram::named("redis"); !program) GTEST_SKIP() << program.error();
    for (const char* program : {"redis-server", "redis-cli", "openssl"}) {
      if (!test::installed(program)) GTEST_SKIP() << program << " is not installed";
    }
  }

  /// Starts a server with a password, and returns its port.
  int start(const std::string& settings = "") {
    const int port = test::free_port();
    const std::string password = kRedisPassword;
    const std::string ports = tls_ ? " --port 0 --tls-port " + std::to_string(port) + " --tls-replication yes --tls-ca-cert-file " +
                                         tls_->ca + " --tls-cert-file " + tls_->server_certificate + " --tls-key-file " + tls_->server_key
                                   : " --port " + std::to_string(port);
    servers_[port] = std::make_unique<test::RunningServer>(
        "touch redis.conf; exec redis-server redis.conf --bind 127.0.0.1 --save '' --repl-diskless-sync-delay 0 --masterauth " + password +
            " --requirepass " + password + ports + " " + settings,
        port);
    return port;
  }
  int start_replica_of(int primary) {
    const int port = start("--replicaof 127.0.0.1 " + std::to_string(primary));
    await(port, "role", "connected");
    return port;
  }
  void watch(int sentinel, const std::string& group, int primary) {
    tell(sentinel, "sentinel monitor " + group + " 127.0.0.1 " + std::to_string(primary) + " 1");
    tell(sentinel, "sentinel set " + group + " auth-pass " + kRedisPassword);
  }

  [[nodiscard]] std::string cli(int port) const {
    return "REDISCLI_AUTH=" + std::string(kRedisPassword) + " redis-cli -h 127.0.0.1 -p " + std::to_string(port) +
           (tls_ ? " --tls --cacert " + tls_->ca + " --cert " + tls_->client_certificate + " --key " + tls_->client_key : "") + " ";
  }
  /// The reply, without its last line end.
  [[nodiscard]] std::string reply(int port, const std::string& command) const {
    const std::string text = test::shell(cli(port) + command).text;
    return text.substr(0, text.find_last_not_of('\n') + 1);
  }
  void tell(int port, const std::string& command) const { EXPECT_EQ(reply(port, command), "OK") << command; }
  /// Repeats a command until its reply holds `part`.
  void await(int port, const std::string& command, const std::string& part) const {
    const std::string loop = "until " + cli(port) + command + " | grep -q " + part + "; do sleep 0.05; done";
    ASSERT_EQ(test::shell("timeout 60 sh -c '" + loop + "'").status, 0) << command << " does not answer " << part;
  }

  static std::string at(int port) { return "127.0.0.1:" + std::to_string(port); }
  [[nodiscard]] std::string certificates() const {
    return " --tls-ca " + tls_->ca + " --tls-cert " + tls_->client_certificate + " --tls-key " + tls_->client_key;
  }

  /// `settings` stand in the quotes of --system. No output may hold a password.
  test::Printed record(const std::string& settings, const std::string& arguments, const std::string& password = kRedisPassword,
                       const std::string& environment = "") {
    std::filesystem::remove(history_);
    const std::string timeout = settings.starts_with("--timeout") ? "" : "--timeout 20000 ";
    test::Printed run =
        test::clio_record("--system 'redis " + timeout + settings + "' --ops 100 --clients 2 --keys 4 --think 0 --settle 1ms " +
                              "--deadline 30s " + arguments + " -o " + history_,
                          "CLIO_PASSWORD=" + password + " " + environment);
    EXPECT_FALSE(run.has("s3cret")) << run.text;
    EXPECT_FALSE(recorded("s3cret"));
    return run;
  }
  [[nodiscard]] bool recorded(const std::string& part) const { return test::shell("cat " + history_).has(part); }
  void expect_linearizable(const test::Printed& run) const {
    ASSERT_EQ(run.status, 0) << run.text;
    EXPECT_FALSE(run.has(" failed") || run.has(" unknown")) << run.text;
    const test::Printed checked = test::shell(std::string(test::clio_program()) + " check -m linearizable " + history_);
    EXPECT_EQ(checked.status, 0) << checked.text;
  }
  static void expect_denied(const test::Printed& run, const std::string& words) {
    EXPECT_EQ(run.status, 2) << run.text;
    EXPECT_TRUE(run.has(words)) << run.text;
    EXPECT_TRUE(run.has("clio-redis: ")) << "the client gives up at once: " << run.text;
  }

  test::TemporaryFolder folder_;
  std::string history_ = folder_ / "run.jsonl";
  std::unique_ptr<test::Certificates> tls_;  ///< if set, servers speak only TLS
  std::map<int, std::unique_ptr<test::RunningServer>> servers_;
};

TEST_F(RunningRedis, LogsInAndUsesTheDatabaseOfTheUrl) {
  const int port = start();
  expect_linearizable(record("", "--cas-ratio 0.3 --at redis://" + at(port) + "/3"));
  EXPECT_EQ(reply(port, "-n 3 dbsize"), "4");
  EXPECT_EQ(reply(port, "dbsize"), "0");
}

TEST_F(RunningRedis, ShowsRefusalsInTheServersWords) {
  const std::string server = at(start());
  expect_denied(record("", "--at " + server, "s3cret-but-wrong"), server + ": WRONGPASS");
  expect_denied(record("", "--at " + server, ""), server + ": NOAUTH");
  expect_denied(record("", "--at redis://s3cret-but-wrong@" + server, ""), server + ": WRONGPASS");
  expect_denied(record("", "--at redis://" + server + "/99"), "DB index is out of range");
  expect_denied(record("", "--at redis://" + server + "/first"), "expected a database number");
  expect_denied(record("--group main", "--at " + server), "this is not a Sentinel");
  expect_denied(record("--timeout 300", "--at rediss://" + server), "the server does not use TLS on this port");
  const std::string without_auth = at(start("--rename-command AUTH ''"));  // its error repeats the password
  expect_denied(record("", "--at " + without_auth), without_auth + ": ");
}

TEST_F(RunningRedis, SpeaksTlsWithAClientCertificate) {
  tls_ = std::make_unique<test::Certificates>();
  const std::string server = at(start()), url = "--at rediss://" + server;
  expect_linearizable(record(certificates(), url));
  expect_denied(record("--tls-ca " + tls_->other_ca, url), "the server's certificate is not accepted");
  expect_denied(record("--tls-ca " + tls_->ca, url), "--tls-cert");
  expect_denied(record("", "--at " + server), "the server expects TLS");
}

TEST_F(RunningRedis, RecordsAsAUserWhoMayOnlyReadAndWrite) {
  const int primary = start(), replica = start_replica_of(primary);
  for (const int port : {primary, replica}) tell(port, "acl setuser me on '>s3cret-of-me' '~clio-*' +@read +@write");
  const std::string url = "--at redis://me@" + at(replica) + "," + at(primary);
  expect_linearizable(record("", url, "s3cret-of-me"));
  EXPECT_FALSE(recorded("\"version\""));
  expect_denied(record("--wait 1", url, "s3cret-of-me"), "--wait needs WAIT");
  expect_denied(record("", url + " --key-prefix other-", "s3cret-of-me"), "NOPERM");
  const test::Printed with_cas = record("", url + " --cas-ratio 0.3", "s3cret-of-me");
  EXPECT_TRUE(with_cas.has("cas needs EVAL")) << with_cas.text;
}

TEST_F(RunningRedis, DoesNotTakeADemotedServerForThePrimary) {
  const int first = start(), second = start(), hidden = start("--rename-command ROLE ''");
  tell(second, "set k 2");
  for (const int demoted : {first, hidden}) {
    const std::string servers = "--at " + at(demoted) + "," + at(second);
    RedisSession reader(servers), swapper(servers), writer(servers);
    for (RedisSession* session : {&reader, &swapper, &writer}) EXPECT_EQ(session->write("k", 1)["node"], "n0");
    tell(demoted, "config set masterauth wrong replica-read-only no");  // so it keeps the old value, and takes writes
    tell(demoted, "replicaof 127.0.0.1 " + std::to_string(second));

    const nlohmann::json read = reader.read("k");
    EXPECT_EQ(read["node"], "n1") << read;
    EXPECT_EQ(read["value"], 2) << read;
    EXPECT_EQ(swapper.ask({{"op", "cas"}, {"key", "k"}, {"expected", 2}, {"value", 3}})["status"], "fail");
    EXPECT_EQ(writer.write("k", 4)["status"], "unknown");
  }
}

TEST_F(RunningRedis, RecordsAReplacedPrimaryThatDoesNotKnowIt) {
  const int old_primary = start(), new_primary = start_replica_of(old_primary);
  RedisSession session("--at " + at(old_primary) + "," + at(new_primary));
  EXPECT_EQ(session.write("k", 1)["status"], "ok");
  tell(new_primary, "replicaof no one");
  tell(new_primary, "set k 2");
  EXPECT_EQ(session.read("k")["value"], 1);
}

TEST_F(RunningRedis, TellsAFailedWaitFromAFailedWrite) {
  const int primary = start();
  start_replica_of(primary);
  RedisSession session("--wait 1 --at " + at(primary));
  EXPECT_EQ(session.write("k", 1)["status"], "ok");
  tell(primary, "acl setuser default -wait");
  const nlohmann::json written = session.write("k", 2);
  EXPECT_EQ(written["status"], "unknown");
  EXPECT_NE(written["why"].get<std::string>().find("WAIT: NOPERM"), std::string::npos) << written;
  tell(primary, "acl setuser default +wait");
  tell(primary, "config set min-replicas-to-write 2");
  EXPECT_EQ(session.write("k", 3)["status"], "fail");
  EXPECT_EQ(reply(primary, "get k"), "2");
}

TEST_F(RunningRedis, FindsAGroupOfAnyNameAtItsSentinel) {
  tls_ = std::make_unique<test::Certificates>();
  const int primary = start(), replica = start_replica_of(primary), sentinel = start("--sentinel");
  watch(sentinel, "orders", primary);
  await(sentinel, "sentinel replicas orders", std::to_string(replica));
  const std::string url = "--at rediss://" + at(sentinel), tls = certificates();
  expect_linearizable(record(tls, url));
  EXPECT_EQ(record(tls, url + " --reads any").status, 0);
  EXPECT_TRUE(recorded(at(primary)) && recorded(at(replica)));

  watch(sentinel, "users", start());
  expect_denied(record(tls, url), R"(watches "orders", "users". Choose one: --system 'redis --group orders')");
  expect_denied(record("--group order" + tls, url), R"(no group "order"; it watches "orders", "users")");
  const std::string by_name = "--at localhost:" + std::to_string(primary);
  expect_linearizable(record("--group orders --sentinels " + at(sentinel) + tls, by_name));
  EXPECT_FALSE(recorded("\"node\":\"127.0.0.1")) << "the server has the name that --at gives it";
}

TEST_F(RunningRedis, LogsInAtSentinelWithItsOwnPasswordOrNone) {
  const int sentinel = start("--sentinel");
  watch(sentinel, "main", start());
  const std::string url = "--at " + at(sentinel);
  tell(sentinel, "acl setuser watcher on '>s3cret-of-watcher' +@all");
  tell(sentinel, "acl setuser default nopass");
  expect_linearizable(record("", url));

  const std::string unchecked = "redis-cli -h 127.0.0.1 -p " + std::to_string(sentinel);
  ASSERT_EQ(test::shell(unchecked + " acl setuser default '>s3cret-of-sentinel'").text, "OK\n");
  expect_denied(record("", url), "WRONGPASS");
  expect_denied(record("--sentinels " + at(sentinel), url), "CLIO_SENTINEL_PASSWORD");
  expect_linearizable(record("", url, kRedisPassword, "CLIO_SENTINEL_PASSWORD=s3cret-of-sentinel"));
  folder_.write("password", "s3cret-of-watcher\n");
  expect_linearizable(record("--sentinel-user watcher --sentinel-password-file " + std::string(folder_ / "password"), url));
}

/// Answers a write with the error that its key spells, once; `$` stands for its port. With an argument, it greets with that error.
constexpr const char* kScriptedRedis = R"(
import socketserver, sys
seen = set()
class Server(socketserver.StreamRequestHandler):
    def handle(self):
        for count in self.rfile:
            words = [(self.rfile.readline(), self.rfile.readline().decode().strip())[1] for _ in range(int(count[1:]))]
            reply = {"ROLE": "*3\r\n+master\r\n:0\r\n*0", "HELLO": "*2\r\n+mode\r\n+cluster", "CLUSTER": "*0"}.get(words[0], "+OK")
            if words[0] == "SET" and words[1] not in seen:
                seen.add(words[1])
                reply = "-" + words[1].replace("$", sys.argv[1])
            if sys.argv[2:]:
                return self.wfile.write(f"-{sys.argv[2]}\r\n".encode())
            self.wfile.write(f"{reply}\r\n".encode())
socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Server).serve_forever()
)";

TEST_F(RunningRedis, ReadsErrorsThatAreHardToProvoke) {
  if (!test::installed("python3")) GTEST_SKIP() << "python3 is not installed";
  const std::string script = "exec python3 " + folder_.write("server.py", kScriptedRedis) + " ";
  const int port = test::free_port(), guarded = test::free_port();
  const test::RunningServer server(script + std::to_string(port), port);
  RedisSession session("--at " + at(port));
  EXPECT_EQ(session.write("TRYAGAIN Multiple keys request during rehashing of slot", 1)["status"], "ok");
  EXPECT_EQ(session.write("CLUSTERDOWN The cluster is down", 1)["status"], "fail");
  EXPECT_EQ(session.write("ERR a proxy's upstream timed out", 1)["status"], "unknown");
  EXPECT_EQ(session.write("MOVED 1 :$", 1)["node"], "n0");
  for (const char* nowhere : {"MOVED 1 ?:$", "MOVED 1 :0", "MOVED 1", "ASK x"})
    EXPECT_EQ(session.write(nowhere, 1)["status"], "fail") << nowhere;
  // A machine without IPv6 cannot connect, and then the reason names the address.
  EXPECT_NE(session.write("ASK 1 ::ffff:127.0.0.1:$", 1).dump().find("[::ffff:127.0.0.1]:" + std::to_string(port)), std::string::npos);

  const test::RunningServer other(script + std::to_string(guarded) + " 'DENIED Redis is running in protected mode'", guarded);
  expect_denied(record("", "--at " + at(guarded)), at(guarded) + ": DENIED Redis is running in protected mode");
}

/// Two shards, the second with a replica. The key "b" is in slot 3300 of the first, "a" in slot 15495 of the second.
class RunningRedisCluster : public RunningRedis {
 protected:
  void SetUp() override {
    RunningRedis::SetUp();
    if (IsSkipped()) return;
    const std::string bus = std::to_string(test::free_port());
    const std::string settings = "--cluster-enabled yes --repl-ping-replica-period 1 --cluster-port ";
    first_ = start(settings + bus);
    second_ = start(settings + std::to_string(test::free_port()));
    replica_ = start(settings + std::to_string(test::free_port()));
    // A takeover counts only with a greater epoch than the dead master's. Nodes that settle their epochs themselves may end up with equal
    // ones.
    int epoch = 0;
    for (const int port : {replica_, first_, second_}) tell(port, "cluster set-config-epoch " + std::to_string(++epoch));
    tell(first_, "cluster addslotsrange 0 8191");
    tell(second_, "cluster addslotsrange 8192 16383");
    for (const int port : {second_, replica_}) tell(port, "cluster meet 127.0.0.1 " + std::to_string(first_) + " " + bus);
    for (const int port : {first_, second_, replica_}) await(port, "cluster info", "cluster_state:ok");
    tell(replica_, "cluster replicate " + id(second_));
    await(replica_, "role", "connected");
    for (const int port : {first_, second_}) await(port, "cluster slots", std::to_string(replica_));
  }
  [[nodiscard]] std::string id(int port) const { return reply(port, "cluster myid"); }

  int first_ = 0, second_ = 0, replica_ = 0;
};

TEST_F(RunningRedisCluster, SendsEachKeyToItsShard) {
  expect_linearizable(record("", "--cas-ratio 0.3 --at " + at(replica_)));
  EXPECT_FALSE(recorded("\"version\"")) << "shards count their own offsets";
  for (const int port : {first_, second_}) EXPECT_EQ(reply(port, "dbsize"), "2");
  EXPECT_EQ(record("", "--reads any --key-prefix '{a}' --at " + at(first_)).status, 0);
  EXPECT_TRUE(recorded(at(second_)) && recorded(at(replica_)));
  EXPECT_EQ(reply(first_, "info errorstats").find("MOVED"), std::string::npos) << "slots are computed and remembered";
  expect_denied(record("", "--at redis://" + at(first_) + "/1"), "(database 1)");
  EXPECT_EQ(RedisSession("--wait 1 --at " + at(first_)).write("a", 1)["status"], "ok") << "only the second shard has a replica";

  // Without CLUSTER SLOTS only redirections are left, and here they name no host.
  for (const int port : {first_, second_, replica_}) {
    tell(port, "acl setuser me on '>s3cret-of-me' '~clio-*' +@read +@write");
    tell(port, "config set cluster-preferred-endpoint-type unknown-endpoint");
  }
  expect_linearizable(record("", "--at redis://me@" + at(first_), "s3cret-of-me"));
  expect_denied(record("", "--reads any --at redis://me@" + at(first_), "s3cret-of-me"), "need READONLY");
}

TEST_F(RunningRedisCluster, FollowsAMigrationAndAFailover) {
  RedisSession session("--at " + at(second_));
  EXPECT_EQ(session.write("b", 1)["node"], at(first_));
  tell(second_, "cluster setslot 3300 importing " + id(first_));
  tell(first_, "cluster setslot 3300 migrating " + id(second_));
  EXPECT_EQ(session.write("{b}new", 2)["node"], "n0") << "ASK";
  EXPECT_EQ(session.read("b")["node"], at(first_)) << "ASK holds for one command";
  tell(first_, "migrate 127.0.0.1 " + std::to_string(second_) + " b 0 20000 auth " + kRedisPassword);
  EXPECT_EQ(session.ask({{"op", "cas"}, {"key", "b"}, {"expected", 1}, {"value", 3}})["success"], true);

  // The nodes disagree, and send the client back and forth.
  tell(second_, "cluster setslot 3300 stable");
  const nlohmann::json circling = session.write("b", 4);
  EXPECT_EQ(circling["status"], "fail");
  EXPECT_NE(circling["why"].get<std::string>().find("too many redirections"), std::string::npos) << circling;
  tell(second_, "cluster setslot 3300 importing " + id(first_));
  for (const int port : {second_, first_}) tell(port, "cluster setslot 3300 node " + id(second_));
  EXPECT_EQ(session.read("b")["value"], 3) << "MOVED";

  // The only server of --at dies.
  EXPECT_EQ(session.write("a", 5)["status"], "ok");
  await(replica_, "info keyspace", "keys=3");
  servers_.erase(second_);
  tell(replica_, "cluster failover takeover");
  await(first_, "cluster nodes | grep ^" + id(replica_), ".-16383");  // it may be called a master before its slots are known
  const nlohmann::json read = session.read("a");
  EXPECT_EQ(read["node"], at(replica_)) << read;
  EXPECT_EQ(read["value"], 5) << read;
}

}  // namespace
}  // namespace clio
