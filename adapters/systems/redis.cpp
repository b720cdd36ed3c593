// clio-redis: Redis with replicas, and Sentinel, which promotes one of them if the primary fails.
//
// Outcomes. Redis answers an error where it has not carried a command out, so that is a refusal. Without an answer (a time-out, a
// connection that ends) nobody knows. If WAIT counts too few replicas the write stands nevertheless, but a failover may take it back:
// unknown, too. Where the primary is, Sentinel is asked after each lost connection, as its rules for clients demand.
//
// Each answer names the node and its replication offset, which ROLE tells in the same round trip: the offset right after the operation.
//
// Tested by tests/systems/.
#include <hiredis/hiredis.h>

#include <cerrno>
#include <memory>
#include <optional>
#include <random>
#include <sstream>

#include "adapters/systems/system.hpp"

namespace clio::systems {
namespace {

constexpr const char* kPrimary = "store";  // what Sentinel calls the group

/// Writes ARGV[2] if the key holds ARGV[1], or nothing if ARGV[1] is null. Answers whether it did.
constexpr const char* kCompareAndSet =
    "local held = redis.call('GET', KEYS[1]) or 'null' "
    "if held ~= ARGV[1] then return 0 end "
    "redis.call('SET', KEYS[1], ARGV[2]) return 1";

struct FreeReply {
  void operator()(redisReply* reply) const { freeReplyObject(reply); }
};
using Reply = std::unique_ptr<redisReply, FreeReply>;

class Connection {
 public:
  /// Throws Lost.
  Connection(const std::string& address, int timeout_ms) : address_(address) {
    const auto [host, port] = host_and_port(address);
    const timeval timeout{timeout_ms / 1000, timeout_ms % 1000 * 1000L};
    context_.reset(redisConnectWithTimeout(host.c_str(), port, timeout));
    if (context_ == nullptr || context_->err != 0)
      throw Lost{address + ": " + (context_ == nullptr ? "no memory" : context_->errstr), false};
    redisSetTimeout(context_.get(), timeout);
  }

  [[nodiscard]] const std::string& address() const { return address_; }

  /// Sends commands at once and returns their replies. Throws Lost.
  std::vector<Reply> ask(const std::vector<std::vector<std::string>>& commands) {
    for (const std::vector<std::string>& command : commands) {
      std::vector<const char*> words;
      std::vector<std::size_t> sizes;
      for (const std::string& word : command) words.push_back(word.data()), sizes.push_back(word.size());
      redisAppendCommandArgv(context_.get(), static_cast<int>(words.size()), words.data(), sizes.data());
    }
    std::vector<Reply> replies;
    for (std::size_t i = 0; i < commands.size(); ++i) {
      void* reply = nullptr;
      if (redisGetReply(context_.get(), &reply) != REDIS_OK) {
        const bool late = context_->err == REDIS_ERR_IO && errno == EAGAIN;
        throw Lost{address_ + ": " + (late ? "no answer in time" : context_->errstr), true};
      }
      replies.emplace_back(static_cast<redisReply*>(reply));
    }
    return replies;
  }
  Reply ask(const std::vector<std::string>& command) { return std::move(ask(std::vector<std::vector<std::string>>{command}).front()); }

 private:
  struct Free {
    void operator()(redisContext* context) const { redisFree(context); }
  };
  std::string address_;
  std::unique_ptr<redisContext, Free> context_;
};

std::string text_of(const redisReply& reply) { return reply.str == nullptr ? std::string() : std::string(reply.str, reply.len); }

/// What ROLE answers: https://redis.io/commands/role
struct Role {
  explicit Role(const redisReply& reply) {
    if (reply.type != REDIS_REPLY_ARRAY || reply.elements < 3) return;
    primary = text_of(*reply.element[0]) == "master";
    const redisReply& at = *reply.element[primary ? 1 : reply.elements - 1];
    offset = at.type == REDIS_REPLY_INTEGER ? at.integer : 0;
    if (primary) replicas = reply.element[2]->elements;
  }
  bool primary = false;
  std::int64_t offset = 0;
  std::size_t replicas = 0;  ///< that follow it
};

struct Options {
  int wait = 0;
  std::vector<std::string> sentinels;
};

/// The primary, by Sentinel's word or, without Sentinel, by its own. Throws Lost.
std::unique_ptr<Connection> connect_to_primary(const Settings& settings, const Options& options) {
  std::string why = "no server says that it is the primary";
  const auto take = [&](const std::string& address) {
    auto connection = std::make_unique<Connection>(address, settings.timeout_ms);
    return Role(*connection->ask({"ROLE"})).primary ? std::move(connection) : nullptr;
  };
  for (const std::string& address : options.sentinels.empty() ? settings.at : options.sentinels) {
    try {
      if (options.sentinels.empty()) {
        if (auto primary = take(address)) return primary;
        continue;
      }
      const Reply reply = Connection(address, settings.timeout_ms).ask({"SENTINEL", "get-master-addr-by-name", kPrimary});
      if (reply->type != REDIS_REPLY_ARRAY || reply->elements != 2) continue;
      if (auto primary = take(text_of(*reply->element[0]) + ":" + text_of(*reply->element[1]))) return primary;
      why = "who is the primary according to Sentinel is none";
    } catch (const Lost& lost) {
      why = lost.why;
    }
  }
  throw Lost{why, false};
}

class RedisClient final : public Client {
 public:
  RedisClient(const Settings& settings, const Options& options)
      : settings_(settings),
        options_(options),
        replicas_(settings.at.size()),
        random_(random_of_session()),
        own_(session() % settings.at.size()) {}

