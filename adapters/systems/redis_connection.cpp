// Connections to Redis. Stream carries the bytes, because Debian 12's hiredis has no TLS; hiredis parses the replies.
//
// ROLE belongs to the ACL categories @admin and @dangerous, so many users may not run it. No ACL can forbid HELLO (Redis 6), which also
// tells the role, but no replication offset.
//
// Tested by tests/adapters/systems/running_redis_test.cpp.
#include "adapters/systems/redis_connection.hpp"

#include <hiredis/hiredis.h>
#include <netdb.h>

#include <algorithm>
#include <array>
#include <new>
#include <set>
#include <stdexcept>

namespace clio::systems::redis {
namespace {

Reply copy_of(const redisReply& parsed) {
  Reply reply;
  if (parsed.type == REDIS_REPLY_NIL) return reply;
  if (parsed.type == REDIS_REPLY_INTEGER)
    return {.type = Reply::Type::integer, .text = std::to_string(parsed.integer), .integer = parsed.integer};
  if (parsed.type == REDIS_REPLY_ARRAY) {
    reply.type = Reply::Type::array;
    for (std::size_t i = 0; i < parsed.elements; ++i) reply.elements.push_back(copy_of(*parsed.element[i]));
    return reply;
  }
  reply.type = parsed.type == REDIS_REPLY_ERROR ? Reply::Type::error : Reply::Type::text;
  if (parsed.str != nullptr) reply.text.assign(parsed.str, parsed.len);
  return reply;
}

/// True for an error that waiting does not cure, unlike LOADING, BUSY or a server that is full.
bool lasts(const Reply& error) {
  if (error.failed_with("ERR max number of clients")) return false;
  return std::ranges::any_of(std::array{"ERR", "WRONGPASS", "NOAUTH", "NOPERM", "DENIED"},
                             [&](const char* code) { return error.failed_with(code); });
}

/// The socket addresses that HOST:PORT stands for, as bytes.
std::set<std::string> resolved(const std::string& address) {
  const auto [host, port] = host_and_port(address);
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  std::set<std::string> found;
  if (getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &first) != 0) return found;
  for (const addrinfo* one = first; one != nullptr; one = one->ai_next)
    found.emplace(reinterpret_cast<const char*>(one->ai_addr), one->ai_addrlen);
  freeaddrinfo(first);
  return found;
}

}  // namespace

std::string Reply::member(std::string_view name) const {
  for (std::size_t i = 0; i + 1 < elements.size(); i += 2) {
    if (elements[i].text == name) return elements[i + 1].text;
  }
  return {};
}

Role role_in(const Reply& reply) {
  const std::vector<Reply>& parts = reply.elements;
  if (parts.empty()) return {};
  if (parts[0].text == "master" && parts.size() >= 3) return {Role::Kind::primary, parts[1].integer, parts[2].elements.size()};
  if (parts[0].text == "slave" && parts.size() >= 5) return {Role::Kind::replica, parts[4].integer};
  if (parts[0].text == "sentinel" || reply.member("mode") == "sentinel") return {Role::Kind::sentinel};
  if (reply.member("role") == "master") return {Role::Kind::primary};
  if (reply.member("role") == "replica") return {Role::Kind::replica};
  return {};
}

std::string address_of(const std::string& host, const std::string& port) {
  const bool ipv6 = host.contains(':') && !host.starts_with('[');
  return (ipv6 ? "[" + host + "]" : host) + ":" + port;
}

void Connection::FreeReader::operator()(redisReader* reader) const { redisReaderFree(reader); }

Connection::Connection(std::string address, const Access& access, int timeout_ms)
    : address_(std::move(address)), stream_(address_, access, timeout_ms), reader_(redisReaderCreate()) {
  if (reader_ == nullptr) throw std::bad_alloc();
  try {
    greet(access);
  } catch (const Lost& lost) {
    throw Lost{lost.why, false};
  }
}

void Connection::greet(const Access& access) {
  const Command role{"ROLE"}, hello{"HELLO", "2"};
  const bool logs_in = access.password || !access.user.empty();  // a user with `nopass` takes any password
  Command auth{"AUTH", access.password.value_or("")};
  if (!access.user.empty()) auth.insert(auth.begin() + 1, access.user);
  send(logs_in ? std::vector{auth, role, hello} : std::vector{role, hello});

  // A server in protected mode, or a full one, sends one error and closes the connection.
  Reply first = receive();
  if (first.failed_with("DENIED") || first.failed_with("ERR max number of clients")) reject(first, "");
  const Reply by_role = logs_in ? receive() : first, by_hello = receive();
  const bool tells_role = role_in(by_role).kind != Role::Kind::unknown;
  first_role_ = role_in(tells_role ? by_role : by_hello);
  if (first_role_.kind == Role::Kind::sentinel) return;  // it often has no password, though its servers have one

  if (logs_in && first.failed()) {
    first.text.resize(std::min(first.text.size(), first.text.find(", with args")));  // "unknown command" repeats the password
    reject(first, "");
  }
  if (by_role.failed_with("NOAUTH") || (by_role.failed() && !lasts(by_role))) reject(by_role, "");
  if (first_role_.kind != Role::Kind::unknown) role_command_ = tells_role ? role : hello;
  in_cluster_ = by_hello.failed() ? !ask({"CLUSTER", "INFO"}).failed() : by_hello.member("mode") == "cluster";
}

