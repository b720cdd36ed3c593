#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/systems/stream.hpp"
#include "adapters/systems/system.hpp"

struct redisReader;

namespace clio::systems::redis {

using Command = std::vector<std::string>;

/// A reply in the protocol RESP2.
struct Reply {
  enum class Type : std::uint8_t { nil, text, integer, array, error };
  Type type = Type::nil;
  std::string text;  ///< also of an error; an integer's digits
  std::int64_t integer = 0;
  std::vector<Reply> elements;

  [[nodiscard]] bool failed() const { return type == Type::error; }
  [[nodiscard]] bool failed_with(std::string_view beginning) const { return failed() && text.starts_with(beginning); }
  /// True if the user may not run the command, or the server does not have it.
  [[nodiscard]] bool forbidden() const { return failed_with("NOPERM") || failed_with("ERR unknown command"); }
  /// Looks a name up in an array of names and values. Empty if it is missing.
  [[nodiscard]] std::string member(std::string_view name) const;
};

/// What a server says of itself in reply to ROLE or HELLO.
struct Role {
  enum class Kind : std::uint8_t { unknown, primary, replica, sentinel };
  Kind kind = Kind::unknown;
  std::int64_t offset = 0;   ///< in the replication stream; 0 or less if it has none to tell
  std::size_t replicas = 0;  ///< that follow a primary
};
[[nodiscard]] Role role_in(const Reply& reply);

/// "HOST:PORT", with an IPv6 address in brackets.
[[nodiscard]] std::string address_of(const std::string& host, const std::string& port);

/// A connection to a server or a Sentinel that has let this client in.
class Connection {
 public:
  /// Logs in and asks who answers. Throws Denied, and Lost with `sent` false.
  Connection(std::string address, const Access& access, int timeout_ms);

  [[nodiscard]] const std::string& address() const { return address_; }
  [[nodiscard]] bool in_cluster() const { return in_cluster_; }
  /// The role when the connection was made.
  [[nodiscard]] const Role& first_role() const { return first_role_; }
  /// ROLE, or HELLO where that is forbidden. Empty if both are.
  [[nodiscard]] const Command& role_command() const { return role_command_; }

  /// Sends the commands at once and returns their replies. Other clients' commands may run between them. Throws Lost with `sent` true.
  [[nodiscard]] std::vector<Reply> pipeline(const std::vector<Command>& commands);
  /// For a command that changes no data. Throws Lost with `sent` false.
  [[nodiscard]] Reply ask(const Command& command);
  /// Like ask(), but an error is thrown too: Denied if it will last, otherwise Lost. `advice` ends the message of Denied.
  Reply require(const Command& command, const std::string& advice = "");

 private:
  struct FreeReader {
    void operator()(redisReader* reader) const;
  };
  void greet(const Access& access);
  void send(const std::vector<Command>& commands);
  [[nodiscard]] Reply receive();
  [[noreturn]] void reject(const Reply& error, const std::string& advice) const;

  std::string address_;
  Stream stream_;
  std::unique_ptr<redisReader, FreeReader> reader_;
  Role first_role_;
  Command role_command_;
  bool in_cluster_ = false;
};

/// Redis stays silent if a TLS handshake arrives at its plain port, like a server that hangs. This tells them apart. It sends no password.
[[nodiscard]] bool answers_without_tls(const std::string& address, int timeout_ms);

/// The options of clio-redis.
struct Options {
  int wait = 0;
  std::vector<std::string> sentinels;
  std::string group;
  std::string sentinel_user;
  std::string sentinel_password_file;
};

/// One session's connections to the servers that hold data.
class Connections {
 public:
  /// Throws std::invalid_argument if the URL's path is no database number.
  Connections(const Settings& settings, const Options& options);

  /// Connects if there is no connection yet. Throws Denied, and Lost with `sent` false.
  [[nodiscard]] Connection& to(const std::string& address);
  /// Connects anew, so that first_role() is up to date. Throws like to().
  [[nodiscard]] Connection& renew(const std::string& address);
  void close(const std::string& address) { open_.erase(address); }

  /// The entry of --at that means the same server as an address which Redis announced; otherwise that address. So a server has one name
  /// in the history, and its certificate is checked against the name that the user gave.
  [[nodiscard]] std::string known_as(const std::string& announced);

 private:
  const Settings& settings_;
  const Options& options_;
  std::map<std::string, std::unique_ptr<Connection>> open_;
  std::map<std::string, std::string> names_;
};

}  // namespace clio::systems::redis
