// What users read and write with --version-order. The verdicts are compared with the reference in tests/oracle.
#include <gtest/gtest.h>

#include <sstream>
#include <string>

#include "adapters/format.hpp"
#include "checker/check.hpp"

namespace clio {
namespace {

/// Each row is "PROCESS OP VALUE VERSION" on one key, and follows the one before it. "?" is a timeout, and "-" is no version.
std::string native_text(const std::string& rows) {
  std::istringstream words(rows);
  std::string text;
  int time = 0;
  for (std::string process, op, value, version; words >> process >> op >> value >> version; time += 2) {
    text += R"({"process":)" + process + R"(,"op":")" + op + R"(","key":"x","call":)" + std::to_string(time);
    text += version == "?" ? R"(,"return":null)" : R"(,"return":)" + std::to_string(time + 1);
    text += (op == "delete" ? "" : R"(,"value":)" + value) + (version == "?" || version == "-" ? "" : R"(,"version":)" + version);
    text += op == "read" && process == "9" ? ",\"final\":true}\n" : "}\n";
  }
  return text;
}

HistoryOrErrors declared(const std::string& text) { return read_text(*format_named("native"), text, {.version_order = true}); }

Counterexample violation_of(const std::string& rows, const Model& model = kLinearizable) {
  return check(declared(native_text(rows)).value(), model).counterexample.value();
}

TEST(VersionOrder, FindsAStaleReadThatAnotherWriteOfTheValueHides) {
  const std::string rows = "1 write 1 1  1 write 2 2  1 write 1 3  2 read 1 1";
  EXPECT_EQ(check(read_text(*format_named("native"), native_text(rows), {}).value(), kLinearizable).answer, Answer::satisfied);
  const Counterexample found = violation_of(rows);
  EXPECT_EQ(found.anomaly, Anomaly::stale_read);
  EXPECT_TRUE(found.validated && found.minimal);
  EXPECT_NE(found.explanation.find("(version 1, line 4)"), std::string::npos) << found.explanation;
  ASSERT_EQ(found.cycle.size(), 2U);
  EXPECT_NE((found.cycle[0].because + found.cycle[1].because).find("version"), std::string::npos);
}

TEST(VersionOrder, ContradictoryVersionsViolateEveryModel) {
  for (const Model* model : {&kLinearizable, &kPram, &kReadYourWrites, &kRegular, &kAdyaReadCommitted}) {
    EXPECT_EQ(violation_of("1 write 1 5  2 write 2 5", *model).anomaly, Anomaly::version_conflict) << model->id;
    const Counterexample found = violation_of("1 write 1 1  1 write 2 2  2 read 1 2", *model);
    EXPECT_EQ(found.anomaly, Anomaly::version_mismatch) << model->id;
    EXPECT_TRUE(found.validated) << found.degraded;
  }
  EXPECT_EQ(violation_of("1 write 1 5  2 write 2 4").anomaly, Anomaly::version_regression);
}

TEST(VersionOrder, ATimedOutWriteMayHaveAnyUnusedVersion) {
  EXPECT_EQ(check(declared(native_text("3 write 1 ?  1 write 2 2  2 read 1 3")).value(), kLinearizable).answer, Answer::satisfied);
  EXPECT_EQ(violation_of("3 write 1 ?  1 write 2 2  2 read 1 2").anomaly, Anomaly::version_mismatch);
}

TEST(VersionOrder, ManyTimedOutWritesDoNotEnlargeACounterexample) {
  std::string rows;
  for (int process = 10; process < 300; ++process) rows += std::to_string(process) + " write 1 ? ";
  for (const Model* model : {&kLinearizable, &kSequential, &kCausalConvergent}) {
    const Counterexample found = violation_of(rows + "1 write 1 10  1 write 2 20  1 read 1 15", *model);
    EXPECT_EQ(found.operations.size(), 3U) << model->id;
    EXPECT_TRUE(found.validated) << found.degraded;
  }
}

TEST(VersionOrder, TheHighestVersionWinsUnderEventual) {
  const Counterexample found = violation_of("1 write 1 1  2 write 2 2  9 read 1 1", kEventual);
  EXPECT_EQ(found.anomaly, Anomaly::lost_write);
  EXPECT_NE(found.explanation.find("the highest version should have won"), std::string::npos) << found.explanation;
}

TEST(VersionOrder, VersionsThatRestartAfterADeleteAreRejected) {
  const HistoryOrErrors read = declared(native_text("1 write 1 1  1 write 2 2  1 delete - 0  1 write 1 1"));
  ASSERT_FALSE(read.has_value());
  EXPECT_EQ(read.error().front().line, 4U);
  EXPECT_NE(read.error().front().message.find("mod_revision"), std::string::npos);
  const History counting_on = declared(native_text("1 write 1 1  1 delete - 2  1 read null 0  1 write 1 3")).value();
  EXPECT_EQ(check(counting_on, kLinearizable).answer, Answer::satisfied);
}

TEST(VersionOrder, ADeleteWithinATransactionIsNotARestart) {
  EXPECT_TRUE(declared(R"({"process":1,"txn":[{"op":"write","key":"x","value":2},{"op":"delete","key":"x"},)"
                       R"({"op":"write","key":"x","value":1}],"version":1})")
                  .has_value());
}

TEST(VersionOrder, ACommitRowGivesItsVersionToTheWrites) {
  const std::string log =
      "process,op,key,value,version\n1,begin,,,\n1,write,x,1,\n1,commit,,,200\n1,begin,,,\n1,write,x,2,\n1,commit,,,100\n";
  EXPECT_EQ(check(read_text(*format_named("csv"), log, {.version_order = true}).value(), kSerializable).answer, Answer::violated);
}

TEST(VersionOrder, WritesWithoutAVersionNeedNoLongSearch) {
  std::string rows;
  for (int i = 1; i <= 3000; ++i) {
    const std::string value = std::to_string(i % 2) + " ";
    rows +=
        "1 write " + value + (i % 3 == 0 ? "-" : std::to_string(i)) + " 2 read " + value + (i % 5 == 0 ? "- " : std::to_string(i) + " ");
  }
  EXPECT_EQ(check(declared(native_text(rows)).value(), kLinearizable).engine, "order of the versions");
}

TEST(VersionOrder, OtherObjectsAreRejected) {
  const HistoryOrErrors read = declared("{\"clio\":1,\"object\":\"list\"}\n" + native_text("1 append 1 1"));
  ASSERT_FALSE(read.has_value());
  EXPECT_NE(read.error().front().message.find("only registers"), std::string::npos);
}

TEST(VersionOrder, AReadDoesNotUseItsTransactionsVersionInAnyStoredForm) {
  const History first = declared(R"({"process":1,"txn":[{"op":"write","key":"x","value":1}],"version":1}
{"process":2,"txn":[{"op":"write","key":"x","value":2}],"version":2}
{"process":3,"txn":[{"op":"read","key":"x","value":1},{"op":"write","key":"y","value":1}],"version":3})")
                            .value();
  for (const char* id : {"native", "columnar"}) {
    std::ostringstream out;
    ASSERT_TRUE(format_named(id)->write(first, out, {}).empty());
    const std::string bytes = out.str();
    const History again = read_text(*format_named(id), bytes, {}).value();
    EXPECT_TRUE(again.header().version_order) << id;
    EXPECT_EQ(check(again, kSerializable).answer, Answer::satisfied) << id;
  }
}

}  // namespace
}  // namespace clio
