// clio elle-cli prints elle-cli's line: the file, a blank, a tab, a blank and true, false or unknown. A history for each answer of each
// checker.

#include <gtest/gtest.h>

#include <ostream>
#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

struct ElleCliCase {
  std::string name;
  std::vector<std::string> options;
  std::string history;  ///< in EDN
  std::string word;
  int status;

  friend std::ostream& operator<<(std::ostream& out, const ElleCliCase& c) { return out << c.name; }
};

std::string event(const char* type, int process, const std::string& f, const std::string& value) {
  return "{:type " + std::string(type) + ", :process " + std::to_string(process) + ", :f " + f + ", :value " + value + "}\n";
}
/// An operation that nothing overlaps.
std::string done(int process, const std::string& f, const std::string& asked, const std::string& answered) {
  return event(":invoke", process, f, asked) + event(":ok", process, f, answered);
}
std::string txn(int process, const std::string& asked, const std::string& answered) { return done(process, ":txn", asked, answered); }
/// Two transactions of processes 0 and 1 at the same time.
std::string together(const std::string& asked0, const std::string& asked1, const std::string& answered0, const std::string& answered1) {
  return event(":invoke", 0, ":txn", asked0) + event(":invoke", 1, ":txn", asked1) + event(":ok", 0, ":txn", answered0) +
         event(":ok", 1, ":txn", answered1);
}

/// Operations of `processes` that all overlap: too many orders for a time limit of a microsecond.
std::string crowd(const std::string& f, const std::string& value, int processes) {
  std::string text;
  for (int process = 0; process < processes; ++process) text += event(":invoke", process, f, value);
  for (int process = 0; process < processes; ++process) text += event(":info", process, f, value);
  return text;
}

const std::string kAppended = txn(0, "[[:append :x 1]]", "[[:append :x 1]]");
const std::string kListWriteSkew =
    together("[[:r :x nil] [:append :y 1]]", "[[:r :y nil] [:append :x 1]]", "[[:r :x []] [:append :y 1]]", "[[:r :y []] [:append :x 1]]");
const std::string kLostUpdate =
    together("[[:r :x nil] [:w :x 1]]", "[[:r :x nil] [:w :x 2]]", "[[:r :x nil] [:w :x 1]]", "[[:r :x nil] [:w :x 2]]");
const std::string kOwnAppendMissed = kAppended + txn(0, "[[:r :x nil]]", "[[:r :x []]]");
/// A transaction whose invocation does not matter.
std::string txn(int process, const std::string& answered) { return txn(process, answered, answered); }
const std::string kSeededLostUpdate = txn(0, "[[:r :x 100] [:w :x 1]]") + txn(1, "[[:r :x 100] [:w :x 2]]") + txn(2, "[[:r :x 2]]");
const std::string kWritten = txn(8, "[[:w :z 1]]") + txn(9, "[[:r :z 1]]");
const std::string kFractured = txn(5, "[[:w :a 1] [:w :b 1]]") + txn(6, "[[:r :b nil] [:r :a 1]]");
const std::string kForked =
    txn(0, "[[:w :x 1]]") + txn(1, "[[:w :y 1]]") + txn(2, "[[:r :x 1] [:r :y nil]]") + txn(3, "[[:r :x nil] [:r :y 1]]");
const std::string kLocked = done(0, ":acquire", "nil", "nil");

