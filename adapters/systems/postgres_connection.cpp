// Tested by tests/adapters/systems/.
#include "adapters/systems/postgres_connection.hpp"

#include <poll.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <sstream>
#include <stdexcept>

namespace clio::systems::postgres {
namespace {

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
  return std::ranges::contains(kRefusals, sqlstate);
}

/// Whether a second try cannot help. libpq gives only text for a failed connection. A server may translate its words, but not its SQLSTATE.
bool is_denial(const std::string& attempt) {
  static constexpr std::array kSigns{
      // The server: no entry in pg_hba.conf or no such role, a wrong password, no such database, no CONNECT, and two kinds of bad `options`
      " 28000: ", " 28P01: ", " 3D000: ", " 42501: ", " 42704: ", " 22023: ",
      // PgBouncer, whose SQLSTATE is always 08P01
      "authentication failed", "no such database", "no such user", "login rejected", "SSL required", "unsupported startup parameter",
      // libpq and OpenSSL
      "no password supplied", "certificate", "private key", "alert unknown ca", "server does not support SSL", "channel binding",
      "authentication method", "invalid connection option", "invalid integer value", " value: \"", "definition of service", "service file"};
  return std::ranges::any_of(kSigns, [&](const char* sign) { return attempt.contains(sign); });
}

/// Throws what libpq's message about a failed connection means.
///
/// libpq tries each IP address of the host, and with sslmode=prefer it tries with TLS and then without. The message has a paragraph for
/// each attempt. All attempts that reached a server must be denials: "too many clients" with TLS may be followed by "no pg_hba.conf entry".
[[noreturn]] void throw_failure(const std::string& address, const char* message) {
  constexpr std::string_view kFailed = " failed: ";
  std::vector<std::string> attempts;
  std::string unreachable = "cannot connect";
  std::istringstream lines(message);
  for (std::string line; std::getline(lines, line);) {
    if (const std::size_t end = line.find(kFailed); line.starts_with("connection to server ") && end != std::string::npos) {
      attempts.push_back(line.substr(end + kFailed.size()));
    } else if (attempts.empty()) {
      attempts.push_back(line);
    } else if (line.starts_with("\tIs the server running")) {
      unreachable = attempts.back();
      attempts.pop_back();
    } else if (!line.empty() && !line.starts_with("LOCATION:") && !line.starts_with('\t')) {
      attempts.back() += "; " + line;
    }
  }
  if (attempts.empty()) throw Lost{address + ": " + unreachable, false};
  attempts.erase(std::ranges::unique(attempts).begin(), attempts.end());
  std::string why = address + ": " + attempts.front();
  for (std::size_t i = 1; i < attempts.size(); ++i) why += "; on the next attempt: " + attempts[i];
  if (std::ranges::all_of(attempts, is_denial)) throw Denied{why};
  throw Lost{why, false};
}

/// libpq leaves connect_timeout to the caller of its non-blocking functions.
std::chrono::milliseconds connect_timeout_of(const Keywords& keywords) {
  int seconds = 0;
  if (const auto found = keywords.find("connect_timeout"); found != keywords.end())
    std::from_chars(found->second.data(), found->second.data() + found->second.size(), seconds);
  return std::chrono::seconds(std::min(seconds, 600));
}

}  // namespace

std::string text_at(const Rows& rows, int column) {
  return PQntuples(rows.get()) == 0 || PQgetisnull(rows.get(), 0, column) != 0 ? std::string() : PQgetvalue(rows.get(), 0, column);
}

std::int64_t number_at(const Rows& rows, int column) {
  std::int64_t number = 0;
  const std::string text = text_at(rows, column);
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

Keywords keywords_of(const std::string& connection, const Settings& settings) {
  // libpq's message would repeat parts of a password.
  const std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)> parsed(PQconninfoParse(connection.c_str(), nullptr), PQconninfoFree);
  if (parsed == nullptr)
    throw std::invalid_argument("--connection cannot be parsed; expected libpq's keywords, as in \"user=me dbname='a b'\", or a URI");
  Keywords keywords;
  for (const PQconninfoOption* option = parsed.get(); option->keyword != nullptr; ++option) {
    if (option->val != nullptr) keywords[option->keyword] = option->val;
  }

  const Access& access = settings.access;
  const auto set = [&](const char* keyword, const std::string& value) {
    if (!value.empty()) keywords[keyword] = value;
  };
  set("user", access.user);
  set("password", access.password.value_or(""));
  set("dbname", access.path);
  for (const auto& [name, value] : access.parameters) {
    if (name == "host" || name == "port")
      throw std::invalid_argument("--at: the query parameter " + name +
                                  " is not supported; list the servers as in postgresql://a:5432,b:5432/test");
    if (name == "ssl" && value == "true")  // JDBC's spelling, which libpq takes only in a URI
      keywords.emplace("sslmode", "require");
    else
      keywords[name] = value;
  }
  set("sslrootcert", access.ca_file);
  set("sslcert", access.certificate_file);
  set("sslkey", access.key_file);
  if (!access.certificate_file.empty()) keywords.emplace("sslkey", access.certificate_file);
  if (access.tls) keywords.emplace("sslmode", "verify-full");

  if (keywords.contains("hostaddr") && settings.at.size() > 1)
    throw std::invalid_argument("hostaddr would make all servers in --at use the same address; remove it");
  keywords["target_session_attrs"] = "any";  // --reads decides who is asked
  return keywords;
}

