// One run: what is found of it, and that runs are what their seed says.
#include "src/testing/gate/run.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/native/native.hpp"
#include "src/testing/record/settings.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/subjects/included_store.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::gate {
namespace {

Case case_of(const char* protocol) {
  store::RunConfig config = default_config(*store::protocol_named(protocol));
  config.faults = *run::faults_named("all");
  Case one = gate::case_of(description_of(config));
  one.subject = protocol;
  one.expect.keeps = {model_named("linearizable")};
  return one;
}

TEST(GateRun, IsTheSameForTheSameSeedAndAnotherForAnother) {
  const Case one = case_of("quorum");
  const clio::test::TemporaryFolder folder;
  const gate::Run a = judge_run(one.runs->run(one.runs->draw(7), {}), 7, one, {});
  const run::RunRecord b = one.runs->run(one.runs->draw(7), {.folder = folder.path(), .keep = run::Site::Keep::everything}), c = one.runs->run(one.runs->draw(8), {});
  EXPECT_EQ(a.hash, b.hash) << "whether a trace is kept changes nothing";
  EXPECT_NE(a.hash, c.hash);
  EXPECT_EQ(a.grade, Grade::passed);
  EXPECT_GT(a.operations, 0u);
  EXPECT_GT(std::filesystem::file_size(folder / "trace.jsonl"), 0u);
}

TEST(GateRun, ARunOfTransactionsIsJudgedByTheirModels) {
  Case one = case_of("quorum");
  one.expect.keeps = {model_named("snapshot-isolation")};
  const gate::Run run = judge_run(run::record_of(clio::test::history_of("P1: [R(x)- W(y)1]\nP2: [R(y)- W(x)1]")), 1, one, {});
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
      {"nothing answered", "P1: W(x)1?", Grade::nothing_done, "none of 1 operation succeeded"},
      {"writes that time out", "P1: W(x)1?\nP2:         R(x)-", Grade::nothing_done, "no write succeeded, so the run tested nothing"},
      {"nothing asked", "# nothing", Grade::nothing_done, "the run has no operations"},
      {"no times", "# untimed\nP1: W(x)1\nP2: R(x)1", Grade::undecided, "linearizable could not be checked: the history has no times"},
  };
  for (const auto& [what, picture, grade, said] : kFound) {
    const Case one = case_of("quorum");
    const gate::Run run = judge_run(run::record_of(clio::test::history_of(picture)), 1, one, {});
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
    const gate::Run run = judge_run(run::record_of(read_native(std::string_view(padded).substr(0, lines.size())).value()), 1, case_of("quorum"), {});
    EXPECT_EQ(run.grade, grade) << lines;
  }
}

TEST(GateRun, SaysWhichLimitToRaiseAndWhatIsHard) {
  Case one = case_of("quorum");
  one.expect.keeps = {model_named("causal")};
  std::string lanes = "# untimed\nP1:";
  for (int i = 0; i < 300; ++i) lanes += " W(x)1 R(x)1";
  Config config;
  one.limits.timeout = {};
  const gate::Run run = judge_run(run::record_of(clio::test::history_of(lanes)), 1, one, config);
  EXPECT_TRUE(run.what.starts_with("causal could not be decided within the limits; to search longer, raise limits.timeout in the configuration. 300 of 300 reads")) << run.what;
}

TEST(GateRun, IsNotAvailableOrBreaksAnInvariantWhereTheStoreSaysSo) {
  const Case one = case_of("quorum");
  const auto found = [&](const std::string& broken, const std::string& unavailable) {
    run::RunRecord record = run::record_of(clio::test::history_of("P1: W(x)1\nP2:        R(x)1"));
    if (!broken.empty()) record.findings.push_back({.grade = Grade::invariant_broken, .what = "an invariant broke " + broken});
    if (!unavailable.empty()) record.findings.push_back({.grade = Grade::not_available, .what = unavailable});
    const gate::Run run = judge_run(record, 1, one, {});
    return std::pair(run.grade, run.what);
  };
  EXPECT_EQ(found("at 5: two leaders", "").second, "an invariant broke at 5: two leaders");
  EXPECT_EQ(found("at 5: two leaders", "").first, Grade::invariant_broken);
  EXPECT_EQ(found("", "session 1 waits").first, Grade::not_available);
  EXPECT_EQ(found("", "").first, Grade::passed);
}

