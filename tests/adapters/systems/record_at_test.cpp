// What `record --at` does for every system: where passwords go, refusals, TLS, the gate, and runs in which little succeeds.
#include <gtest/gtest.h>

#include <filesystem>
#include <memory>
#include <regex>

#include "base/text/shell_word.hpp"
#include "src/simulator/servers/launch.hpp"
#include "tests/adapters/systems/deployment.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

/// The shell of a client that answers every request with the members in $answer, which `decide` sets.
std::string answering_script(const std::string& decide) {
  return "while read -r line; do\n" + decide + R"sh(
id=${line#*'"id":'}; echo "{\"id\":${id%%,*},$answer}"
done
)sh";
}

class RecordAt : public testing::Test {
 protected:
  static constexpr const char* kSmall = " --clients 3 --ops 30 --settle 0 --deadline 60s --liveness 120s";

  /// Puts the program clio-NAME on the PATH of record().
  void add_program(const std::string& name, const std::string& script) const {
    std::filesystem::permissions(folder_.write("clio-" + name, "#!/bin/sh\n" + script), std::filesystem::perms::owner_all);
  }
  [[nodiscard]] std::string in_folder() const { return "cd " + shell_quoted(folder_.path().string()) + " && PATH=$PWD:$PATH "; }
  [[nodiscard]] test::Printed record(const std::string& arguments, const std::string& environment = "") const {
    return test::clio_record(arguments + kSmall + " -o -", in_folder() + environment);
  }
  [[nodiscard]] std::string text_of(const std::string& file) const { return test::shell("cat " + shell_quoted(folder_ / file)).text; }

  test::TemporaryFolder folder_;
};

TEST_F(RecordAt, AProgramOfSomebodyElseGetsItsArgumentsAsBefore) {
  add_program("other", "[ \"$1\" = client ] || exit 1\nprintf '<%s>' \"$@\" >arguments.$CLIO_SESSION\n" +
                           answering_script(R"(answer='"status":"ok","value":null')"));
  const test::Printed run = record("--system 'other --password hunter2 --name \"$NAME\"' --at a:1,b:2 --read-ratio 1", "NAME='x y'");
  EXPECT_EQ(run.status, 0) << run.text;
  EXPECT_EQ(text_of("arguments.0"), "<client><--password><hunter2><--name><x y><--at><a:1,b:2>");
  EXPECT_TRUE(run.has("clio-other accepts the password only on its command line")) << run.text;
  EXPECT_FALSE(run.has("hunter2")) << run.text;
}

TEST_F(RecordAt, OneSessionThatIsTurnedAwayEndsTheRun) {
  add_program("other", "[ $CLIO_SESSION != 1 ] || { until [ -e answered ]; do :; done; echo 'b:2: go away' >&2; exit 2; }\n" +
                           answering_script(R"(answer='"status":"ok","value":null'; [ -z "$id" ] || : >answered)"));
  const test::Printed run = record("--system other --at a:1,b:2");
  EXPECT_EQ(run.status, 2);
  const std::regex ending("uses only the keys .+\nb:2: go away\nclio: the run cannot begin because of the client's error shown above\n$");
  EXPECT_TRUE(std::regex_search(run.text, ending)) << run.text;
}

TEST_F(RecordAt, UsageErrorsRepeatNoPassword) {
  for (const char* arguments :
       {"--at 'redis://:hun ter2@a:1' --launch", "--at 'https://me:hun\"ter2@a:1'", "--at a:1 'redis://:hunter2@b:2'",
        "--at=me:hunter2@a:1 --at=me:hunter2@b:1", "--system redis --launch --user me:hunter2"}) {
    const test::Printed run = record(arguments);
    EXPECT_EQ(run.status, 2) << run.text;
    EXPECT_FALSE(run.has("ter2")) << run.text;
  }
}

TEST_F(RecordAt, SaysWhyMostOperationsOrAllWritesFailed) {
  add_program("client", answering_script(R"(case $line in
  *'"read"'*) answer='"status":"ok","value":null' ;;
  *) answer='"status":"fail","why":"READONLY for '$2'"' ;;
esac)"));
  const std::string client = "--client 'clio-client --password hunter2' --final-reads no --read-ratio ";
  const test::Printed most = record(client + "0.2"), writes = record(client + "0.8"), none = record(client + "1");
  EXPECT_EQ(most.status, 0);
  EXPECT_TRUE(most.has("clio: warning: most operations did not succeed (")) << most.text;
  EXPECT_TRUE(most.has(" times: fail: READONLY for ***\n")) << most.text;
  EXPECT_TRUE(writes.has("clio: warning: no write succeeded (")) << writes.text;
  EXPECT_FALSE(none.has("warning")) << none.text;
}

