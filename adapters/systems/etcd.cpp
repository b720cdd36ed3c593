// clio-etcd: etcd through its JSON gateway.
//
// Outcomes. The gateway answers 400, 401 and 403 to what etcd has not accepted (InvalidArgument, FailedPrecondition, OutOfRange,
// Unauthenticated and PermissionDenied in its rpctypes/error.go). Any other error (no leader, a request that timed out, no space) leaves
// open whether the log will hold a write after all. So do a connection that ends and an answer that is not etcd's, whatever its status.
//
// A user logs in once, and shows that token to all members. etcd checks a token before it carries out a request, so a request with a
// token that is no longer valid can be sent again.
//
// A list is the keys below KEY/, in the order of their creation. So an append is one put and a read is one range, and appends never
// conflict. With compare-and-swap on one key, every conflict would cost another commit.
//
// Each answer names the member that was asked and the revision that it had applied. For a put, header.revision is the
// revision that the put created, so histories of registers may declare the version order.
//
// Tested by tests/adapters/systems/.
#include <algorithm>
#include <memory>
#include <optional>
#include <random>
#include <stdexcept>

#include "adapters/systems/etcd_connection.hpp"
#include "base/text/base64.hpp"

namespace clio::systems::etcd {
namespace {

constexpr int kLoginMilliseconds = 5000;  // etcd hashes the password with bcrypt, for all sessions at once

/// JSON has 64-bit numbers of the gateway as strings.
std::int64_t revision_of(const Json& reply) {
  const Json header = reply.value("header", Json::object());
  return std::stoll(header.value("revision", std::string("0")));
}

Json range_of(const std::string& key, bool serializable) { return {{"key", base64_of(key)}, {"serializable", serializable}}; }
Json put_of(const std::string& key, const std::string& value) { return {{"key", base64_of(key)}, {"value", base64_of(value)}}; }

/// The range of a list's elements. '0' follows '/' in ASCII.
Json elements_of(const std::string& key, bool serializable) {
  Json range = range_of(key + "/", serializable);
  range.update({{"range_end", base64_of(key + "0")}, {"sort_target", "CREATE"}, {"sort_order", "ASCEND"}});
  return range;
}

/// Whether a new token would help.
bool needs_login(const Reply& reply) {
  return reply.from_gateway && (reply.says("invalid auth token") || reply.says("user name is empty") ||
                                reply.says("revision of auth store is old") || reply.says("revision in header is old"));
}

/// The server's words. A gateway that cannot reach its own server says little more than "connection closed".
std::string words_of(const Reply& reply, const Access& access) {
  const bool inner = reply.status == 503 && !reply.says("etcdserver:") && reply.from_gateway && !access.certificate_file.empty();
  return reply.error + (inner ? " (does the server's certificate allow clientAuth? Its gateway needs that)" : "");
}

/// Throws Denied for a lasting error that is not etcd's JSON. Such an answer promises nothing, so it is only for reads and logins.
void deny_if_no_gateway(const std::string& address, const Reply& reply) {
  if (reply.from_gateway || reply.status >= 500 || reply.status == 408 || reply.status == 429) return;
  std::string hint = "this response is not from etcd's JSON gateway; is this the client port, and is --enable-grpc-gateway on?";
  if (reply.says("CommonName")) hint = "use a client certificate without a Common Name, and log in with a user and a password";
  if (reply.says("HTTPS")) hint = "write --at https://" + address;
  throw Denied{address + ": " + reply.error + " (" + hint + ")"};
}

/// etcd closes a plain port on a TLS handshake, like a server that is shutting down. This tells them apart. It sends no password.
void deny_if_plain(const std::string& address, int timeout_ms) try {
  if (Connection(address, Access(), timeout_ms).post("/v3/maintenance/status", Json::object()).from_gateway)
    throw Denied{address + ": the server does not use TLS; use http:// and pass no certificates"};
} catch (const Lost&) {
  return;
}

class EtcdClient final : public Client {
 public:
  explicit EtcdClient(const Settings& settings)
      : settings_(settings), members_(settings.at.size()), random_(random_of_session()), own_(session() % settings.at.size()) {
    if (settings.access.user.empty() == settings.access.password.has_value())
      throw std::invalid_argument(settings.access.password ? "a password is given, but no user; pass --user NAME"
                                                           : "a user is given, but no password; set CLIO_PASSWORD");
    if (settings.access.user.empty()) token_ = "";
  }