  Answer ask(const Request& request) override {
    const bool reads = request.op() == "read" || request.op() == "contains";
    std::unique_ptr<Connection>& connection = reads && settings_.reads != "primary" ? replica() : primary_;
    try {
      if (connection == nullptr) {
        connection = &connection == &primary_
                         ? connect_to_primary(settings_, options_)
                         : std::make_unique<Connection>(settings_.at[static_cast<std::size_t>(&connection - replicas_.data())],
                                                        settings_.timeout_ms);
      }
      return answer(*connection, request, reads);
    } catch (const Lost& lost) {
      connection.reset();
      return lost.outcome();
    }
  }

 private:
  std::unique_ptr<Connection>& replica() { return replicas_[settings_.reads == "sticky" ? own_ : random_() % replicas_.size()]; }

  Answer answer(Connection& connection, const Request& request, bool reads) {
    // Pipelined commands are not atomic, so a read at the primary stands between two ROLEs.
    const bool needs_primary = reads && settings_.reads == "primary";
    std::vector<std::vector<std::string>> commands{command_for(request)};
    if (needs_primary) commands.insert(commands.begin(), {"ROLE"});
    const bool waits = !reads && options_.wait > 0;
    if (waits) commands.push_back({"WAIT", std::to_string(options_.wait), std::to_string(std::max(1, settings_.timeout_ms / 2))});
    commands.push_back({"ROLE"});
    const std::vector<Reply> replies = connection.ask(commands);
    const redisReply& reply = *replies[needs_primary ? 1 : 0];
    if (reply.type == REDIS_REPLY_ERROR) {
      const std::string why = text_of(reply);
      if (!why.starts_with("ERR ")) primary_.reset();  // READONLY, LOADING, ...: it may not be the primary any more
      return Answer::refused(why);
    }
    if (needs_primary && !(Role(*replies.front()).primary && Role(*replies.back()).primary))
      throw Lost{connection.address() + " is no longer the primary", false};
    if (waits && replies[1]->integer < options_.wait) {
      return Answer::unknown("WAIT: " + std::to_string(replies[1]->integer) + " of " + std::to_string(options_.wait) + " replicas have it");
    }
    // A server that has begun anew, and follows nobody, counts from 0: that cannot be compared with what others had.
    const std::string node = settings_.node_at(connection.address());
    const std::int64_t offset = Role(*replies.back()).offset;
    return offset == 0 ? result(request, reply).by(node) : result(request, reply).by(node, offset);
  }

  [[nodiscard]] std::vector<std::string> command_for(const Request& request) const {
    const std::string op = request.op(), key = request.key();
    if (op == "write") return {"SET", key, request.text("value")};
    if (op == "cas") return {"EVAL", kCompareAndSet, "1", key, request.text("expected"), request.text("value")};
    if (op == "append" || op == "enqueue") return {"RPUSH", key, request.text("value")};
    if (op == "dequeue") return {"LPOP", key};
    if (op == "contains") return {"SISMEMBER", key, request.text("value")};
    if (op == "remove") return {"SREM", key, request.text("value")};
    if (op == "add") return {settings_.object == "set" ? "SADD" : "INCRBY", key, request.text("value")};
    if (settings_.object == "list") return {"LRANGE", key, "0", "-1"};
    if (settings_.object == "set") return {"SMEMBERS", key};
    return {"GET", key};
  }

  [[nodiscard]] Answer result(const Request& request, const redisReply& reply) const {
    const std::string op = request.op();
    if (op == "cas" || op == "contains") return Answer::done("success", reply.integer == 1);
    if (op != "read" && op != "dequeue") return Answer::done();
    if (reply.type == REDIS_REPLY_NIL) return Answer::done("value", settings_.object == "counter" ? Json(0) : Json());
    if (reply.type != REDIS_REPLY_ARRAY) return Answer::done("value", value_of(text_of(reply)));
    Json values = Json::array();
    for (std::size_t i = 0; i < reply.elements; ++i) values.push_back(value_of(text_of(*reply.element[i])));
    return Answer::done("value", values);
  }

  const Settings& settings_;
  const Options& options_;
  std::unique_ptr<Connection> primary_;
  std::vector<std::unique_ptr<Connection>> replicas_;  ///< all servers, as who answers reads
  std::mt19937_64 random_;
  std::size_t own_;
};

class Redis final : public System {
 public:
  std::string name() const override { return "redis"; }
  std::vector<std::string> reads() const override { return {"primary", "any", "sticky"}; }
  std::vector<std::string> objects() const override { return {"register", "counter", "list", "set", "queue"}; }

