// `record --at` with a PostgreSQL that asks for passwords and certificates, and whose administrator is somebody else.
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "base/text/shell_word.hpp"
#include "tests/adapters/systems/guarded_store.hpp"

namespace clio {
namespace {

/// Each user has a schema, and so a table, of their own.
constexpr const char* kPostgresUsers = R"sql(
CREATE ROLE me LOGIN PASSWORD 'hunter2'; CREATE SCHEMA AUTHORIZATION me
CREATE ROLE holder LOGIN; CREATE SCHEMA AUTHORIZATION holder
CREATE ROLE stranger LOGIN
CREATE ROLE busy LOGIN PASSWORD 'hunter2' CONNECTION LIMIT 0
REVOKE CREATE ON SCHEMA public FROM PUBLIC; CREATE ROLE guest LOGIN; CREATE ROLE reader LOGIN; CREATE ROLE other LOGIN; CREATE ROLE new LOGIN
CREATE SCHEMA guest; GRANT USAGE ON SCHEMA guest TO guest; CREATE TABLE guest.clio_values (id int DEFAULT 0, key varchar UNIQUE, value text)
GRANT SELECT, INSERT, UPDATE ON guest.clio_values TO guest
CREATE SCHEMA reader; GRANT USAGE ON SCHEMA reader TO reader; CREATE TABLE reader.clio_values (key text PRIMARY KEY, value text)
GRANT SELECT ON reader.clio_values TO reader
CREATE SCHEMA AUTHORIZATION other CREATE TABLE clio_values (name text PRIMARY KEY, price int)
CREATE SCHEMA AUTHORIZATION new
)sql";

constexpr const char* kPostgresRules = R"(
hostssl all me,busy 127.0.0.1/32 scram-sha-256
hostssl all holder 127.0.0.1/32 cert
host all guest,reader,other,new,nobody,admin 127.0.0.1/32 trust
host replication admin 127.0.0.1/32 trust
)";

class GuardedPostgres : public test::GuardedStore {
 protected:
  GuardedPostgres() : GuardedStore("postgres", "command -v postgres || ls /usr/lib/postgresql/*/bin/postgres", "holder") {}

  /// `prepare` is a shell script that makes the folder `data`. In it, $as runs a program as the server's user.
  [[nodiscard]] std::string command(const std::string& prepare, int port) const {
    return R"sh(set -e
server=$(command -v postgres || ls /usr/lib/postgresql/*/bin/postgres | sort -V | tail -n 1)
PATH=$(dirname "$(readlink -f "$server")"):$PATH
cp )sh" + shell_quoted(tls_->folder.path().string()) +
           R"sh(/* .
as=
if [ "$(id -u)" = 0 ]; then chown -R postgres .; as='setpriv --reuid=postgres --regid=postgres --clear-groups'; fi
)sh" + prepare +
           "\nexec $as postgres -D data -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=off -c shared_buffers=16MB "
           "-c ssl=on -c ssl_cert_file=../server.pem -c ssl_key_file=../server.key -c ssl_ca_file=../ca.pem -p " +
           std::to_string(port);
  }

  void start_primary() {
    primary_.emplace(command("$as initdb -D data -U admin -E UTF8 --locale=C --wal-segsize=1 --no-sync\n"
                             "echo " +
                                 shell_quoted(kPostgresRules) +
                                 " > data/pg_hba.conf\n"
                                 "echo " +
                                 shell_quoted(kPostgresUsers) + " | $as postgres --single -D data -F -c exit_on_error=on postgres",
                             port_),
                     port_);
  }
  [[nodiscard]] std::string at(const std::string& user, const std::string& rest = "/postgres") const {
    return "--at " + shell_quoted("postgresql://" + user + "@" + address_ + rest);
  }

  std::optional<test::RunningServer> primary_;
};

TEST_F(GuardedPostgres, LetsInByPasswordOrCertificateAndSaysWhyNot) {
  start_primary();
  const std::string ca = " --tls-ca " + tls_->ca, password = "CLIO_PASSWORD=hunter2",
                    nobody = "127.0.0.1:" + std::to_string(test::free_port());
  expect_linearizable(at("me") + ca, password);
  expect_linearizable(at("me:hunter2", "," + nobody + "/postgres?sslmode=require&target_session_attrs=read-write&connect_timeout=60"));
  expect_linearizable("--user me --at " + address_ + "/postgres", "PGPASSWORD=hunter2");
  const std::string file = (folder_.path() / "pgpass").string();
  folder_.write("pgpass", address_ + ":postgres:me:hunter2\n");
  expect_linearizable(at("me"), "chmod 600 " + file + "; PGPASSFILE=" + file);
  expect_linearizable(at("holder") + ca + " --tls-cert " + tls_->client_certificate + " --tls-key " + tls_->client_key);

  expect_denied(at("me", "," + nobody + "/postgres"), "CLIO_PASSWORD=hunter3", R"(password authentication failed for user "me")");
  expect_denied(at("me"), "PGPASSFILE=" + file + ".none", "no password supplied");
  expect_denied(at("me") + " --tls-ca " + tls_->other_ca, password, "certificate verify failed");
  expect_denied(at("me", "/shop"), password, R"(database "shop" does not exist)");
  expect_denied(at("me", "/postgres?sslmode=maybe"), password, R"(invalid sslmode value: "maybe")");
  expect_denied(at("me", "/postgres?colour=red"), password, R"(invalid connection option "colour")");
  expect_denied(at("stranger"), "", "no pg_hba.conf entry");
  expect_denied(at("nobody"), "", R"(role "nobody" does not exist)");
  expect_denied(at("holder") + ca, "", "connection requires a valid client certificate");
  // The URL's sslmode wins over the verify-full that a CA implies.
  expect_denied(at("me", "/postgres?sslmode=disable") + ca, password, "no pg_hba.conf entry");

  // Without TLS, libpq's second attempt finds no entry in pg_hba.conf. That must not end the client.
  const test::Printed busy = ask(at("busy:hunter2"), {kRead});
  EXPECT_EQ(busy.status, 0) << busy.text;
  EXPECT_TRUE(busy.has("too many connections")) << busy.text;
}

TEST_F(GuardedPostgres, CreatesItsTableOrSaysWhatTheAdministratorMustDo) {
  start_primary();
  expect_linearizable(at("guest") + " --cas-ratio 0.3");
  expect_denied(at("admin", "/postgres?options=-c%20role%3Dstranger"), "", "permission denied for schema public");
  expect_denied(at("guest", "/postgres?options=-c%20search_path%3Dpublic"), "",
                R"(CREATE TABLE clio_values (key text PRIMARY KEY, value text); GRANT SELECT, INSERT, UPDATE ON clio_values TO "guest")");
  expect_denied(at("reader"), "", R"(permission denied for table clio_values. An administrator can run: GRANT)");
  expect_denied(at("other") + " --object list", "", "The table clio_values exists, but Clio needs the columns");

  const int port = test::free_port();
  const test::RunningServer standby(
      command("$as pg_basebackup -h 127.0.0.1 -p " + std::to_string(port_) + " -U admin -D data -R -c fast --no-sync", port), port);
  const std::string both = "--at postgresql://new@" + standby.address() + "," + address_ + "/postgres";
  const test::Printed sticky = record(both + " --reads sticky --clients 8");
  EXPECT_EQ(sticky.status, 0) << sticky.text;
  EXPECT_TRUE(history().has(R"("node":"n0")")) << "the standby has answered reads";
  expect_linearizable(both + " --key-prefix second-");
  EXPECT_FALSE(history().has(R"("node":"n0")"));
}

}  // namespace
}  // namespace clio
