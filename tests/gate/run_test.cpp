// One run: what is found of it, and that runs are what their seed says.
#include "src/gate/run.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/native/native.hpp"
#include "src/record/settings.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "tests/support/histories.hpp"

namespace clio::gate {
namespace {

Case case_of(const char* protocol) {
  Case one{.subject = protocol, .workload = {}, .faults = {}, .config = default_config(*store::protocol_named(protocol)), .command = {}, .format = {}, .expect = {}};
  one.config.faults = *store::faults_named("all");
  one.expect.keeps = {model_named("linearizable")};
  return one;
}

TEST(GateRun, IsTheSameForTheSameSeedAndAnotherForAnother) {
  const Case one = case_of("quorum");
  gate::Run a = simulated_run(one, 7);
  judge_run(a, one, {});
  const gate::Run b = simulated_run(one, 7, true), c = simulated_run(one, 8);
  EXPECT_EQ(a.hash, b.hash) << "whether a trace is kept changes nothing";
  EXPECT_NE(a.hash, c.hash);
  EXPECT_EQ(a.grade, Grade::passed);
  EXPECT_GT(a.operations, 0u);
  EXPECT_FALSE(b.store_run->trace.empty());
}

TEST(GateRun, ARunOfTransactionsIsJudgedByTheirModels) {
  Case one = case_of("quorum");
  one.expect.keeps = {model_named("snapshot-isolation")};
  gate::Run run;
  run.history = std::make_shared<const History>(clio::test::history_of("P1: [R(x)- W(y)1]\nP2: [R(y)- W(x)1]"));
  judge_run(run, one, {});
  EXPECT_EQ(run.grade, Grade::passed) << run.what;
  ASSERT_NE(run.strongest, nullptr);
  EXPECT_EQ(run.strongest->id, "snapshot-isolation");
  EXPECT_EQ(run.judged.size(), transaction_models().size());
}

struct Found {
  const char* what;
  const char* picture;
  Grade grade;
  const char* said;
};

TEST(GateRun, SaysTheWorstThatIsFound) {
  const Found kFound[] = {
      {"all well", "P1: W(x)1\nP2:        R(x)1", Grade::passed, ""},
      {"a promise broken", "P1: W(x)1\nP2:        R(x)-", Grade::violated, "linearizable is violated"},
      {"nothing answered", "P1: W(x)1?", Grade::nothing_done, "none of 1 operation was answered"},
      {"writes that time out", "P1: W(x)1?\nP2:         R(x)-", Grade::nothing_done, "no write succeeded, so nothing is proved"},
      {"nothing asked", "# nothing", Grade::nothing_done, "the run has no operations"},
      {"no times", "# untimed\nP1: W(x)1\nP2: R(x)1", Grade::undecided, "linearizable could not be judged: the history has no times"},
  };
  for (const auto& [what, picture, grade, said] : kFound) {
    const Case one = case_of("quorum");
    gate::Run run;
    run.history = std::make_shared<const History>(clio::test::history_of(picture));
    judge_run(run, one, {});
    EXPECT_EQ(run.grade, grade) << what;
    EXPECT_EQ(run.what, said) << what;
  }
}

TEST(GateRun, OperationsThatChangeNothingProveNothing) {
  for (const auto& [object, members, grade] : {std::tuple{"queue", R"("op":"dequeue","value":null)", Grade::nothing_done},
                                               {"queue", R"("op":"enqueue","value":1)", Grade::passed},
                                               {"set", R"("op":"contains","value":1,"success":false)", Grade::nothing_done},
                                               {"register", R"("op":"cas","expected":1,"value":2,"success":false)", Grade::nothing_done},
                                               {"register", R"("op":"cas","expected":null,"value":2,"success":true)", Grade::passed}}) {
    const std::string lines = std::string(R"({"clio":1,"object":")") + object + "\"}\n" + R"({"process":0,"key":"x","call":0,"return":1,)" + members + "}\n";
    const std::string padded = lines + std::string(kPaddingBytes, '\0');
    gate::Run run;
    run.history = std::make_shared<const History>(read_native(std::string_view(padded).substr(0, lines.size())).value());
    judge_run(run, case_of("quorum"), {});
    EXPECT_EQ(run.grade, grade) << lines;
  }
}

TEST(GateRun, SaysWhichLimitToRaiseAndWhatIsHard) {
  Case one = case_of("quorum");
  one.expect.keeps = {model_named("causal")};
  std::string lanes = "# untimed\nP1:";
  for (int i = 0; i < 300; ++i) lanes += " W(x)1 R(x)1";
  gate::Run run;
  run.history = std::make_shared<const History>(clio::test::history_of(lanes));
  Config config;
  config.timeout = {};
  judge_run(run, one, config);
  EXPECT_TRUE(run.what.starts_with("causal could not be decided within the limits; to search longer, raise limits.timeout in the configuration. 300 of 300 reads")) << run.what;
}

TEST(GateRun, IsNotAvailableOrBreaksAnInvariantWhereTheStoreSaysSo) {
  const Case one = case_of("quorum");
  const auto found = [&](const char* broken, const char* unavailable) {
    gate::Run run;
    run.history = std::make_shared<const History>(clio::test::history_of("P1: W(x)1\nP2:        R(x)1"));
    auto made = std::make_shared<store::RunResult>();
    made->broken = broken, made->unavailable = unavailable;
    run.store_run = made;
    judge_run(run, one, {});
    return std::pair(run.grade, run.what);
  };
  EXPECT_EQ(found("at 5: two leaders", "").second, "an invariant broke at 5: two leaders");
  EXPECT_EQ(found("at 5: two leaders", "").first, Grade::invariant_broken);
  EXPECT_EQ(found("", "session 1 waits").first, Grade::not_available);
  EXPECT_EQ(found("", "").first, Grade::passed);
}

TEST(GateRun, NamesTheStrongestModelThatHolds) {
  const Case one = case_of("quorum");
  gate::Run run;
  run.history = std::make_shared<const History>(clio::test::history_of("P1: W(x)1\nP2:        R(x)-"));
  judge_run(run, one, {});
  ASSERT_NE(run.strongest, nullptr);
  EXPECT_EQ(run.strongest->id, "sequential");
}

}  // namespace
}  // namespace clio::gate
