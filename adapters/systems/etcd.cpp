// clio-etcd: etcd through its JSON gateway.
//
// Outcomes. etcd answers 400 to what it has not accepted. Any other error (no leader, a request that timed out, a leader that changed)
// leaves open whether the log will hold a write after all, and so does a connection that ends.
//
// Each answer names the member that was asked and the revision that it had applied.
//
// Tested by tests/systems/.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <memory>
#include <optional>
#include <random>

#include "adapters/json/shallow_json.hpp"
#include "adapters/systems/system.hpp"

namespace clio::systems {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;

/// Keys and values travel in base 64 (RFC 4648, section 4).
constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

std::string encoded(std::string_view bytes) {
  std::string text;
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    std::uint32_t bits = 0;
    for (std::size_t k = 0; k < 3; ++k) bits = bits << 8 | (i + k < bytes.size() ? static_cast<unsigned char>(bytes[i + k]) : 0u);
    for (std::size_t k = 0; k < 4; ++k) text += i + k <= bytes.size() ? kDigits[bits >> (18 - 6 * k) & 63] : '=';
  }
  return text;
}

std::string decoded(std::string_view text) {
  std::string bytes;
  std::uint32_t bits = 0;
  int count = 0;
  for (const char digit : text.substr(0, text.find('='))) {
    bits = bits << 6 | static_cast<std::uint32_t>(kDigits.find(digit) & 63);
    count += 6;
    if (count >= 8) bytes += static_cast<char>(bits >> (count -= 8) & 255);
  }
  return bytes;
}

struct Reply {
  unsigned status;
  Json json;
};

/// An HTTP connection that stays open.
class Connection {
 public:
  /// Throws Lost.
  Connection(const std::string& address, int timeout_ms) : timeout_(timeout_ms), stream_(io_), host_(address) {
    const auto [host, port] = host_and_port(address);
    asio::ip::tcp::resolver resolver(io_);
    boost::system::error_code error;
    const auto found = resolver.resolve(host, std::to_string(port), error);
    if (error) throw Lost{address + ": " + error.message(), false};
    run([&, &places = found](
            auto done) { stream_.async_connect(places, [done](boost::system::error_code result, const auto&) { done(result); }); },
        false);
    stream_.socket().set_option(asio::ip::tcp::no_delay(true), error);
  }

  Reply post(const std::string& target, const Json& body) {
    http::request<http::string_body> request{http::verb::post, target, 11, body.dump()};
    request.set(http::field::host, host_);
    request.prepare_payload();
    http::response<http::string_body> response;
    run([&](auto done) { http::async_write(stream_, request, [done](boost::system::error_code result, std::size_t) { done(result); }); },
        true);
    run(
        [&](auto done) {
          http::async_read(stream_, buffer_, response, [done](boost::system::error_code result, std::size_t) { done(result); });
        },
        true);
    Json json = parse_shallow<Json>(response.body(), nullptr, false);
    return {response.result_int(), json.is_object() ? json : Json{{"error", response.body()}}};
  }

 private:
  /// Begins something and waits for it.
  template <class Begin>
  void run(Begin begin, bool sent) {
    std::optional<boost::system::error_code> result;
    stream_.expires_after(std::chrono::milliseconds(timeout_));
    begin([&result](boost::system::error_code error) { result = error; });
    io_.restart();
    while (!result) io_.run_one();
    if (*result) throw Lost{host_ + ": " + result->message(), sent};
  }

  int timeout_;
  asio::io_context io_;
  beast::tcp_stream stream_;
  beast::flat_buffer buffer_;
  std::string host_;
};

/// JSON has 64-bit numbers of the gateway as strings.
std::int64_t revision_of(const Json& reply) {
  const Json header = reply.value("header", Json::object());
  return std::stoll(header.value("revision", std::string("0")));
}

Json range_of(const std::string& key, bool serializable) { return {{"key", encoded(key)}, {"serializable", serializable}}; }
Json put_of(const std::string& key, const std::string& value) { return {{"key", encoded(key)}, {"value", encoded(value)}}; }

class EtcdClient final : public Client {
 public:
  explicit EtcdClient(const Settings& settings)
      : settings_(settings), members_(settings.at.size()), random_(random_of_session()), own_(session() % settings.at.size()) {}

  Answer ask(const Request& request) override {
    const bool reads = request.op() == "read";
    const std::size_t member = reads && settings_.reads == "any" ? random_() % members_.size() : own_;
    std::unique_ptr<Connection>& connection = members_[member];
    try {
      if (connection == nullptr) connection = std::make_unique<Connection>(settings_.at[member], settings_.timeout_ms);
      return answer(*connection, request).by(settings_.node_at(settings_.at[member]), revision_);
    } catch (const Lost& lost) {
      connection.reset();
      if (member == own_ && settings_.reads != "sticky") own_ = (own_ + 1) % members_.size();
      return lost.outcome();
    }
  }

 private:
  Answer answer(Connection& connection, const Request& request) {
    const std::string op = request.op(), key = request.key();
    Reply reply;
    if (op == "read") {
      reply = connection.post("/v3/kv/range", range_of(key, settings_.reads != "quorum"));
    } else if (op == "write") {
      reply = connection.post("/v3/kv/put", put_of(key, request.text("value")));
    } else {
      const Json condition = request["expected"].is_null()
                                 ? Json{{"key", encoded(key)}, {"target", "VERSION"}, {"version", "0"}}
                                 : Json{{"key", encoded(key)}, {"target", "VALUE"}, {"value", encoded(request.text("expected"))}};
      reply = connection.post("/v3/kv/txn", {{"compare", Json::array({condition})},
                                             {"success", Json::array({{{"requestPut", put_of(key, request.text("value"))}}})}});
    }
    revision_ = reply.status == 200 ? revision_of(reply.json) : 0;
    if (reply.status != 200) {
      const std::string why = reply.json.value("error", std::string("HTTP status ") + std::to_string(reply.status));
      return reply.status == 400 ? Answer::refused(why) : Answer::unknown(why);
    }
    if (op == "write") return Answer::done();
    if (op == "cas") return Answer::done("success", reply.json.value("succeeded", false));
    const Json found = reply.json.value("kvs", Json::array());
    return Answer::done("value", found.empty() ? Json() : value_of(decoded(found[0].value("value", std::string()))));
  }

  const Settings& settings_;
  std::vector<std::unique_ptr<Connection>> members_;
  std::mt19937_64 random_;
  std::size_t own_;  ///< whom it asks for all but reads from anybody
  std::int64_t revision_ = 0;
};

class Etcd final : public System {
 public:
  std::string name() const override { return "etcd"; }
  /// "quorum" is linearizable, the others are what etcd calls serializable: the member answers from its own state.
  std::vector<std::string> reads() const override { return {"quorum", "any", "sticky"}; }
  std::vector<std::string> objects() const override { return {"register"}; }

  Launch servers(const Settings& settings) const override {
    Launch launch;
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
        const Reply reply = Connection(address, settings.timeout_ms).post("/v3/kv/range", range_of("ready", false));
        if (reply.status != 200) return address + ": " + reply.json.value("error", std::string("no answer"));
      } catch (const Lost& lost) {
        return lost.why;
      }
    }
    return {};
  }

  std::unique_ptr<Client> client(const Settings& settings) const override { return std::make_unique<EtcdClient>(settings); }
};

}  // namespace
}  // namespace clio::systems

int main(int argc, char** argv) {
  clio::systems::Etcd etcd;
  return clio::systems::run(etcd, argc, argv);
}
