// clio debug, on a store that does not sync its log.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class Debug : public GateOfServers {
 protected:
  /// The smallest run writes a key, loses power, and reads the key.
  void fail_the_gate() {
    set_flaws("no-fsync");
    config_.update({{"seeds", {{"count", 10}}}, {"stop", "first"}, {"faults", {{"f", kCrashes}}}});
    ASSERT_EQ(gate("gate.json --verbose"), 1) << said();
    ASSERT_NE(said().find("debug: clio debug " + result().folder + "/" + failure().folder + " --when\n"), std::string::npos) << said();
    ASSERT_EQ(failure().operations_after, 2U);
  }
  int debug(const std::string& options) { return shell("\"$clio\" debug clio-gate/latest/" + failure().folder + " " + options); }
  bool has_said(const std::string& part) { return said().contains(part); }
};

TEST_F(Debug, GoesToAMomentAndFindsWhenTheRunWentWrong) {
  ASSERT_NO_FATAL_FAILURE(fail_the_gate());
  const std::string ask = R"(--run 'echo "{\"id\": 1, \"op\": \"read\", \"key\": \")" + failure().key +
                          R"(\"}" | /usr/bin/python3 -S tiny_store.py client {port}')";
  EXPECT_EQ(debug(ask), 0) << said();
  EXPECT_TRUE(said().ends_with(R"("status": "ok", "value": null})"
                               "\n"))
      << said();
  EXPECT_EQ(debug("--at 0 --run 'exit 9'"), 9) << said();

  ASSERT_EQ(debug("--when --json 2>/dev/null"), 0) << said();
  const nlohmann::json when = nlohmann::json::parse(said());
  EXPECT_NE(when["step"]["text"].get<std::string>().find("bytes of log (as "), std::string::npos) << said();
  EXPECT_LT(when["moments"].front()["failed"], when["moments"].front()["branches"]);
  EXPECT_NE(text_of(latest() / failure().folder / "report.html").find("<section id=\"when\">"), std::string::npos);

  const std::string crash = std::to_string(when["step"]["at_us"].get<std::int64_t>());
  ASSERT_EQ(debug("--at " + crash + "us --files before"), 0) << said();
  EXPECT_TRUE(text_of(project_ / "before/n0/log").starts_with(failure().key + " ")) << "the write is there until the crash";
  EXPECT_EQ(debug("--files before"), 2) << "it overwrites nothing";

  for (const auto& [options, message] : {std::pair{"--at 5 --files d", "expected a time with its unit"},
                                         {"--at line:99 --files d", "no operation begins on line 99"},
                                         {"--at 9000s --files d", "ended before the requested time"},
                                         {"--node 4 --run true", "--node is 4; expected one of n0"},
                                         {"--run '{prot}'", "{port}"},
                                         {"", "expected an action"}}) {
    EXPECT_EQ(debug(options), 2) << options;
    EXPECT_TRUE(has_said(message)) << said();
  }
}

TEST_F(Debug, HandsANodeToGdb) {
  if (shell("command -v gdb") != 0) GTEST_SKIP() << "gdb is not installed";
  set_flaws("exits");
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(debug("--gdb <<END\nbacktrace 1\nEND"), 0) << said();
  EXPECT_TRUE(has_said("write")) << "it is saying why it ends: " << said();
  ASSERT_EQ(debug("--at 0 --core node.core"), 0) << said();
  EXPECT_EQ(shell("gdb -batch -ex 'backtrace 1' /usr/bin/python3 node.core"), 0);
  EXPECT_TRUE(has_said("accept")) << said();
  EXPECT_EQ(shell("sed -i 's/sys.exit(.*/pass/' tiny_store.py"), 0);
  EXPECT_EQ(debug("--gdb"), 2) << said();
  EXPECT_TRUE(has_said("tiny_store.py has changed since the original run")) << said();
}

}  // namespace
}  // namespace clio::gate
