#pragma once

#include <libpq-fe.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "adapters/systems/system.hpp"

namespace clio::systems::postgres {

/// The server has rolled back.
struct Refused {
  std::string why;
};

struct Clear {
  void operator()(PGresult* result) const { PQclear(result); }
};
using Rows = std::unique_ptr<PGresult, Clear>;

/// A column of the first row. Without a row, or for NULL, it is empty or 0.
[[nodiscard]] std::string text_at(const Rows& rows, int column);
[[nodiscard]] std::int64_t number_at(const Rows& rows, int column);

/// What libpq is told beside the address, by its keywords.
using Keywords = std::map<std::string, std::string>;

/// Combines --connection, which is a list of keywords or a URI, with the settings' access. The access wins. Throws std::invalid_argument.
[[nodiscard]] Keywords keywords_of(const std::string& connection, const Settings& settings);

/// A connection to one server.
class Connection {
 public:
  /// The timeout holds for each answer of the server, since TLS and a login take several. Throws Lost with `sent` false, or Denied.
  Connection(const std::string& address, Keywords keywords, int timeout_ms);
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  [[nodiscard]] const std::string& address() const { return address_; }
  /// The user's name, quoted for SQL.
  [[nodiscard]] std::string role() const;

  /// Throws Lost or Refused.
  Rows ask(const std::string& statement, const std::vector<std::string>& values = {});
  /// Asks the server. Servers before version 14 do not report in_hot_standby, and a pooler may report an old value. Throws like ask().
  [[nodiscard]] bool primary();
  /// What the server added to its last answer; empty: nothing.
  [[nodiscard]] const std::string& warning() const { return warning_; }
  /// The code of the error in the server's last answer; empty: none.
  [[nodiscard]] const std::string& sqlstate() const { return sqlstate_; }

 private:
  using Clock = std::chrono::steady_clock;
  struct Finish {
    void operator()(PGconn* connection) const { PQfinish(connection); }
  };
  [[noreturn]] void lose() const;
  void wait(short events, Clock::time_point since, std::chrono::milliseconds timeout, bool sent) const;

  std::string address_, warning_, sqlstate_;
  std::chrono::milliseconds timeout_;
  std::unique_ptr<PGconn, Finish> connection_;
};

/// Tries the servers in turn. Throws Denied if none is the primary and one of them denied access, and otherwise Lost with `sent` false.
[[nodiscard]] std::unique_ptr<Connection> connect_to_primary(const Settings& settings, const Keywords& keywords);

}  // namespace clio::systems::postgres