TEST_F(RecordAt, EachRunHasKeysOfItsOwnUnlessThePrefixIsEmpty) {
  add_program("other", answering_script(R"(answer='"status":"ok","value":null')"));
  const auto first_key = [&](const std::string& more) {
    const std::string said = record("--system other --at a:1 --read-ratio 1 " + more).text;
    const std::size_t begin = said.find("uses only the keys ") + 19;
    return said.substr(begin, said.find(' ', begin) - begin);
  };
  EXPECT_TRUE(first_key("").starts_with("clio-k0-"));
  EXPECT_NE(first_key("--key-prefix my-"), first_key("--key-prefix my-"));
  EXPECT_EQ(first_key("--key-prefix ''"), "k0");
}

TEST_F(RecordAt, AKeyThatCannotBeReadIsNotTakenForEmpty) {
  add_program("other", answering_script(R"(answer='"status":"fail","why":"CLUSTERDOWN"')"));
  const test::Printed run = test::clio_record("--system other --at a:1 --clients 1 --keys 1 --liveness 3s -o -", in_folder());
  EXPECT_EQ(run.status, 2);
  EXPECT_TRUE(run.has("could not be read within") && run.has("CLUSTERDOWN")) << run.text;
}

TEST_F(RecordAt, SaysIfAServerAnsweredNoFinalRead) {
  add_program("other", answering_script(R"sh(answer='"status":"ok","node":"n'$((CLIO_SESSION % UP))'"'
case $line in *'"read"'*) answer=$answer',"value":null' ;; esac)sh"));
  // This client forgets every write, so the final reads are repeated for all of --liveness.
  const std::string arguments = "--system other --at a:1,b:2 --reads any --clients 3 --ops 30 --settle 0 --deadline 60s --liveness 6s -o -";
  EXPECT_TRUE(test::clio_record(arguments, in_folder() + "UP=1").has("warning: only 1 of 2 servers responded to the final reads"));
  EXPECT_FALSE(test::clio_record(arguments, in_folder() + "UP=2").has("warning"));
}

TEST_F(RecordAt, APasswordFileMustBeReadableMoreThanOnce) {
  const test::Printed run = record("--system other --at a:1 --password-file /dev/null");
  EXPECT_EQ(run.status, 2);
  EXPECT_TRUE(run.has("must be a regular file")) << run.text;
}

/// A Redis with a password, a plain port, and a port with TLS that demands a client certificate.
class RecordAtServer : public RecordAt {
 protected:
  void SetUp() override {
    const auto program = SystemProgram::named("redis");
    if (!program || !test::installed("redis-server") || !test::installed("openssl")) GTEST_SKIP() << "needs clio-redis, Redis and openssl";
    // It logs its command line.
    add_program("logged", "echo \"$*\" >>arguments\nexec " + program->command + " \"$@\"\n");
    tls_ = std::make_unique<test::Certificates>();
    const int port = test::free_port();
    tls_port_ = std::to_string(test::free_port());
    server_ = std::make_unique<test::RunningServer>(
        "redis-server --save '' --bind 127.0.0.1 --requirepass 'hun@t/er2' --port " + std::to_string(port) + " --tls-port " + tls_port_ +
            " --tls-ca-cert-file " + tls_->ca + " --tls-cert-file " + tls_->server_certificate + " --tls-key-file " + tls_->server_key,
        port);
  }
  [[nodiscard]] std::string own_certificate() const { return " --tls-cert " + tls_->client_certificate + " --tls-key " + tls_->client_key; }

  static constexpr const char* kSystem = "--system 'logged --timeout 60000'";
  std::unique_ptr<test::Certificates> tls_;
  std::unique_ptr<test::RunningServer> server_;
  std::string tls_port_;
};

TEST_F(RecordAtServer, APasswordIsOnNoCommandLineAndInNoOutput) {
  (void)folder_.write("right", "hun@t/er2\r\n");
  (void)folder_.write("wrong", "other\n");
  const std::string at = std::string(kSystem) + " --at ", address = server_->address();
  for (const auto& [arguments, environment] : std::vector<std::pair<std::string, std::string>>{
           {at + "redis://:hun@t/er2@" + address + " --password-file wrong", "CLIO_PASSWORD=other"},
           {at + "redis://:hun%40t%2Fer2@" + address, ""},
           {at + address + " --password-file right", "CLIO_PASSWORD=other"},
           {at + address, "CLIO_PASSWORD=hun@t/er2 REDISCLI_AUTH=other"},
           {"--system 'logged --timeout 60000 --at redis://:$WORD@" + address + "' --at redis://" + address, "WORD=hun@t/er2"},
           {at + "rediss://localhost:" + tls_port_ + " --tls-ca " + tls_->ca + own_certificate(), "REDISCLI_AUTH=hun@t/er2"},
       }) {
    const test::Printed run = record(arguments, environment);
    EXPECT_EQ(run.status, 0) << run.text;
    EXPECT_TRUE(run.has(" 0 failed") || !run.has("failed")) << run.text;
    EXPECT_FALSE(run.has("er2 ") || run.has("er2@") || run.has("hun@") || run.has("hun%")) << run.text;
  }
  const std::string logged = text_of("arguments");
  EXPECT_NE(logged.find("client\n"), std::string::npos) << logged;
  EXPECT_EQ(logged.find("hun"), std::string::npos) << logged;
}

