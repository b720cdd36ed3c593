// clio-postgres: PostgreSQL with streaming replication to hot standbys.
//
// Outcomes. A statement has failed only if its error is one of the few that promise a rollback (is_refusal). After any other error, or
// without an answer, nobody knows. If the wait for a synchronous standby is cancelled, the answer is a success with a warning that the
// commit is local so far (SyncRepWaitForLSN in PostgreSQL's syncrep.c): unknown, too. That warning is the only sign, so each write turns
// warnings on for its own transaction.
//
// PostgreSQL leaves failover to others, so a started store has a small supervisor (`clio-postgres watch`) on a machine that never breaks.
// It ends a primary that is silent, promotes the standby that has received most, and ends the others, which then copy the new primary.
// While it cannot choose a standby, it waits for the old primary.
//
// Each answer names the server and how far its log was: a position (LSN) as a number.
//
// Tested by tests/systems/.
#include <libpq-fe.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <random>
#include <stdexcept>
#include <thread>

#include "adapters/systems/system.hpp"
#include "checker/platform/platform.hpp"

namespace clio::systems {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kLookAfter = std::chrono::milliseconds(100);
constexpr int kSilencesMax = 3;  // of a primary, one after the other
constexpr int kSilenceMilliseconds = 300;

/// The server has rolled back.
struct Refused {
  std::string why;
};

struct Clear {
  void operator()(PGresult* result) const { PQclear(result); }
};
using Rows = std::unique_ptr<PGresult, Clear>;

std::string first_line(const char* text) {
  const std::string all(text == nullptr ? "" : text);
  return all.substr(0, all.find('\n'));
}

/// Whether an error with this SQLSTATE (appendix A of PostgreSQL's manual) means that the statement did nothing. Not every code of class 40
/// does: 40003 is "statement completion unknown".
bool is_refusal(std::string_view sqlstate) {
  static constexpr std::array<std::string_view, 7> kRefusals{
      "23505",  // unique_violation
      "25006",  // read_only_sql_transaction
      "40001",  // serialization_failure
      "40P01",  // deadlock_detected
      "42501",  // insufficient_privilege
      "42P01",  // undefined_table
      "55P03",  // lock_not_available
  };
  return std::find(kRefusals.begin(), kRefusals.end(), sqlstate) != kRefusals.end();
}

/// `more` is a list of keywords or a URI, whose own host and port do not count. Throws std::invalid_argument.
PGconn* start_connection(const std::string& address, const std::string& more) {
  PQconninfoOption* const parsed = PQconninfoParse(more.c_str(), nullptr);  // libpq's message would repeat parts of a password
  if (parsed == nullptr)
    throw std::invalid_argument("--connection cannot be read; expected libpq's keywords, as in \"user=me dbname='a b'\", or a URI");
  PQconninfoFree(parsed);
  const auto [host, port] = host_and_port(address);
  const std::string port_text = std::to_string(port);
  if (!more.starts_with("postgresql://") && !more.starts_with("postgres://"))
    return PQconnectStart(("host=" + host + " port=" + port_text + " " + more).c_str());
  const std::array<const char*, 4> names{"dbname", "host", "port", nullptr}, values{more.c_str(), host.c_str(), port_text.c_str(), nullptr};
  return PQconnectStartParams(names.data(), values.data(), 1);
}

class Connection {
 public:
  /// `more`: what libpq is told beside the address, such as user=... Throws Lost.
  Connection(const std::string& address, const std::string& more, int timeout_ms) : address_(address), timeout_(timeout_ms) {
    connection_.reset(start_connection(address, more));
    const Clock::time_point end = Clock::now() + timeout_;
    for (PostgresPollingStatusType next = PGRES_POLLING_WRITING; next != PGRES_POLLING_OK; next = PQconnectPoll(connection_.get())) {
      if (next == PGRES_POLLING_FAILED || PQstatus(connection_.get()) == CONNECTION_BAD)
        throw Lost{address_ + ": " + first_line(PQerrorMessage(connection_.get())), false};
      wait(next == PGRES_POLLING_READING ? POLLIN : POLLOUT, end, false);
    }
    PQsetNoticeReceiver(
        connection_.get(),
        [](void* self, const PGresult* notice) {
          static_cast<Connection*>(self)->warning_ = first_line(PQresultErrorField(notice, PG_DIAG_MESSAGE_PRIMARY));
        },
        this);
  }