TEST(GateRun, AKnownFailureToRecoverExcusesOnlyMissingFinalReads) {
  Case one = case_of("quorum");
  one.expect = {.keeps = {&kEventual}, .available = true, .known = {{.name = "#9", .as = {"no-recovery"}}}};
  one.limits.timeout = {};
  for (const bool has_final_read : {false, true}) {
    HistoryBuilder builder;
    builder.header().object = Object::counter;
    const KeyId key = builder.key("c");
    for (int p = 0; p < 8; ++p) builder.add({.kind = Kind::add, .process = builder.process(p), .key = key, .value = builder.value(1 << p)});
    if (has_final_read)
      builder.add({.kind = Kind::read, .process = builder.process(9), .key = key, .value = builder.value(255), .final = true});
    run::RunRecord record = run::record_of(std::move(builder).build().value());
    record.findings.push_back({.grade = Grade::not_available, .what = "session 1 waits"});
    const gate::Run run = judge_run(record, 1, one, {});
    EXPECT_EQ(run.grade, has_final_read ? Grade::undecided : Grade::known) << run.what;
  }
}

TEST(GateRun, DoesNotPassIfTheNodesBypassTheNetworkFaults) {
  for (const auto& [read, grade] : {std::pair("R(x)1", Grade::undecided), {"R(x)-", Grade::violated}}) {
    run::RunRecord record = run::record_of(clio::test::history_of(std::string("P1: W(x)1\nP2:        ") + read));
    record.remarks.push_back({"bypassed-proxy", "n1 connects directly to n0"});
    EXPECT_EQ(judge_run(record, 1, case_of("quorum"), {}).grade, grade);
  }
}

TEST(GateRun, FailsIfAServerExits) {
  run::RunRecord record = run::record_of(clio::test::history_of("P1: W(x)1\nP2:        R(x)1"));
  record.findings.push_back({.grade = Grade::server_exited, .what = "n0 exited"});
  EXPECT_EQ(judge_run(record, 1, case_of("quorum"), {}).grade, Grade::server_exited);
}

TEST(GateRun, FailsIfAServerBreaksAnAssertion) {
  run::RunRecord record = run::record_of(clio::test::history_of("P1: W(x)1\nP2:        R(x)1"));
  record.findings = {{.grade = Grade::assertion_failed, .code = "two leaders"}, {.grade = Grade::server_exited, .code = "aborted"}};
  const gate::Run run = judge_run(record, 1, case_of("quorum"), {});
  EXPECT_EQ(run.grade, Grade::assertion_failed);
  EXPECT_EQ(run.bug, "two leaders");
}

TEST(GateRun, NamesTheStrongestModelThatHolds) {
  const Case one = case_of("quorum");
  const gate::Run run = judge_run(run::record_of(clio::test::history_of("P1: W(x)1\nP2:        R(x)-")), 1, one, {});
  ASSERT_NE(run.strongest, nullptr);
  EXPECT_EQ(run.strongest->id, "sequential");
}

TEST(Weakness, RanksEachModelThatClassifiesRunsAfterTheModelsThatImplyIt) {
  for (const auto table : {operation_models(), transaction_models()}) {
    for (const Model* model : table) {
      EXPECT_LT(weakness(model->id), weakness("no such model")) << "add this model to weakness(): " << model->id;
      for (const Model* other : table) {
        if (implies(*other, *model)) {
          EXPECT_LE(weakness(other->id), weakness(model->id)) << other->id << " implies " << model->id;
        }
      }
    }
  }
}

}  // namespace
}  // namespace clio::gate