  Answer ask(const Request& request) override {
    const bool reads = request.op() == "read";
    const std::size_t member = reads && settings_.reads == "any" ? random_() % members_.size() : own_;
    try {
      return answer(member, request).by(settings_.node_at(settings_.at[member]), revision_);
    } catch (const Lost& lost) {
      members_[member].reset();
      if (!lost.sent && lost.why.contains("use TLS")) deny_if_plain(settings_.at[member], settings_.timeout_ms);
      if (member == own_ && settings_.reads != "sticky") own_ = (own_ + 1) % members_.size();
      return lost.outcome();
    } catch (const Denied&) {
      members_[member].reset();
      throw;
    }
  }

 private:
  Answer answer(std::size_t member, const Request& request) {
    const std::string op = request.op(), key = request.key(), &address = settings_.at[member];
    const bool lists = settings_.object == "list", serializable = settings_.reads != "quorum";
    if (op != "read" && (op == "append") != lists) return Answer::refused("a " + settings_.object + " has no operation " + op);
    Reply reply;
    if (op == "read") {
      reply = post(member, "/v3/kv/range", lists ? elements_of(key, serializable) : range_of(key, serializable));
      deny_if_no_gateway(address, reply);
    } else if (op == "append") {
      const std::string value = request.text("value");  // a scenario may append it twice, so the key needs more
      reply = post(member, "/v3/kv/put", put_of(key + "/" + value + "-" + std::to_string(random_()), value));
    } else if (op == "write") {
      reply = post(member, "/v3/kv/put", put_of(key, request.text("value")));
    } else {
      const Json condition = request["expected"].is_null()
                                 ? Json{{"key", base64_of(key)}, {"target", "VERSION"}, {"version", "0"}}
                                 : Json{{"key", base64_of(key)}, {"target", "VALUE"}, {"value", base64_of(request.text("expected"))}};
      reply =
          post(member, "/v3/kv/txn",
               {{"compare", Json::array({condition})}, {"success", Json::array({{{"requestPut", put_of(key, request.text("value"))}}})}});
    }
    if (!reply.from_gateway) throw Lost{address + ": " + reply.error, true};
    if (reply.status == 403) throw Denied{address + ": " + reply.error + " (the user must be allowed to read and write " + key + ")"};
    if (reply.says("user name is empty") && settings_.access.user.empty())
      throw Denied{address + ": " + reply.error + " (pass --user NAME, and set CLIO_PASSWORD)"};
    revision_ = reply.error.empty() ? revision_of(reply.json) : 0;
    if (!reply.error.empty())
      return reply.status == 400 || reply.status == 401 ? Answer::refused(reply.error) : Answer::unknown(words_of(reply, settings_.access));
    if (op == "write" || op == "append") return Answer::done();
    if (op == "cas") return Answer::done("success", reply.json.value("succeeded", false));
    Json values = Json::array();
    for (const Json& found : reply.json.value("kvs", Json::array()))
      values.push_back(value_of(base64_decoded(found.value("value", std::string()))));
    if (lists) return Answer::done("value", std::move(values));
    return Answer::done("value", values.empty() ? Json() : values[0]);
  }