  [[nodiscard]] const std::string& address() const { return address_; }
  [[nodiscard]] bool primary() const {
    const char* const standby = PQparameterStatus(connection_.get(), "in_hot_standby");
    return standby != nullptr && std::string_view(standby) == "off";
  }

  /// Throws Lost or Refused.
  Rows ask(const std::string& statement, const std::vector<std::string>& values = {}) {
    warning_.clear();
    std::vector<const char*> texts;
    for (const std::string& value : values) texts.push_back(value.c_str());
    if (PQsendQueryParams(connection_.get(), statement.c_str(), static_cast<int>(texts.size()), nullptr, texts.data(), nullptr, nullptr,
                          0) == 0)
      lose(true);
    const Clock::time_point end = Clock::now() + timeout_;
    Rows last;
    for (;;) {
      while (PQisBusy(connection_.get()) != 0) {
        wait(POLLIN, end, true);
        if (PQconsumeInput(connection_.get()) == 0) lose(true);
      }
      Rows next(PQgetResult(connection_.get()));
      if (next == nullptr) break;
      last = std::move(next);
    }
    const ExecStatusType status = PQresultStatus(last.get());
    if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK) return last;
    const char* const code = PQresultErrorField(last.get(), PG_DIAG_SQLSTATE);
    if (code == nullptr) lose(true);
    const std::string why = std::string(code) + " " + first_line(PQresultErrorField(last.get(), PG_DIAG_MESSAGE_PRIMARY));
    if (is_refusal(code)) throw Refused{why};
    throw Lost{why, true};
  }
  /// What the server added to its last answer; empty: nothing.
  [[nodiscard]] const std::string& warning() const { return warning_; }

 private:
  struct Finish {
    void operator()(PGconn* connection) const { PQfinish(connection); }
  };
  [[noreturn]] void lose(bool sent) const { throw Lost{address_ + ": " + first_line(PQerrorMessage(connection_.get())), sent}; }
  void wait(short events, Clock::time_point end, bool sent) const {
    pollfd socket{.fd = PQsocket(connection_.get()), .events = events, .revents = 0};
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - Clock::now()).count();
    if (left <= 0 || poll(&socket, 1, static_cast<int>(left)) == 0)
      throw Lost{address_ + ": no answer for " + std::to_string(timeout_.count()) + " ms", sent};
  }

  std::string address_, warning_;
  std::chrono::milliseconds timeout_;
  std::unique_ptr<PGconn, Finish> connection_;
};

