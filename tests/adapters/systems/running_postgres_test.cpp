// `record --at` with a PostgreSQL that runs already and belongs to somebody: its rows, its password and its errors.
#include <gtest/gtest.h>

#include <array>
#include <cstdio>
#include <memory>
#include <string>

#include "base/text/shell_word.hpp"
#include "src/simulator/servers/run_folder.hpp"
#include "src/simulator/servers/servers.hpp"
#include "tests/adapters/systems/recorded_system.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

class RunningPostgres : public test::RecordedSystem {
 protected:
  RunningPostgres() : RecordedSystem("postgres", "command -v psql && (command -v postgres || ls /usr/lib/postgresql/*/bin/postgres)") {}

  void SetUp() override {
    RecordedSystem::SetUp();
    if (IsSkipped()) return;
    config_.nodes = 1;
    launch_ = *launch_of_system(*SystemProgram::named("postgres"), "", 1);
    servers_ = Servers::make(*runtime_, launch_, files_.path(), config_);
    ASSERT_EQ(servers_->start(), std::nullopt);
    port_ = std::to_string(runtime_->own_port("", 0));
  }
  void TearDown() override {
    servers_.reset();
    RecordedSystem::TearDown();
  }

  static std::string printed_by(const std::string& command) {
    FILE* const pipe = popen(("{ " + command + "; } 2>&1").c_str(), "r");
    std::string text;
    std::array<char, 4096> bytes{};
    for (std::size_t size = 0; (size = fread(bytes.data(), 1, bytes.size(), pipe)) > 0;) text.append(bytes.data(), size);
    pclose(pipe);
    return text;
  }
  [[nodiscard]] std::string psql(const std::string& statement) const {
    return "PGOPTIONS='-c statement_timeout=60s' psql -XqAt -h 127.0.0.1 -p " + port_ + " -U clio postgres -c " + shell_quoted(statement);
  }
  /// The command that has the client write k0, after a read that shows that the server is reached.
  [[nodiscard]] std::string write() const {
    return R"(printf '%s\n' '{"id":1,"op":"read","key":"k0"}' '{"id":2,"op":"write","key":"k0","value":1}' | )" +
           SystemProgram::named("postgres")
               ->line("client", "--timeout 60000 --connection 'user=clio dbname=postgres' --at 127.0.0.1:" + port_) +
           " | tail -n 1";
  }
  [[nodiscard]] std::string record(const std::string& connection) const {
    return printed_by(shell_quoted(std::string(test::clio_program())) + " record --system " +
                      shell_quoted("postgres --timeout 60000 --connection " + shell_quoted(connection)) + " --at 127.0.0.1:" + port_ +
                      " --clients 1 --ops 20 --settle 0 -o -");
  }

  RunFolder files_{"", {"n0", "n1"}};
  std::unique_ptr<Runtime> runtime_ = real_runtime(files_.path());
  Launch launch_;
  std::unique_ptr<Servers> servers_;
  std::string port_;
};

TEST_F(RunningPostgres, KeepsItsRowsAndItsPassword) {
  ASSERT_EQ(printed_by(psql("INSERT INTO clio_values VALUES ('k0', 'a'), ('k1', 'b'), ('k2', 'c')")), "");
  for (const char* connection : {"user=clio password='hunter2 x' dbname=postgres", "postgresql://clio:hunter2@127.0.0.1/postgres"}) {
    const std::string said = record(connection);
    EXPECT_NE(said.find("this run uses only the keys clio-k0-"), std::string::npos) << said;
    EXPECT_NE(said.find(" to clio-k2-"), std::string::npos) << said;
    EXPECT_NE(said.find(R"("key":"clio-k0-)"), std::string::npos) << said;
    EXPECT_EQ(said.find("hunter2"), std::string::npos) << said;
  }
  const std::string refused = record("user=clio password=my hunter2");
  EXPECT_NE(refused.find("--connection cannot be parsed"), std::string::npos) << refused;
  EXPECT_EQ(refused.find("hunter2"), std::string::npos) << refused;
  EXPECT_EQ(printed_by(psql("SELECT value FROM clio_values WHERE key LIKE 'k%' ORDER BY key")), "a\nb\nc\n");
}

TEST_F(RunningPostgres, AWriteFailsOnlyByAnErrorThatPromisesARollback) {
  for (const auto& [code, status] : {std::pair<std::string, std::string>{"40001", "fail"}, {"40003", "unknown"}, {"XX000", "unknown"}}) {
    ASSERT_EQ(printed_by(psql("CREATE OR REPLACE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE SQLSTATE '" + code +
                              "'; END$$; CREATE OR REPLACE TRIGGER refuse BEFORE INSERT ON clio_values EXECUTE FUNCTION refuse()")),
              "");
    const std::string answer = printed_by(write());
    EXPECT_TRUE(answer.starts_with(R"({"status":")" + status + R"(","why":")" + code)) << answer;
  }
}

TEST_F(RunningPostgres, ACancelledWaitForAStandbyIsUnknownAlsoWithoutWarnings) {
  ASSERT_EQ(printed_by(psql("ALTER ROLE clio SET client_min_messages = error") + ";" +
                       psql("ALTER SYSTEM SET synchronous_standby_names = nobody") + ";" + psql("SELECT pg_reload_conf()") + ";" +
                       psql("CHECKPOINT")),  // the checkpointer has read the new setting when it answers
            "t\n");
  const std::string cancel = psql(
      "DO $$BEGIN LOOP PERFORM pg_stat_clear_snapshot();"
      "PERFORM pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'; EXIT WHEN FOUND; END LOOP; END$$");
  const std::string answer = printed_by(cancel + " & " + write() + "; wait");
  EXPECT_TRUE(answer.starts_with(R"({"status":"unknown","why":"canceling wait)")) << answer;
}

}  // namespace
}  // namespace clio