  /// Sends a request, and sends it once more if its token has to be renewed.
  Reply post(std::size_t member, const std::string& target, const Json& body) {
    std::unique_ptr<Connection>& connection = members_[member];
    for (bool renewed = false;; renewed = true) {
      if (!token_) token_ = log_in(settings_.at[member]);
      if (connection == nullptr || !connection->open())
        connection = std::make_unique<Connection>(settings_.at[member], settings_.access, settings_.timeout_ms);
      Reply reply = connection->post(target, body, *token_);
      // Before 3.4, the gateway is at /v3beta.
      if (reply.status == 404 && !reply.from_gateway && reply.says("404 page not found") && connection->open())
        reply = connection->post("/v3beta" + target.substr(target.find('/', 1)), body, *token_);
      if (renewed || settings_.access.user.empty() || !needs_login(reply)) return reply;
      token_.reset();
    }
  }

  /// Returns a token, which is empty if etcd asks nobody for one. Throws Denied, or Lost with `sent` false.
  std::string log_in(const std::string& address) const {
    const Access& access = settings_.access;
    Reply reply;
    try {
      reply = Connection(address, access, std::max(settings_.timeout_ms, kLoginMilliseconds))
                  .post("/v3/auth/authenticate", {{"name", access.user}, {"password", access.password.value_or("")}});
    } catch (const Lost& lost) {
      throw Lost{lost.why, false};
    } catch (const Json::type_error&) {  // its message would show a byte of the password
      throw std::invalid_argument("etcd's gateway requires the user and the password to be valid UTF-8");
    }
    deny_if_no_gateway(address, reply);
    if (reply.says("authentication failed")) throw Denied{address + ": " + reply.error};
    if (reply.error.empty() || reply.says("authentication is not enabled")) return reply.json.value("token", std::string());
    throw Lost{address + ": " + words_of(reply, access), false};
  }

  const Settings& settings_;
  std::vector<std::unique_ptr<Connection>> members_;
  std::mt19937_64 random_;
  std::size_t own_;                   ///< whom it asks for all but reads from anybody
  std::optional<std::string> token_;  ///< none: it must log in
  std::int64_t revision_ = 0;
};

class Etcd final : public System {
 public:
  std::string name() const override { return "etcd"; }
  /// "quorum" is linearizable, the others are what etcd calls serializable: the member answers from its own state.
  std::vector<std::string> reads() const override { return {"quorum", "any", "sticky"}; }
  std::vector<std::string> objects() const override { return {"register", "list"}; }
  UrlForm url_form() const override {
    return {.plain_schemes = {"http"}, .tls_schemes = {"https"}, .default_port = 2379, .password_variable = "ETCDCTL_PASSWORD"};
  }

  Launch servers(const Settings& settings) const override {
    Launch launch{.leader = "became leader at term"};
    std::string all;
    for (std::size_t node = 0; node < settings.nodes; ++node) {
      const std::string number = std::to_string(node);
      all += (node == 0 ? "n" : ",n") + number + "=http://{advertised_peer_addresses[" + number + "]}";
    }
    const std::string command =
        "exec etcd --name n{id} --data-dir {folder}/data --listen-client-urls http://{address} --advertise-client-urls http://{address} "
        "--listen-peer-urls http://{peer_address} --initial-advertise-peer-urls http://{advertised_peer_address} --initial-cluster " +
        all + " --initial-cluster-state new --heartbeat-interval 50 --election-timeout 500";
    for (std::size_t node = 0; node < settings.nodes; ++node)
      launch.processes.push_back({.node = node, .name = "etcd", .command = command});
    return launch;
  }

  std::string missing(const Settings& settings) const override {
    for (const std::string& address : settings.at) {
      try {
        const Reply reply = Connection(address, settings.access, settings.timeout_ms).post("/v3/kv/range", range_of("ready", false));
        if (!reply.error.empty()) return address + ": " + reply.error;
      } catch (const Lost& lost) {
        return lost.why;
      }
    }
    return {};
  }

  std::unique_ptr<Client> client(const Settings& settings) const override { return std::make_unique<EtcdClient>(settings); }
};

}  // namespace
}  // namespace clio::systems::etcd

int main(int argc, char** argv) {
  clio::systems::etcd::Etcd etcd;
  return clio::systems::run(etcd, argc, argv);
}
