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

/// Thrown if the server has rolled back the statement.
struct Refused {
  std::string why;
};

struct Clear {
  void operator()(PGresult* result) const { PQclear(result); }
};
using Rows = std::unique_ptr<PGresult, Clear>;

/// These return a column of the first row. If there is no row or the value is NULL, text_at() returns "" and number_at() returns 0.
[[nodiscard]] std::string text_at(const Rows& rows, int column);
[[nodiscard]] std::int64_t number_at(const Rows& rows, int column);

/// libpq's connection parameters other than the address, by keyword.
using Keywords = std::map<std::string, std::string>;

/// Merges --connection (a list of keywords or a URI) with settings.access, which takes precedence. Throws std::invalid_argument if either
/// is invalid.
[[nodiscard]] Keywords keywords_of(const std::string& connection, const Settings& settings);

class Connection {
 public:
  /// Connects and logs in. The TLS handshake and the login need several round trips, and the timeout applies to each one separately. Throws
  /// Denied if access is refused. If the connection fails, throws Lost with `sent` false, which means that no request reached the server.
  Connection(const std::string& address, Keywords keywords, int timeout_ms);
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  [[nodiscard]] const std::string& address() const { return address_; }
  /// The user's name, quoted for SQL.
  [[nodiscard]] std::string role() const;

  /// Executes a statement with `values` as its parameters. Throws Lost or Refused.
  Rows ask(const std::string& statement, const std::vector<std::string>& values = {});
  /// Queries whether the server is the primary. PostgreSQL's connection parameter in_hot_standby is not used for this, because servers
  /// before version 14 do not report it and a pooler may report a stale value. Throws like ask().
  [[nodiscard]] bool primary();
  /// The warning or notice that came with the last response, or an empty string.
  [[nodiscard]] const std::string& warning() const { return warning_; }
  /// The error code in the last response, or an empty string.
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

/// Connects to each server in turn and returns the connection to the primary. If no primary is found, throws Denied if any server denied
/// access, and otherwise Lost with `sent` false.
[[nodiscard]] std::unique_ptr<Connection> connect_to_primary(const Settings& settings, const Keywords& keywords);

}  // namespace clio::systems::postgres