std::string text_at(const Rows& rows, int column) {
  return PQntuples(rows.get()) == 0 || PQgetisnull(rows.get(), 0, column) != 0 ? std::string() : PQgetvalue(rows.get(), 0, column);
}
std::int64_t number_at(const Rows& rows, int column) {
  std::int64_t number = 0;
  const std::string text = text_at(rows, column);
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

struct Options {
  std::string replication = "async", isolation = "read-committed", connection;
};

constexpr const char* kTable = "CREATE TABLE IF NOT EXISTS clio_values (key text PRIMARY KEY, value text)";
/// What a write returns: how far the server's log is, as a number. It also turns warnings on until its transaction has ended.
constexpr const char* kWritten = "(pg_current_wal_insert_lsn() - '0/0')::bigint, set_config('client_min_messages', 'warning', true)";
/// How much of the log a server has applied, as a number.
constexpr const char* kApplied =
    "(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - '0/0')::bigint";

/// Whether a server has replayed all of the log on its disk. A standby that restarts answers queries before that, from a state older than
/// it has acknowledged. It asks the primary for more only afterwards.
constexpr const char* kHasReplayedOwnLog = "(NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() IS NOT NULL)::int";

/// `remote_apply` promises nothing about a standby that is still starting, so with it such a standby is not read. Throws Lost or Refused.
std::unique_ptr<Connection> connect_for_reads(const std::string& address, const Settings& settings, const Options& options) {
  auto connection = std::make_unique<Connection>(address, options.connection, settings.timeout_ms);
  if (options.replication == "apply" && number_at(connection->ask(std::string("SELECT ") + kHasReplayedOwnLog), 0) == 0)
    throw Lost{address + ": the standby has not begun streaming", false};
  return connection;
}

/// Throws Lost.
std::unique_ptr<Connection> connect_to_primary(const Settings& settings, const Options& options) {
  std::string why = "every server is a standby";
  for (const std::string& address : settings.at) {
    try {
      auto connection = std::make_unique<Connection>(address, options.connection, settings.timeout_ms / 2);
      if (connection->primary()) return connection;
    } catch (const Lost& lost) {
      why = lost.why;
    }
  }
  throw Lost{why, false};
}

class PostgresClient final : public Client {
 public:
  PostgresClient(const Settings& settings, const Options& options)
      : settings_(settings),
        options_(options),
        servers_(settings.at.size()),
        random_(random_of_session()),
        own_(session() % settings.at.size()) {}

  Answer ask(const Request& request) override {
    const bool reads = request.op() == "read", elsewhere = reads && settings_.reads != "primary";
    const std::size_t server = settings_.reads == "sticky" ? own_ : random_() % servers_.size();
    std::unique_ptr<Connection>& connection = elsewhere ? servers_[server] : primary_;
    try {
      if (connection == nullptr)
        connection = elsewhere ? connect_for_reads(settings_.at[server], settings_, options_) : connect_to_primary(settings_, options_);
      Answer answer = request.op() == "txn" ? transaction(*connection, request) : operation(*connection, request);
      if (!reads && !connection->warning().empty()) return Answer::unknown(connection->warning());
      return std::move(answer).by(settings_.node_at(connection->address()), position_);
    } catch (const Refused& refused) {
      connection.reset();  // and with it a transaction that has failed
      return Answer::refused(refused.why);
    } catch (const Lost& lost) {
      connection.reset();
      return lost.outcome();
    }
  }

 private:
  Answer operation(Connection& connection, const Request& request) {
    const std::string op = request.op();
    if (op == "read") return Answer::done("value", read(connection, request.key()));
    if (op != "cas") {
      write(connection, op, request.key(), request.text("value"));
      return Answer::done();
    }
    const bool absent = request["expected"].is_null();
    const Rows rows =
        absent ? connection.ask(std::string("INSERT INTO clio_values VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING ") + kWritten,
                                {request.key(), request.text("value")})
               : connection.ask(std::string("UPDATE clio_values SET value = $2 WHERE key = $1 AND value = $3 RETURNING ") + kWritten,
                                {request.key(), request.text("value"), request.text("expected")});
    position_ = number_at(rows, 0);
    return Answer::done("success", PQntuples(rows.get()) == 1);
  }

  /// The operations one after the other between BEGIN and COMMIT; the answer repeats them, with what was read.
  Answer transaction(Connection& connection, const Request& request) {
    std::string level = options_.isolation;
    std::replace(level.begin(), level.end(), '-', ' ');
    Json operations = request["txn"];
    try {
      connection.ask("BEGIN ISOLATION LEVEL " + level);
      for (Json& operation : operations) {
        const std::string op = operation.at("op"), key = operation.at("key");
        if (op == "read")
          operation["value"] = read(connection, key);
        else
          write(connection, op, key, operation.at("value").dump());
      }
    } catch (const Lost& lost) {
      throw Refused{lost.why};  // without a COMMIT it is rolled back
    }
    connection.ask("COMMIT");
    return Answer::done("txn", operations);
  }

  Json read(Connection& connection, const std::string& key) {
    const Rows rows =
        connection.ask(std::string("SELECT value, ") + kApplied + " FROM (SELECT 1) one LEFT JOIN clio_values ON key = $1", {key});
    position_ = number_at(rows, 1);
    const std::string text = text_at(rows, 0);
    if (settings_.object == "list") return value_of("[" + text + "]");
    return text.empty() ? Json() : value_of(text);
  }

  void write(Connection& connection, const std::string& op, const std::string& key, const std::string& value) {
    const std::string stored = op == "append" ? "clio_values.value || ',' || excluded.value" : "excluded.value";
    position_ = number_at(connection.ask("INSERT INTO clio_values VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = " + stored +
                                             " RETURNING " + kWritten,
                                         {key, value}),
                          0);
  }

  const Settings& settings_;
  const Options& options_;
  std::unique_ptr<Connection> primary_;
  std::vector<std::unique_ptr<Connection>> servers_;  ///< as who answers reads
  std::mt19937_64 random_;
  std::size_t own_;
  std::int64_t position_ = 0;
};

// A started store. Each process works in its node's folder, and the watcher in one beside them. Its file "primary" names the node that is
// the primary and counts the failovers. It is empty while nobody is the primary.

constexpr const char* kPrimaryFile = "primary";

/// Starts a server as the primary, or as a standby with a copy of whoever is the primary now. The folder /clio/data exists only in the
/// simulator. There a crash can lose what was not synced; in real time it cannot, and syncs would only cost time.
constexpr const char* kStart = R"sh(
cd {folder} || exit 1
echo $$ > pid
server=$(command -v postgres || ls /usr/lib/postgresql/*/bin/postgres 2>/dev/null | sort -V | tail -n 1)
PATH=$(dirname "$(readlink -f "$server")"):$PATH  # before wrappers that look for clusters first
if [ "$(id -u)" = 0 ]; then  # PostgreSQL refuses to run as root
  chmod a+x ..
  chown postgres .
  as='setpriv --reuid=postgres --regid=postgres --clear-groups'
fi
if [ -d /clio/data ]; then fsync=on sync=sync; else fsync=off sync=:; fi
while :; do
  if ! { [ -s ../n{nodes}/primary ] && read -r primary failovers < ../n{nodes}/primary; }; then sleep 0.1; continue; fi
  [ "$primary" = {id} ] || [ "$(cat follows 2>/dev/null)" = "$failovers" ] && break
  port=$(echo {ports} | cut -d, -f$((primary + 1)))
  rm -rf follows data
  $as pg_basebackup -h 127.0.0.1 -p "$port" -U clio -D data -R -c fast --no-sync && $sync && echo "$failovers" > follows || sleep 0.5
done
[ -d data ] || $as initdb -D data -U clio -A trust -E UTF8 --locale=C --wal-segsize=1 --no-sync --no-instructions || exit 1
$sync
exec $as postgres -D data -p {port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=$fsync -c shared_buffers=16MB \
  -c recovery_init_sync_method=syncfs -c wal_keep_size=256MB -c deadlock_timeout=50ms -c wal_retrieve_retry_interval=200ms )sh";

/// Ends all processes of a server, stopped ones included: they all work in its folder.
void end_server(std::size_t node) {
  std::error_code unknown;
  const std::string folder = std::filesystem::canonical("../n" + std::to_string(node), unknown).string();
  if (unknown) return;
  if (folder.starts_with("/clio/data/")) {  // the simulator lists no processes, never reuses an id, and ends the others with the first
    if (pid_t first = 0; std::ifstream(folder + "/pid") >> first && first > 0) kill(first, SIGKILL);
    return;
  }
  for (const std::filesystem::directory_entry& process : std::filesystem::directory_iterator("/proc")) {
    const std::string name = process.path().filename();
    if (name.find_first_not_of("0123456789") != std::string::npos ||
        std::filesystem::read_symlink(process.path() / "cwd", unknown) != folder + "/data")
      continue;
    kill(static_cast<pid_t>(std::stol(name)), SIGKILL);
  }
}

class Postgres final : public System {
 public:
  std::string name() const override { return "postgres"; }
  std::vector<std::string> reads() const override { return {"primary", "any", "sticky"}; }
  std::vector<std::string> objects() const override { return {"register", "list"}; }

  void add_options(CLI::App& program) override {
    program.add_option("--replication", options_.replication, "A commit waits until one standby has it (sync), or all show it (apply)")
        ->check(CLI::IsMember({"async", "sync", "apply"}));
    program.add_option("--isolation", options_.isolation, "Of transactions")
        ->check(CLI::IsMember({"read-committed", "repeatable-read", "serializable"}));
    program.add_option("--connection", options_.connection,
                       "What else libpq is told, such as 'user=me dbname=test' or a URI; it also reads PGUSER, PGPASSWORD, ...");
  }

  Launch servers(const Settings& settings) const override {
    Launch launch;
    std::string synchronous;
    if (options_.replication != "async" && settings.nodes > 1) {
      const bool applies = options_.replication == "apply";
      // Standbys are called walreceiver. With * the stream of pg_basebackup could acknowledge commits, too.
      synchronous = "-c synchronous_standby_names='ANY " + std::to_string(applies ? settings.nodes - 1 : 1) +
                    " (walreceiver)' -c synchronous_commit=" + (applies ? "remote_apply" : "on");
    }
    for (std::size_t node = 0; node < settings.nodes; ++node)
      launch.processes.push_back({.node = node, .name = "postgres", .command = kStart + synchronous, .fenced = true});
    launch.arguments = "--connection 'user=clio dbname=postgres' --at {addresses}";
    const std::string program = platform::own_program().string();
    launch.processes.push_back(
        {.node = settings.nodes,
         .name = "watch",
         .command = "cd {folder} && exec '" + program + "' watch --replication " + options_.replication + " " + launch.arguments});
    return launch;
  }

  std::string missing(const Settings& settings) const override {
    try {
      const std::unique_ptr<Connection> primary = connect_to_primary(settings, options_);
      const std::int64_t standbys = number_at(
          primary->ask("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name = 'walreceiver'"), 0);
      if (static_cast<std::size_t>(standbys) + 1 < settings.at.size())
        return std::to_string(standbys) + " of " + std::to_string(settings.at.size() - 1) + " standbys follow the primary";
      primary->ask(kTable);
      for (const std::string& address : settings.at)
        (void)Connection(address, options_.connection, settings.timeout_ms).ask("SELECT count(*) FROM clio_values");
    } catch (const Lost& lost) {
      return lost.why;
    } catch (const Refused& refused) {
      return refused.why;
    }
    return {};
  }

  std::unique_ptr<Client> client(const Settings& settings) const override { return std::make_unique<PostgresClient>(settings, options_); }

  void watch(const Settings& settings) const override {
    std::size_t primary = 0, failovers = 0;
    name_primary("0 0\n");
    while (!answers(settings, primary)) std::this_thread::sleep_for(kLookAfter);  // it is made
    for (int silences = 0;; std::this_thread::sleep_for(kLookAfter)) {
      silences = answers(settings, primary) ? 0 : silences + 1;
      if (silences < kSilencesMax || !most_advanced(settings, primary)) continue;
      name_primary("");  // whoever starts now waits
      end_server(primary);
      const std::optional<std::size_t> next = most_advanced(settings, primary);  // only now can they receive no more
      if (next) {
        std::cerr << "n" << primary << " was silent; n" << *next << " is promoted" << std::endl;
        primary = *next, ++failovers;
        for (std::size_t node = 0; node < settings.at.size(); ++node) {
          if (node != primary) end_server(node);
        }
      }
      name_primary(std::to_string(primary) + " " + std::to_string(failovers) + "\n");  // before the promotion, which a crash may interrupt
      if (next) promote(settings, primary);
      silences = 0;
    }
  }

 private:
  static void name_primary(const std::string& line) { std::ofstream(kPrimaryFile) << line; }

  bool answers(const Settings& settings, std::size_t node) const {
    try {
      (void)Connection(settings.at[node], options_.connection, kSilenceMilliseconds).ask("SELECT 1");
      return true;
    } catch (const Lost&) {
    } catch (const Refused&) {
    }
    return false;
  }

  /// The standby that has received most. A synchronous commit waits for any one of them, so all must be asked then.
  std::optional<std::size_t> most_advanced(const Settings& settings, std::size_t primary) const {
    std::optional<std::size_t> best;
    std::int64_t most = -1;
    for (std::size_t node = 0; node < settings.at.size(); ++node) {
      if (node == primary) continue;
      try {
        const Rows rows = Connection(settings.at[node], options_.connection, settings.timeout_ms)
                              .ask(std::string("SELECT ") + kHasReplayedOwnLog +
                                   ", (greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0')::bigint");
        if (number_at(rows, 0) == 0 && options_.replication != "async") return std::nullopt;  // it may have more than it says
        const std::int64_t received = number_at(rows, 1);
        if (received > most) most = received, best = node;
      } catch (const Lost&) {
        if (options_.replication != "async") return std::nullopt;
      } catch (const Refused&) {
        return std::nullopt;
      }
    }
    return best;
  }

  void promote(const Settings& settings, std::size_t node) const {
    for (;; std::this_thread::sleep_for(kLookAfter)) {
      try {
        Connection connection(settings.at[node], options_.connection, 10 * settings.timeout_ms);
        if (connection.primary()) return;
        connection.ask("SELECT pg_promote()");
      } catch (const Lost&) {
      } catch (const Refused&) {
      }
    }
  }

  Options options_;
};

}  // namespace
}  // namespace clio::systems

int main(int argc, char** argv) {
  clio::systems::Postgres postgres;
  return clio::systems::run(postgres, argc, argv);
}