const std::vector<ElleCliCase> kElleCliCases{
    {"ListAppendSatisfied", {"-m", "list-append"}, kAppended + txn(1, "[[:r :x nil]]", "[[:r :x [1]]]"), "true", 0},
    {"ListAppendViolated", {"-m", "list-append", "-c", "serializable"}, kListWriteSkew, "false", 1},
    {"ListAppendUnknown", {"-m", "list-append"}, kAppended, "unknown", 3},
    {"SnapshotIsolationAllowsWriteSkew", {"-m", "list-append", "-c", "snapshot-isolation"}, kListWriteSkew, "true", 0},
    {"SerializableDoesNotKeepSessions", {"-m", "list-append", "-c", "serializable"}, kOwnAppendMissed, "true", 0},
    {"StrongSessionSerializableKeepsThem", {"-m", "list-append", "-c", "strong-session-serializable"}, kOwnAppendMissed, "false", 1},
    {"TheDefaultIsStrictSerializable", {"-m", "list-append"}, kOwnAppendMissed, "false", 1},
    {"BetweenTwoRowsBothMustAgree", {"-m", "list-append", "-c", "update-serializable"}, kListWriteSkew, "unknown", 3},
    {"AFracturedReadRefutesParallelSnapshots", {"-m", "rw-register", "-c", "parallel-snapshot-isolation"}, kFractured, "false", 1},
    {"AFracturedReadRefutesAConsistentView", {"-m", "rw-register", "-c", "consistent-view"}, kFractured, "false", 1},
    {"ALongForkRefutesNoConsistentView", {"-m", "rw-register", "-c", "consistent-view"}, kForked, "unknown", 3},
    {"ACycleThroughTheOrderOfAListRefutesAConsistentView",
     {"-m", "list-append", "-c", "consistent-view"},
     together("[[:append :x 1] [:append :y 1]]", "[[:r :x nil] [:append :y 2]]", "[[:append :x 1] [:append :y 1]]",
              "[[:r :x []] [:append :y 2]]") +
         txn(2, "[[:r :y [1 2]]]"),
     "false",
     1},
    {"AllModelsMustHold", {"-m", "list-append", "-c", "read-committed,repeatable-read"}, kListWriteSkew, "false", 1},
    {"RwRegisterSatisfied",
     {"-m", "rw-register"},
     txn(0, "[[:w :x 1]]", "[[:w :x 1]]") + txn(1, "[[:r :x nil]]", "[[:r :x 1]]"),
     "true",
     0},
    {"RwRegisterViolated", {"-m", "rw-register", "-c", "snapshot-isolation"}, kLostUpdate, "false", 1},
    {"ReadCommittedAllowsLostUpdates", {"-m", "rw-register", "-c", "read-committed"}, kLostUpdate, "true", 0},
    {"RwRegisterUnknown", {"-m", "rw-register"}, txn(0, "[[:w :x 1]]", "[[:w :x 1]]"), "unknown", 3},
    {"ValuesOfUnseenWritesWereThereBefore",
     {"-m", "rw-register"},
     txn(0, "[[:w :x 2]]", "[[:w :x 2]]") + txn(0, "[[:r :x nil]]", "[[:r :x 3]]") + txn(0, "[[:r :x nil]]", "[[:r :x 2]]"),
     "true",
     0},
    {"LostUpdateOnASeededRow", {"-m", "rw-register", "-c", "snapshot-isolation"}, kSeededLostUpdate, "false", 1},
    {"LostUpdateOnASeededRowIsNotSerializable", {"-m", "rw-register", "-c", "serializable"}, kSeededLostUpdate, "false", 1},
    {"CursorStabilityForbidsItToo", {"-m", "rw-register", "-c", "cursor-stability"}, kSeededLostUpdate, "false", 1},
    {"CursorStabilityForbidsTwoAppendsToWhatBothRead",
     {"-m", "list-append", "-c", "cursor-stability", "-a", "lost-update"},
     txn(0, "[[:r :x []] [:append :x 1]]") + txn(1, "[[:r :x []] [:append :x 2]]"),
     "false",
     1},
    {"AValueThatWasWrittenTwiceShowsNoLostUpdate",
     {"-m", "rw-register", "-c", "cursor-stability"},
     txn(0, "[[:w :x 1]]") + txn(1, "[[:r :x 1] [:w :x 2]]") + txn(0, "[[:w :x 1]]") + txn(1, "[[:r :x 1] [:w :x 3]]") + kFractured,
     "unknown",
     3},
    {"ReadAtomicForbidsFracturedReads", {"-m", "rw-register", "-c", "read-atomic"}, kFractured, "false", 1},
    {"CeronesModelsKeepNoSessions", {"-m", "list-append", "-c", "read-atomic,causal-cerone,prefix"}, kOwnAppendMissed, "true", 0},
    {"OthersBesideThemDo", {"-m", "list-append", "-c", "prefix,strong-session-serializable"}, kOwnAppendMissed, "false", 1},
    {"CausalCeroneAllowsALongFork", {"-m", "rw-register", "-c", "causal-cerone"}, kForked, "true", 0},
    {"PrefixForbidsIt", {"-m", "rw-register", "-c", "prefix"}, kForked, "false", 1},
    {"ReadCommittedAllowsIt", {"-m", "rw-register", "-c", "read-committed"}, kSeededLostUpdate, "true", 0},
    {"SeededRowsThatAreUpdatedInTurn",
     {"-m", "rw-register"},
     txn(0, "[[:r :x 100] [:w :x 1] [:r :y 100]]") + txn(1, "[[:r :y 100] [:r :x 1] [:w :y 2]]") + txn(0, "[[:r :y 2]]"),
     "true",
     0},
    {"UnseenWritesMayComeAtAnyTime",
     {"-m", "rw-register"},
     txn(0, "[[:r :x nil] [:w :x 1]]") + txn(0, "[[:r :x 100] [:w :x 2]]") + txn(0, "[[:r :x 200] [:w :x 3]]"),
     "true",
     0},
    {"ASeededValueIsStaleOnceItWasUpdated", {"-m", "rw-register"}, txn(0, "[[:r :x 100] [:w :x 1]]") + txn(1, "[[:r :x 100]]"), "false", 1},
    {"UnseenValueAfterAnOwnWrite", {"-m", "rw-register"}, kWritten + txn(0, "[[:w :x 1] [:r :x 9]]"), "false", 1},
    {"TwoUnseenValuesInOneTransaction", {"-m", "rw-register", "-c", "PL-SI"}, kWritten + txn(0, "[[:r :x 8] [:r :x 9]]"), "false", 1},
    {"NilAndAnUnseenValueInOneTransaction", {"-m", "rw-register", "-c", "PL-SI"}, kWritten + txn(0, "[[:r :x nil] [:r :x 9]]"), "false", 1},
    {"AnUnseenWriteIsNoDependency", {"-m", "rw-register"}, txn(0, "[[:r :x 100] [:w :x 1]]"), "unknown", 3},
    {"OwnAppendsShowAnIncompatibleOrder",
     {"-m", "list-append", "-c", "read-committed"},
     kAppended + txn(1, "[[:append :x 2] [:r :x [1 2]]]") + txn(2, "[[:append :x 3]]") + txn(3, "[[:r :x [1 3]]]"),
     "false",
     1},
    {"OwnAppendsShowACycle",
     {"-m", "list-append", "-c", "read-committed"},
     txn(0, "[[:append :x 1] [:r :x [1]] [:append :x 2] [:r :y [1]]]") + txn(1, "[[:append :x 3] [:append :y 1]]"),
     "false",
     1},
    {"OwnAppendsInTheirPlace",
     {"-m", "list-append", "-c", "strong-session-read-committed"},
     txn(0, "[[:append :x 1] [:r :x [1]] [:append :x 2]]") + txn(1, "[[:append :x 3] [:r :x [1 2 3]]]") + txn(0, "[[:r :x [1 2]]]"),
     "true",
     0},
    {"CasRegisterSatisfied",
     {"-m", "cas-register"},
     done(0, ":write", "1", "1") + done(1, ":cas", "[1 2]", "[1 2]") + done(0, ":read", "nil", "2"),
     "true",
     0},
    {"CasRegisterViolated",
     {"-m", "cas-register"},
     done(0, ":write", "1", "1") + done(1, ":write", "2", "2") + done(0, ":read", "nil", "1"),
     "false",
     1},
    {"CasRegisterBeginsAsNil", {"-m", "cas-register"}, done(0, ":read", "nil", "0"), "false", 1},
    {"CasRegisterUnknown",
     {"-m", "cas-register", "--timeout", "0.000001"},
     crowd(":cas", "[1 2]", 400) + done(1000, ":write", "1", "1") + crowd(":cas", "[2 1]", 400) + done(1001, ":read", "nil", "2"),
     "unknown",
     3},
    {"MutexSatisfied", {"-m", "mutex"}, kLocked + done(0, ":release", "nil", "nil") + done(1, ":acquire", "nil", "nil"), "true", 0},
    {"AnybodyMayReleaseAMutex", {"-m", "mutex"}, kLocked + done(1, ":release", "nil", "nil"), "true", 0},
    {"MutexViolated", {"-m", "mutex"}, kLocked + done(1, ":acquire", "nil", "nil"), "false", 1},
    {"MutexUnknown",
     {"-m", "mutex", "--timeout", "0.000001"},
     crowd(":release", "nil", 400) + kLocked + crowd(":acquire", "nil", 400) + done(1001, ":release", "nil", "nil"),
     "unknown",
     3},
};