Connection::Connection(const std::string& address, Keywords keywords, int timeout_ms) : address_(address), timeout_(timeout_ms) {
  const auto [host, port] = host_and_port(address);
  keywords["host"] = host;
  keywords["port"] = std::to_string(port);
  std::vector<const char*> names, values;
  for (const auto& [name, value] : keywords) {
    names.push_back(name.c_str());
    values.push_back(value.c_str());
  }
  names.push_back(nullptr);
  values.push_back(nullptr);
  PQsetSSLKeyPassHook_OpenSSL(PQdefaultSSLKeyPassHook_OpenSSL);  // or OpenSSL would ask the terminal for the passphrase of a key
  connection_.reset(PQconnectStartParams(names.data(), values.data(), 0));
  PQsetErrorVerbosity(connection_.get(), PQERRORS_VERBOSE);  // adds the SQLSTATE
  PQsetNoticeReceiver(
      connection_.get(),
      [](void* self, const PGresult* notice) {
        static_cast<Connection*>(self)->warning_ = first_line(PQresultErrorField(notice, PG_DIAG_MESSAGE_PRIMARY));
      },
      this);
  const std::chrono::milliseconds timeout = std::max(timeout_, connect_timeout_of(keywords));
  for (PostgresPollingStatusType next = PGRES_POLLING_WRITING; next != PGRES_POLLING_OK; next = PQconnectPoll(connection_.get())) {
    if (next == PGRES_POLLING_FAILED || PQstatus(connection_.get()) == CONNECTION_BAD)
      throw_failure(address_, PQerrorMessage(connection_.get()));
    wait(next == PGRES_POLLING_READING ? POLLIN : POLLOUT, Clock::now(), timeout, false);
  }
}

std::string Connection::role() const {
  std::string quoted = "\"";
  for (const char letter : std::string_view(PQuser(connection_.get()))) quoted.append(letter == '"' ? 2 : 1, letter);
  return quoted + '"';
}

Rows Connection::ask(const std::string& statement, const std::vector<std::string>& values) {
  warning_.clear();
  sqlstate_.clear();
  std::vector<const char*> texts;
  texts.reserve(values.size());
  for (const std::string& value : values) texts.push_back(value.c_str());
  if (PQsendQueryParams(connection_.get(), statement.c_str(), static_cast<int>(texts.size()), nullptr, texts.data(), nullptr, nullptr, 0) ==
      0)
    lose();
  const Clock::time_point sent = Clock::now();
  Rows last;
  for (;;) {
    while (PQisBusy(connection_.get()) != 0) {
      wait(POLLIN, sent, timeout_, true);
      if (PQconsumeInput(connection_.get()) == 0) lose();
    }
    Rows next(PQgetResult(connection_.get()));
    if (next == nullptr) break;
    last = std::move(next);
  }
  const ExecStatusType status = PQresultStatus(last.get());
  if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK) return last;
  const char* const code = PQresultErrorField(last.get(), PG_DIAG_SQLSTATE);
  if (code == nullptr) lose();
  sqlstate_ = code;
  const std::string why = sqlstate_ + " " + first_line(PQresultErrorField(last.get(), PG_DIAG_MESSAGE_PRIMARY));
  if (is_refusal(code)) throw Refused{why};
  throw Lost{why, true};
}

bool Connection::primary() { return text_at(ask("SELECT pg_is_in_recovery()"), 0) == "f"; }

void Connection::lose() const { throw Lost{address_ + ": " + first_line(PQerrorMessage(connection_.get())), true}; }

void Connection::wait(short events, Clock::time_point since, std::chrono::milliseconds timeout, bool sent) const {
  pollfd socket{.fd = PQsocket(connection_.get()), .events = events, .revents = 0};
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(since + timeout - Clock::now()).count();
  if (left <= 0 || poll(&socket, 1, static_cast<int>(left)) == 0)
    throw Lost{address_ + ": no answer for " + std::to_string(timeout.count()) + " ms", sent};
}

std::unique_ptr<Connection> connect_to_primary(const Settings& settings, const Keywords& keywords) {
  const int timeout_ms = settings.at.size() == 1 ? settings.timeout_ms : settings.timeout_ms / 2;  // leaves time for the next server
  std::optional<Denied> denied;
  std::string errors;
  const auto note = [&](const std::string& why) { errors += (errors.empty() ? "" : "; ") + why; };
  for (const std::string& address : settings.at) {
    try {
      auto connection = std::make_unique<Connection>(address, keywords, timeout_ms);
      if (connection->primary()) return connection;
    } catch (const Denied& denial) {
      if (!denied) denied = denial;
    } catch (const Lost& lost) {
      note(lost.why);
    } catch (const Refused& refused) {
      note(address + ": " + refused.why);
    }
  }
  if (denied) throw Denied{denied->why};
  throw Lost{errors.empty() ? "every server is a standby" : errors, false};
}

}  // namespace clio::systems::postgres