TEST_F(RecordAtServer, ARefusalEndsTheRunAndIsToldOnce) {
  const std::string address = server_->address(), secure = "127.0.0.1:" + tls_port_,
                    trusted = "rediss://" + secure + " --tls-ca " + tls_->ca;
  ASSERT_EQ(test::shell("openssl pkey -aes128 -passout pass:abcd -in " + tls_->client_key + " -out " + (folder_ / "locked.key")).status, 0);
  for (const auto& [at, words] : std::vector<std::pair<std::string, std::string>>{
           {address, "CLIO_PASSWORD"},
           {address + " --object list", "NOAUTH"},
           {"redis://:wrong@" + address, "WRONGPASS"},
           {address + " --password-file missing", "--password-file: missing: No such file"},
           {secure, "the server expects TLS; write --at rediss://" + secure},
           {"redis://" + secure + " --tls-ca " + tls_->ca, "--tls-ca requires TLS"},
           {"rediss://" + secure + " --tls-ca " + tls_->other_ca, "the server's certificate is not accepted"},
           {trusted, "pass --tls-cert FILE"},
           {trusted + " --tls-cert " + tls_->other_certificate + " --tls-key " + tls_->other_key, "does not accept the certificate"},
           {trusted + " --tls-cert " + tls_->client_certificate + " --tls-key locked.key", "locked.key is encrypted"},
           {trusted + " --tls-cert " + tls_->client_certificate + " --tls-key " + tls_->other_key, "expected the key of --tls-cert"},
       }) {
    const test::Printed run = record(std::string(kSystem) + " --at " + at);
    EXPECT_EQ(run.status, 2) << run.text;
    EXPECT_TRUE(run.has(words) && run.has("the run cannot begin")) << at << "\n" << run.text;
    EXPECT_EQ(run.text.find("clio-redis:"), run.text.rfind("clio-redis:")) << run.text;
  }
}

TEST_F(RecordAtServer, ACertificateMustNameTheHost) {
  const int port = test::free_port();
  const std::string certificate = folder_ / "elsewhere.pem";
  const test::RunningServer misnamed(
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=elsewhere -keyout key -out " + certificate +
          " && redis-server --save '' --bind 127.0.0.1 --port 0 --tls-port " + std::to_string(port) +
          " --tls-auth-clients no --tls-key-file key --tls-cert-file " + certificate,
      port);
  for (const char* host : {"127.0.0.1", "localhost"}) {
    const test::Printed run =
        record(std::string(kSystem) + " --at rediss://" + host + ":" + std::to_string(port) + " --tls-ca " + certificate);
    EXPECT_EQ(run.status, 2);
    EXPECT_TRUE(run.has(" mismatch; in --at, use a host name that appears in the certificate")) << run.text;
  }
}

TEST_F(RecordAtServer, AGateAsksItAndItsScriptFindsRelativeFiles) {
  const auto gate = [&](const std::string& members) {
    (void)folder_.write("gate.json", R"({"clio_gate": 1, "seeds": {"count": 1}, "keep": {"sampled": 1}, "subjects": [{"name": "redis",
        "system": "redis --timeout 60000", "keeps": ["linearizable"], "settings": {"ops": 20, "clients": 2, "reads": "any", "settle": 0, "deadline": "60s"}, )" +
                                         members + "}]}");
    return test::shell(in_folder() + shell_quoted(test::clio_program()) + " gate gate.json --out evidence");
  };
  for (const char* members : {R"("at": "redis://:hunter2@)", R"("user": "me:hunter2", "at": ")"}) {
    const test::Printed refused = gate(members + server_->address() + "\"");
    EXPECT_EQ(refused.status, 2);
    EXPECT_TRUE(refused.has("has a password in") && !refused.has("hunter2")) << refused.text;
  }

  (void)folder_.write("password", "hun@t/er2\n");
  const test::Printed run = gate(R"("password_file": "password", "at": ")" + server_->address() + "\"");
  EXPECT_EQ(run.status, 0) << run.text;
  EXPECT_EQ(test::shell("grep -r hun@t " + shell_quoted(folder_ / "evidence")).text, "");
  const test::Printed again = test::shell("cd / && TMPDIR=" + shell_quoted(folder_.path().string()) + " sh \"$(find " +
                                          shell_quoted(folder_ / "evidence") + " -name repro.sh | head -n 1)\"");
  EXPECT_EQ(again.status, 0) << again.text;
  EXPECT_TRUE(again.has("--reads any")) << again.text;
}

TEST_F(RecordAtServer, APasswordInTheEnvironmentDoesNotReachLaunchedServers) {
  for (const char* runtime : {"tcp", "sim"}) {
    const test::Printed run =
        record(std::string("--system redis --launch --nodes 1 --runtime ") + runtime, "CLIO_PASSWORD=abcd REDISCLI_AUTH=abcd");
    if (run.has("--runtime tcp") && run.status == 2) GTEST_SKIP() << "this machine cannot simulate";
    EXPECT_EQ(run.status, 0) << run.text;
  }
}

}  // namespace
}  // namespace clio
