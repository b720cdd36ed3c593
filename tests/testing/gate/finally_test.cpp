// Checks that are commands, and gates without a model.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class Finally : public GateOfServers {
 protected:
  Finally() {
    set_flaws("");
    subject().erase("keeps");
    config_["workloads"]["w"] = {{"ops", 6}, {"clients", 1}, {"keys", 1}, {"read-ratio", 0}, {"settle", "1ms"}};
  }
  void use_file(const nlohmann::json& members) {
    root_.write("a project/servers.json", members.dump());
    subject().erase("server");
    subject()["server_file"] = "servers.json";
  }
  nlohmann::json processes() { return {{{"command", subject()["server"]}}}; }

  static constexpr const char* kReads = R"(echo '{"id":1,"op":"read","key":"k0"}' | /usr/bin/python3 -S tiny_store.py client {port})";
};

TEST_F(Finally, IsRepeatedUntilItSucceeds) {
  use_file({{"processes", processes()}, {"finally", {{"it serves", std::string(kReads) + " >>tries; test $(grep -c ok tries) -ge 3"}}}});
  for (const char* runtime : {"sim", "tcp"}) {
    root_.write("a project/tries", "");
    subject()["runtime"] = runtime;
    EXPECT_EQ(gate("gate.json --verbose"), 0) << said();
    EXPECT_TRUE(has_said(R"("it serves" passed in 1 of 1 run)")) << said();
  }
}

TEST_F(Finally, FailsByItsNameAndShrinksAndReplaysAndCanBeKnown) {
  config_["workloads"]["w"]["liveness"] = "1s";
  subject()["finally"] = {{"k0 = null (#1)", std::string(kReads) + " | grep null || { echo 3 are stuck; exit 4; }"},
                          {"fine", "[ 1, = 1, ]"}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("finally: k0 = null (#1), under seed 1")) << said();
  EXPECT_TRUE(has_said("exited with status 4 3 are stuck")) << said();
  EXPECT_EQ(failure().operations_after, 1U);
  paste();
  EXPECT_EQ(shell(failure().command), 1) << said();
  EXPECT_EQ(gate(), 0) << said();
  subject()["finally"]["k0 = null (#1) too"] = "false";
  EXPECT_EQ(gate(), 1) << said();
}

TEST_F(Finally, MustAllSucceedInOneState) {
  config_["limits"]["shrink"] = 1;
  // The first drains a backlog after two tries, or by waiting. The second notices what that has caused.
  for (const char* drains : {"echo try >>tries; test $(wc -l <tries) -ge 3 && echo >drained", "sleep 2; echo >drained"}) {
    subject()["server"] = "rm -f tries drained; exec /usr/bin/python3 -S tiny_store.py server {port} {folder}";
    subject()["finally"] = {{"nothing waits", drains}, {"nothing is done twice", "test ! -e drained"}};
    ASSERT_EQ(gate(), 1) << said();
    EXPECT_TRUE(has_said("finally: nothing is done twice")) << said();
    EXPECT_FALSE(has_said("finally: nothing waits")) << said();
  }
}

TEST_F(Finally, GetsItsWholeTimeBesideASlowCommand) {
  config_["workloads"]["w"]["liveness"] = "12s";
  subject()["finally"] = {{"ten seconds have passed", "test $(cut -d. -f1 /proc/uptime) -ge 1010"}, {"slow", "sleep 6"}};
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(Finally, FailsIfItHangsAlsoWithoutFinalReads) {
  config_["workloads"]["w"]["final-reads"] = false;
  subject()["finally"] = {{"it ends", "exec sleep 1000"}};
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("its command has not ended")) << said();
}

TEST_F(Finally, QuotesATryThatHasEnded) {
  subject()["finally"] = {{"slow", "echo starting; sleep 4; echo 3 are stuck; exit 1"}};
  config_["limits"]["shrink"] = 1;
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("starting 3 are stuck")) << said();
}

TEST_F(Finally, CatchesNoCanaryIfItIsMistyped) {
  subject().update({{"finally", {{"typo", "./chek"}}}, {"canary", true}, {"invariants", "broken"}});
  EXPECT_NE(gate(), 0) << said();
  EXPECT_TRUE(has_said("the shell cannot run the check")) << said();
}

TEST_F(Finally, HasNotPassedIfItNeverRan) {
  subject()["server"] = "test -e {folder}/log && exit 1; " + subject()["server"].get<std::string>() + " exits";
  config_["workloads"]["w"]["keys"] = 2;
  subject()["known"] = {{{"name", "#1"}, {"as", {"exit"}}}};
  subject()["finally"] = {{"fine", "true"}};
  EXPECT_EQ(gate(), 3) << said();
  EXPECT_TRUE(has_said(R"(the check "fine" never ran)")) << said();
}

TEST_F(Finally, IsLeftOutOfCalibration) {
  config_["faults"] = {{"swarm", "swarm"}};
  subject()["finally"] = {{"counts", "echo ran >>tries"}};
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_EQ(text_of(project_ / "tries"), "ran\n");
}

TEST_F(Finally, MayNotBeDroppedUnnoticed) {
  subject()["finally"] = {{"one", "true"}, {"two", "true"}};
  ASSERT_EQ(gate(), 0) << said();
  root_.write("a project/base.json", text_of(latest() / "result.json"));
  subject()["finally"].erase("two");
  EXPECT_EQ(gate("gate.json --base base.json"), 1) << said();
  EXPECT_TRUE(has_said(R"(no longer has to pass the check "two")")) << said();
}

TEST_F(Finally, IsRefusedIfItCannotJudge) {
  for (const char* checks : {"{}", R"(["true"])", R"({"a": 1})", R"({"a": " "})", R"({"": "true"})", R"({"a": "echo {prot}"})"}) {
    subject()["finally"] = nlohmann::json::parse(checks);
    EXPECT_EQ(gate(), 2) << checks << said();
  }
}

TEST_F(Finally, IsNotNeededBesideFailOn) {
  use_file({{"processes", processes()}, {"fail_on", {"panic"}}});
  EXPECT_EQ(gate("gate.json --verbose"), 0) << said();
  EXPECT_TRUE(has_said(R"(the logs of 1 run were searched for "panic")")) << said();
}

TEST_F(Finally, IsNotReplacedByARuleThatMatchesNothing) {
  subject()["agree"] = {"/leads term ([0-9]+)/"};
  EXPECT_EQ(gate(), 3) << said();
}

TEST_F(GateOfServers, SaysWhoseLogItQuotes) {
  subject()["server"] = "seq 20; test -e {folder}/log && exec sleep 1000; exec /usr/bin/python3 -S tiny_store.py server {port} {folder}";
  config_["faults"] = {{"crashes", "crash,crash_every=1s,crash_for=200ms"}};
  config_["limits"]["shrink"] = 1;
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("server of n0 wrote: 13 14")) << said();
}

}  // namespace
}  // namespace clio::gate
