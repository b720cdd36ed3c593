// Rules over log lines, from a gate's configuration to the shrunk run.

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class GateOfRules : public GateOfServers {
 protected:
  /// Each life of the server prints its number, and then what `last_words` prints.
  void set_server(const std::string& last_words) {
    subject()["server"] = "echo x >>{folder}/lives; echo entry 1 is life $(wc -l <{folder}/lives); " + last_words +
                          "; exec /usr/bin/python3 -S tiny_store.py server {port} {folder} >/dev/null";
    config_["faults"] = {{"f", "crash,pause,crash_every=1s,crash_for=100ms,pause_every=1s,pause_for=100ms"}};
  }
};

TEST_F(GateOfRules, QuotesBothLinesOfABreachAndShrinksAndReplaysIt) {
  set_server("true");
  subject()["agree"] = {"/entry ([0-9]+) is (.*)/"};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::assertion_failed);
  EXPECT_NE(failure().what.find("broke the rule agree /entry ([0-9]+) is (.*)/ at "), std::string::npos) << failure().what;
  EXPECT_TRUE(
      failure().what.ends_with(R"(it logged "entry 1 is life 2", but before the first operation it had logged "entry 1 is life 1")"))
      << failure().what;
  EXPECT_EQ(failure().faults_after, 1U);
  EXPECT_EQ(shell(shell_quoted((latest() / failure().folder / "repro.sh").string())), 1) << said();
  EXPECT_NE(said().find("broke the rule agree"), std::string::npos) << said();
}

TEST_F(GateOfRules, JudgesNoLineThatACrashHasCutOffAndNamesARuleThatMatchedNothing) {
  set_server("echo index 7; printf 'index 1'");
  subject()["never_falls"] = {"/index ([0-9]+)/"};
  subject()["agree"] = {"/leads term ([0-9]+)/"};
  ASSERT_EQ(gate(), 0) << said();
  const CaseResult one = result().cases.at(0);
  EXPECT_GT(one.coverage.rules.at("never_falls /index ([0-9]+)/"), 1U);
  EXPECT_EQ(one.expect.rules.agree.size(), 1U);
  EXPECT_TRUE(has_said("not tested: no complete log line matched the rule \"agree")) << said();

  std::filesystem::copy(latest(), project_ / "base", std::filesystem::copy_options::recursive);
  subject().erase("never_falls");
  EXPECT_EQ(gate("gate.json --base base"), 1);
  EXPECT_TRUE(has_said("no longer has to satisfy the \"never_falls\" rule")) << said();
}

TEST_F(GateOfRules, SaysThatLinesWithoutADecimalNumberWereNotJudged) {
  set_server("echo index 9; echo index 1f; echo index 1a");
  subject()["never_falls"] = {"/index ([0-9a-f]+)/"};
  ASSERT_EQ(gate(), 3) << said();
  EXPECT_TRUE(has_said("skipped some lines")) << said();
}

TEST_F(GateOfRules, NamesTheMisspeltRuleOfACanaryThatSurvives) {
  set_server("true");
  subject().update({{"canary", true}, {"invariants", "broken"}, {"agree", {"/entri ([0-9]+) is (.*)/"}}});
  EXPECT_EQ(gate(), 1);
  EXPECT_NE(result().cases.at(0).complaints.at(0).find("no log line matched the rule \"agree /entri "), std::string::npos) << said();
}

TEST_F(GateOfRules, TakesRulesFromTheServerFileAndComparesNodes) {
  root_.write("a project/servers.json", R"({"agree": ["/leads term ([0-9]+)/"], "client": "/usr/bin/python3 -S tiny_store.py client {port}",
    "processes": [{"command": "echo leads term 1; exec /usr/bin/python3 -S tiny_store.py server {port} {folder}"}]})");
  const std::string record = "\"$clio\" record --server-file servers.json --ops 2 -o run.jsonl --folder run --nodes ";
  EXPECT_EQ(shell(record + "1"), 0) << said();
  EXPECT_EQ(shell(record + "2"), 1) << said();
  EXPECT_EQ(shell(record + "1 --never-falls 'term'"), 2);
  EXPECT_NE(said().find("--never-falls: found \"term\""), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