class ElleCli : public testing::TestWithParam<ElleCliCase> {};

TEST_P(ElleCli, PrintsElleClisLine) {
  const TemporaryFolder folder;
  const std::string file = folder.write("history.edn", GetParam().history);
  std::vector<std::string> arguments{"elle-cli"};
  arguments.insert(arguments.end(), GetParam().options.begin(), GetParam().options.end());
  arguments.push_back(file);
  const Said said = run_clio(arguments);
  EXPECT_EQ(said.text, file + " \t " + GetParam().word + "\n");
  EXPECT_EQ(said.status, GetParam().status);
}

Said judged_as_lists(const std::string& history) {
  const TemporaryFolder folder;
  return run_clio({"elle-cli", "-m", "list-append", folder.write("history.edn", history)});
}

TEST(ElleCliReadings, AreUnknownWhereOnlyTheOrderOfEventsShowsAStaleRead) {
  const auto history = [](const std::string& read) {
    return event(":invoke", 0, ":txn, :time 10", "[[:append :x 1]]") + event(":ok", 0, ":txn, :time 40", "[[:append :x 1]]") +
           event(":invoke", 1, ":txn, :time 20", "[[:r :x nil]]") + event(":ok", 1, ":txn, :time 30", "[[:r :x " + read + "]]");
  };
  const Said stale = judged_as_lists(history("[]"));
  EXPECT_EQ(stale.status, 3);
  EXPECT_NE(stale.text.find("the order of the events"), std::string::npos) << stale.text;
  EXPECT_EQ(judged_as_lists(history("[1]")).status, 0);
}

