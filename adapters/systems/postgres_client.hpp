#pragma once

#include <memory>
#include <string>

#include "adapters/systems/postgres_connection.hpp"

namespace clio::systems::postgres {

/// The program's own settings.
struct Options {
  std::string replication = "async", isolation = "read-committed", connection;
};

/// Whether a server has replayed all of the log on its disk. A standby that restarts answers queries before that, from a state older than
/// it has acknowledged. It asks the primary for more only afterwards.
inline constexpr const char* kHasReplayedOwnLog = "(NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() IS NOT NULL)::int";

/// Creates the table clio_values at a primary, unless it exists. Throws Lost with `sent` false, or Denied if the user may not create or
/// use the table, or if it has other columns.
void prepare_table(Connection& primary);

/// The client refers to both arguments. Throws std::invalid_argument.
[[nodiscard]] std::unique_ptr<Client> make_client(const Settings& settings, const Options& options);

}  // namespace clio::systems::postgres
