// The values of calibration, as a line of the gate's file.
#include "src/testing/record/calibration.hpp"

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

TEST(CalibrationText, IsReadAsItIsPrinted) {
  const std::string text = "scale=1500ms,design=leader,interrupts=no,slowest=1250us,lists=yes,cas=no,empty=yes,rejoin=3";
  EXPECT_EQ(calibration_text(calibration_named(text).value()), text);
  EXPECT_EQ(calibration_text(calibration_named("design = leader, scale = 1.5s").value()), "scale=1500ms,design=leader");
}

TEST(CalibrationText, SaysWhatWasFoundAndExpected) {
  for (const auto& [text, expected] : {std::pair{"sacle=1s", R"(found "sacle=1s"; expected NAME=VALUE, where NAME is one of scale, )"},
                                       {"lists=true", R"(found "lists=true"; expected yes or no)"},
                                       {"scale=0,design=leader", R"(found "scale=0"; expected a time from 1ms to 60s)"},
                                       {"rejoin=3,rejoin=5", R"(found "rejoin=5"; expected only one value)"},
                                       {"scale=1s", R"("scale" and "design" must be set together)"}}) {
    const auto read = calibration_named(text);
    ASSERT_FALSE(read.has_value()) << text;
    EXPECT_NE(read.error().find(expected), std::string::npos) << read.error();
  }
}

class CalibratedGate : public GateOfServers {
 protected:
  void use_copying_store(const std::string& flaws) {
    const std::string program =
        "exec /usr/bin/python3 -S " + shell_quoted(clio::test::source_dir() + "/tests/testing/gate/copying_store.py");
    config_.erase("workloads");
    config_["faults"] = {{"f", "swarm,-crash"}};
    subject().update(
        {{"nodes", 3}, {"object", "list"}, {"server", program + " server {id} {ports} " + flaws}, {"client", program + " client {ports}"}});
  }
};

TEST_F(CalibratedGate, MakesTheSameRunsWithThePrintedValues) {
  use_copying_store("");
  config_["seeds"]["count"] = 2;
  ASSERT_EQ(gate(), 0) << said();
  const CaseResult measured = result().cases.at(0);
  const std::string values = calibration_text(measured.calibration);
  ASSERT_TRUE(has_said("add to the subject \"tiny\": \"calibration\": \"" + values + "\"")) << said();
  subject()["calibration"] = values;
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_said("uses the configured \"calibration\"") && !has_said("to skip calibration")) << said();
  run::Coverage given = result().cases.at(0).coverage;
  given.unchecked = measured.coverage.unchecked;  // its reasons say where the values came from
  EXPECT_TRUE(given == measured.coverage);
  EXPECT_EQ(result().cases.at(0).scale_us, measured.scale_us);
}

TEST_F(CalibratedGate, KeepsTheTimeScaleOfTheBaseIfItIsSimilar) {
  use_copying_store("");
  config_["seeds"]["count"] = 1;
  ASSERT_EQ(gate(), 0) << said();
  GateResult base = result();
  const std::int64_t measured = std::stoll(base.cases.at(0).calibration.at("scale"));
  for (const auto& [of_base, expected] : {std::pair{2 * measured, 2 * measured}, {4 * measured, measured}}) {
    base.cases.at(0).calibration["scale"] = std::to_string(of_base);
    std::ofstream(project_ / "base.json") << result_json(base);
    gate("gate.json --base base.json");
    EXPECT_EQ(result().cases.at(0).calibration.at("scale"), std::to_string(expected)) << said();
  }
}

TEST_F(CalibratedGate, StartsTheServersOnlyForItsSeeds) {
  subject()["server"] = "echo >>starts; exec /usr/bin/python3 -S tiny_store.py server {port} {folder}";
  config_["faults"] = {{"f", "swarm,-crash"}};
  subject()["calibration"] = "scale=100ms,design=one-server,slowest=1ms,lists=no,cas=no,empty=yes";
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(text_of(project_ / "starts"), "\n");
}

TEST_F(CalibratedGate, DetectsALeaderThatLogsNothingByItsHeartbeats) {
  use_copying_store("mute beats");
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.at(0).calibration.at("design"), run::kWithLeader);
}

}  // namespace
}  // namespace clio::gate