TEST(ElleCliReadings, AreUnknownWhereOnlyTheReadsOfAnInfoTransactionShowAnAnomaly) {
  const auto history = [](const std::string& read) {
    return txn(0, "[[:append :x 1] [:append :x 2]]") + event(":invoke", 1, ":txn", "[[:r :x nil] [:append :y 1]]") +
           event(":info", 1, ":txn", "[[:r :x " + read + "] [:append :y 1]]") + txn(1, "[[:r :x [1 2]] [:r :y [1]]]");
  };
  EXPECT_EQ(judged_as_lists(history("[2 1]")).status, 3);
  EXPECT_EQ(judged_as_lists(history("[1 2]")).status, 0);
}

TEST(ElleCliAnomalyTypes, NameTheWorseAnomalyBehindAWriteSkew) {
  const TemporaryFolder folder;
  const std::string fractured = txn(5, "[[:append :a 1] [:append :b 1]]") + txn(6, "[[:r :b []] [:r :a [1]]]");
  const auto verbose = [&](const std::string& history, const std::string& model) {
    return run_clio({"elle-cli", "-m", "list-append", "-c", model, "--verbose", folder.write("history.edn", history)}).text;
  };
  EXPECT_TRUE(verbose(kListWriteSkew, "serializable").starts_with(R"({"valid?":false,"anomaly-types":["G2-item"],)"));
  for (const char* model : {"serializable", "strict-serializable", "consistent-view"})
    EXPECT_NE(verbose(kListWriteSkew + fractured, model).find(R"("anomaly-types":["G-single-item")"), std::string::npos) << model;
  EXPECT_EQ(verbose(kListWriteSkew, "snapshot-isolation").find("anomaly-types"), std::string::npos);
}

INSTANTIATE_TEST_SUITE_P(Histories, ElleCli, testing::ValuesIn(kElleCliCases), [](const auto& one) { return one.param.name; });

}  // namespace
}  // namespace clio::test