void Connection::send(const std::vector<Command>& commands) {
  std::string bytes;
  for (const Command& command : commands) {
    bytes += "*" + std::to_string(command.size()) + "\r\n";
    for (const std::string& word : command) bytes += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  }
  stream_.write(bytes);
}

Reply Connection::receive() {
  for (;;) {
    void* parsed = nullptr;
    if (redisReaderGetReply(reader_.get(), &parsed) != REDIS_OK) throw Lost{address_ + ": " + reader_->errstr, true};
    if (parsed != nullptr) {
      const std::unique_ptr<void, void (*)(void*)> owner(parsed, freeReplyObject);
      return copy_of(*static_cast<const redisReply*>(parsed));
    }
    std::array<char, 16384> bytes;
    const std::size_t size = stream_.read(bytes);
    if (redisReaderFeed(reader_.get(), bytes.data(), size) != REDIS_OK) throw Lost{address_ + ": " + reader_->errstr, true};
  }
}

std::vector<Reply> Connection::pipeline(const std::vector<Command>& commands) {
  try {
    send(commands);
    std::vector<Reply> replies;
    while (replies.size() < commands.size()) replies.push_back(receive());
    return replies;
  } catch (const Denied& denied) {
    throw Lost{denied.why, true};  // an alert of TLS does not say whether the commands ran
  }
}

Reply Connection::ask(const Command& command) {
  try {
    return std::move(pipeline({command}).front());
  } catch (const Lost& lost) {
    throw Lost{lost.why, false};
  }
}

Reply Connection::require(const Command& command, const std::string& advice) {
  Reply reply = ask(command);
  if (reply.failed()) reject(reply, advice);
  return reply;
}

void Connection::reject(const Reply& error, const std::string& advice) const {
  if (lasts(error)) throw Denied{address_ + ": " + error.text + advice};
  throw Lost{address_ + ": " + error.text, false};
}

bool answers_without_tls(const std::string& address, int timeout_ms) {
  try {
    Stream stream(address, Access(), timeout_ms);
    stream.write("PING\r\n");
    std::array<char, 1> reply{};
    return stream.read(reply) == 1 && (reply[0] == '+' || reply[0] == '-');
  } catch (const Lost&) {
    return false;
  }
}

Connections::Connections(const Settings& settings, const Options& options) : settings_(settings), options_(options) {
  if (settings.access.path.find_first_not_of("0123456789") != std::string::npos)
    throw std::invalid_argument("--at: expected a database number after the servers, as in redis://HOST:PORT/2");
}

Connection& Connections::to(const std::string& address) {
  if (const auto found = open_.find(address); found != open_.end()) return *found->second;
  auto connection = std::make_unique<Connection>(address, settings_.access, settings_.timeout_ms);
  if (connection->first_role().kind == Role::Kind::sentinel)
    throw Denied{address + ": this is a Sentinel. In --at, list either only Sentinels (and omit --sentinels) or only data servers."};
  const std::string& database = settings_.access.path;
  if (database.find_first_not_of('0') != std::string::npos) connection->require({"SELECT", database}, " (database " + database + ")");
  if (connection->in_cluster() && settings_.reads != "primary")
    connection->require({"READONLY"}, "; reads at a cluster's replicas need READONLY. Permit it, or use --reads primary.");
  if (options_.wait > 0) {
    // Otherwise every write would end as unknown. A replica rejects WAIT too, but in other words.
    const Reply waited = connection->ask({"WAIT", "0", "1"});
    if (waited.forbidden()) throw Denied{address + ": " + waited.text + "; --wait needs WAIT. Permit it, or leave --wait out."};
  }
  return *(open_[address] = std::move(connection));
}

Connection& Connections::renew(const std::string& address) {
  close(address);
  return to(address);
}

std::string Connections::known_as(const std::string& announced) {
  if (std::ranges::contains(settings_.at, announced)) return announced;
  const auto [name, is_new] = names_.emplace(announced, announced);
  if (!is_new) return name->second;
  const std::set<std::string> places = resolved(announced);
  for (const std::string& given : settings_.at) {
    if (host_and_port(given).second != host_and_port(announced).second) continue;
    // A name with several addresses may stand for several servers.
    const std::set<std::string> others = resolved(given);
    const auto same_family = [&](const std::string& other) { return other.size() == places.begin()->size(); };
    if (places.size() == 1 && others.contains(*places.begin()) && std::ranges::count_if(others, same_family) == 1)
      return name->second = given;
  }
  return announced;
}

}  // namespace clio::systems::redis