  void add_options(CLI::App& program) override {
    program.add_option("--wait", options_.wait, "Replicas that must hold a write before it is answered (WAIT)")->check(CLI::Range(0, 8));
    program
        .add_option("--sentinels", options_.sentinels, "HOST:PORT of each Sentinel; without them, the servers are asked who is the primary")
        ->delimiter(',');
  }

  Launch servers(const Settings& settings) const override {
    Launch launch{.arguments = "--at {addresses} --sentinels {sentinel_addresses}", .ports = {"sentinel"}};
    for (std::size_t node = 0; node < settings.nodes; ++node) {
      launch.processes.push_back({.node = node,
                                  .name = "redis",
                                  .command = "cd {folder} && exec redis-server redis.conf",
                                  .files = {{"redis.conf", server_file(node)}}});
      launch.processes.push_back({.node = node,
                                  .name = "sentinel",
                                  .command = "cd {folder} && exec redis-server sentinel.conf --sentinel",
                                  .files = {{"sentinel.conf", sentinel_file(settings.nodes, node)}}});
    }
    return launch;
  }

  std::string missing(const Settings& settings) const override {
    try {
      for (const std::string& sentinel : options_.sentinels) end_tilt(Connection(sentinel, settings.timeout_ms));
      const std::unique_ptr<Connection> primary = connect_to_primary(settings, options_);
      const std::size_t replicas = Role(*primary->ask({"ROLE"})).replicas;
      if (replicas + 1 < settings.at.size())
        return std::to_string(replicas) + " of " + std::to_string(settings.at.size() - 1) + " replicas follow the primary";
      for (const std::string& sentinel : options_.sentinels) {
        // Names and values in turn.
        const Reply known = Connection(sentinel, settings.timeout_ms).ask({"SENTINEL", "master", kPrimary});
        for (std::size_t i = 0; i + 1 < known->elements; i += 2) {
          const std::string member = text_of(*known->element[i]), value = text_of(*known->element[i + 1]);
          if (member == "port" && !primary->address().ends_with(":" + value)) return sentinel + " does not know the primary";
          if (member == "flags" && value != "master") return sentinel + " finds the primary " + value;
          if ((member == "num-slaves" || member == "num-other-sentinels") && std::stoul(value) + 1 < settings.at.size())
            return sentinel + " knows " + value + " other " + (member == "num-slaves" ? "servers" : "Sentinels");
        }
      }
    } catch (const Lost& lost) {
      return lost.why;
    }
    return {};
  }

  std::unique_ptr<Client> client(const Settings& settings) const override { return std::make_unique<RedisClient>(settings, options_); }

 private:
  /// After a pause or a jump of its clock, Sentinel does nothing for 30 seconds (TILT). Once the faults are over, that only delays the
  /// final reads. Redis before 7.0 refuses the command, and takes its time.
  static void end_tilt(Connection sentinel) {
    if (text_of(*sentinel.ask({"INFO"})).find("sentinel_tilt:1") != std::string::npos)
      sentinel.ask({"SENTINEL", "DEBUG", "tilt-period", "1000"});
  }
  /// Everything is on disk before a command is answered, as far as a process that is killed can lose it.
  static std::string server_file(std::size_t node) {
    const std::string file =
        "bind 127.0.0.1\nport {port}\nreplica-announce-ip 127.0.0.1\nreplica-announce-port {advertised_port}\n"
        "appendonly yes\nappendfsync everysec\nsave \"\"\nrepl-diskless-sync-delay 0\nrepl-ping-replica-period 1\n";
    return node == 0 ? file : file + "replicaof 127.0.0.1 {advertised_ports[0]}\n";
  }
  /// Sentinel finds replicas and others of its kind by itself, but takes ten seconds; so it is told of them in the words in which it
  /// remembers them.
  static std::string sentinel_file(std::size_t nodes, std::size_t node) {
    const auto id = [](std::size_t of) { return std::string(39, '0') + static_cast<char>('1' + of); };
    std::ostringstream file;
    file << "bind 127.0.0.1\nport {sentinel_port}\nsentinel announce-ip 127.0.0.1\nsentinel announce-port {advertised_sentinel_port}\n"
         << "sentinel monitor " << kPrimary << " 127.0.0.1 {advertised_ports[0]} " << nodes / 2 + 1 << "\nsentinel down-after-milliseconds "
         << kPrimary << " 500\n"
         << "sentinel failover-timeout " << kPrimary << " 2000\nsentinel myid " << id(node) << '\n';
    for (std::size_t other = 0; other < nodes; ++other) {
      if (other > 0) file << "sentinel known-replica " << kPrimary << " 127.0.0.1 {advertised_ports[" << other << "]}\n";
      if (other != node)
        file << "sentinel known-sentinel " << kPrimary << " 127.0.0.1 {sentinel_ports[" << other << "]} " << id(other) << '\n';
    }
    return file.str();
  }

  Options options_;
};

}  // namespace
}  // namespace clio::systems

int main(int argc, char** argv) {
  clio::systems::Redis redis;
  return clio::systems::run(redis, argc, argv);
}
