// Jepsen's checkers set, set-full, counter, bank and long-fork in clio elle-cli. The expected answers follow from Jepsen's source.
#include <gtest/gtest.h>

#include <ostream>
#include <sstream>
#include <string>
#include <tuple>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

/// Events in EDN, 10 ms apart, from "PROCESS TYPE FUNCTION VALUE;...". The type `done` is an invocation and its ok completion.
std::string workload_events(const std::string& short_form) {
  std::istringstream in(short_form);
  std::ostringstream out;
  std::string process, type, function, value;
  long long time = 0;
  const auto write = [&](const std::string& as, const std::string& with) {
    out << "{:process " << process << " :type :" << as << " :f :" << function << " :value " << with << " :time " << (time += 10'000'000)
        << "}\n";
  };
  while (in >> process >> type >> function && std::getline(in, value, ';')) {
    if (type == "done") write("invoke", function == "read" ? "nil" : value);
    write(type == "done" ? "ok" : type, value);
  }
  return out.str();
}

struct WorkloadCase {
  std::string name;
  std::vector<std::string> options;  ///< the model first
  std::string events;
  int status;
  std::string said;  ///< a part of what --verbose prints

  friend std::ostream& operator<<(std::ostream& out, const WorkloadCase& c) { return out << c.name; }
};

const std::vector<std::string> kGroupsOfTwo{"long-fork", "--group-size", "2"};

const std::vector<WorkloadCase> kWorkloadCases{
    {"SetHasWhatWasAdded", {"set"}, "0 done add 1; 0 done add 2; 0 done add 4; 1 done read [4 1 2]", 0, R"("ok":"#{1..2 4}")"},
    {"SetLosesAnElement", {"set"}, "0 done add 1; 0 done add 2; 1 done read #{1}", 1, "is missing 1 acknowledged element: #{2}"},
    {"SetHasAnElementOfNobody", {"set"}, "0 done add 1; 1 done read #{1 7}", 1, R"("unexpected":"#{7}")"},
    {"SetMayHaveAFailedAdd", {"set"}, "0 invoke add 1; 0 fail add 1; 1 done read #{1}", 0, R"("recovered":"#{1}")"},
    {"SetLooksAtTheLastAnswerOnly", {"set"}, "0 done add 1; 1 invoke read nil; 2 done read #{9}; 1 ok read #{1}", 0, R"("lost-count":0)"},
    {"SetCountsAddsAfterTheLastRead", {"set"}, "0 done read #{}; 0 done add 1", 1, R"("lost":"#{1}")"},
    {"SetWasNeverRead", {"set"}, "0 done add 1", 3, "never read"},
    {"SetWasReadAsANumber", {"set"}, "0 done add 1; 0 done read 1", 3, "expected the elements of a set"},
    {"KeywordsAreNotStrings", {"set"}, R"(0 done add :a; 0 done read ["a"])", 3, "the keyword :a"},

    {"FullSetIsStable", {"set-full"}, "0 done add 1; 1 done read #{1}", 0, R"("stable-count":1)"},
    {"FullSetWasNeverRead", {"set-full"}, "0 done add 1", 3, R"("never-read":[1])"},
    {"AConcurrentReadLosesNothing", {"set-full"}, "0 invoke add 1; 1 invoke read nil; 0 ok add 1; 1 ok read #{}", 3, R"("never-read":[1])"},
    {"ALaterReadLosesIt",
     {"set-full"},
     "0 done add 1; 1 done read #{}",
     1,
     "acknowledged or read (line 2), but the last read (line 4) does not contain it"},
    {"AReadMakesAnElementKnown", {"set-full"}, "0 invoke add 1; 1 done read #{1}; 1 done read #{}", 1, R"("lost":[1])"},
    {"AnUnknownAddMayVanish", {"set-full"}, "0 invoke add 1; 0 info add 1; 1 done add 2; 1 done read #{2}", 0, R"("never-read":[1])"},
    {"StaleReadsAreAllowed",
     {"set-full"},
     "0 done add 1; 1 done read #{}; 1 done read #{1}",
     0,
     R"("stale":[1],"stable-latencies":{"0":10,)"},
    {"TheReadThatWasCalledLastCounts", {"set-full"}, "0 done add 1; 1 invoke read nil; 2 done read #{1}; 1 ok read #{}", 0, R"("lost":[])"},
    {"ReadsBeforeAnAddDoNotCount", {"set-full"}, "1 done read #{1}; 0 invoke add 1; 0 info add 1; 1 done read #{}", 3, R"("lost":[])"},
    {"ASecondAddStartsAnew", {"set-full"}, "0 done add 1; 1 done read #{}; 0 invoke add 1; 0 info add 1", 3, R"("attempt-count":1)"},
    {"FullSetIgnoresOtherElements", {"set-full"}, "0 done add 1; 1 done read [1 1 9]", 0, R"("attempt-count":1)"},

    {"CounterWithoutReads", {"counter"}, "0 done add 1", 3, "no operation returned a result"},
    {"CounterWithoutReadsOnRequest", {"counter", "--allow-untested"}, "0 done add 1", 0, R"("reads":[])"},
    {"CounterWithinBounds", {"counter"}, "0 done add 2; 0 invoke add 5; 1 done read 4; 1 done read 2", 0, "[[2,4,7],[2,2,7]]"},
    {"CounterTooLow", {"counter"}, "0 done add 2; 1 done read 1", 1, "returned 1; expected 2 to 2"},
    {"AFailedAddNeverCounts", {"counter"}, "0 invoke add 2; 1 done read 2; 0 fail add 2", 1, R"("errors":[[0,2,0]])"},
    {"AnAddDuringAReadMayCount", {"counter"}, "1 invoke read nil; 0 done add 2; 1 ok read 2; 0 done add 1", 0, "[[0,2,2]]"},
    {"CounterWasReadAsNil", {"counter"}, "0 done read nil", 3, "expected an integer"},
    {"CounterFalls", {"counter"}, "0 done add -1", 3, "negative add"},
    {"CounterOverflows", {"counter"}, "0 done add 9223372036854775807; 0 done add 1", 3, "overflows a signed 64-bit integer"},

    {"BankKeepsItsTotal", {"bank"}, "0 done read {0 5 1 5}; 0 done read {1 10}", 0, R"("read-count":2)"},
    {"BankLosesMoney", {"bank"}, "0 done read {0 5 1 5}; 0 done read {0 5 1 4}", 1, "has a total of 9; expected 10"},
    {"BankIsToldItsTotal", {"bank", "-o", "11"}, "0 done read {0 5 1 5}", 1, "wrong-total"},
    {"BankHasANewAccount", {"bank"}, "0 done read {0 5}; 0 done read {0 5 1 0}", 1, "unexpected-key"},
    {"BankHasNoBalance", {"bank"}, "0 done read {0 5 1 0}; 0 done read {0 5 1 nil}", 1, "nil-balance"},
    {"BankIsOverdrawn", {"bank"}, "0 done read {0 11 1 -1}", 1, "negative-value"},
    {"BankMayBeOverdrawn", {"bank", "--allow-negative-balances"}, "0 done read {0 11 1 -1}", 0, R"("error-count":0)"},
    {"BankHasNoFirstTotal", {"bank"}, "0 done read {0 5 1 nil}", 3, "expected an integer"},

    {"ReadsInOneOrder", kGroupsOfTwo,
     "0 done read [[:r 0 1] [:r 1 1]]; 0 done read [[:r 1 nil] [:r 0 nil]]; 0 done read [[:r 1 1] [:r 0 nil]]", 0,
     R"("reads-count":3,"early-read-count":1,"late-read-count":1)"},
    {"ReadsFork", kGroupsOfTwo, "0 done read [[:r 0 1] [:r 1 nil]]; 0 done read [[:r 1 1] [:r 0 nil]]", 1,
     "key 0 but not the write of key 1"},
    {"GroupsAreApart", kGroupsOfTwo, "0 done read [[:r 0 1] [:r 1 nil]]; 0 done read [[:r 2 nil] [:r 3 1]]", 0, R"("reads-count":2)"},
    {"AKeyIsWrittenTwice", kGroupsOfTwo, "0 done write [[:w 0 1]]; 0 done write [[:w 0 1]]", 3, "written a second time"},
    {"AKeyHasTwoValues", kGroupsOfTwo, "0 done read [[:r 0 1] [:r 1 1]]; 0 done read [[:r 0 2] [:r 1 1]]", 3, "different values for key 0"},
    {"TheGroupSizeIsMissing", {"long-fork"}, "0 done read [[:r 0 1] [:r 1 1]]", 3, "has 2 keys, but --group-size is 0"},
};

class ElleCliWorkload : public testing::TestWithParam<WorkloadCase> {};

TEST_P(ElleCliWorkload, HasJepsensAnswer) {
  const TemporaryFolder folder;
  std::vector<std::string> arguments{"elle-cli", "--verbose", folder.write("history.edn", workload_events(GetParam().events)), "--model"};
  arguments.insert(arguments.end(), GetParam().options.begin(), GetParam().options.end());
  const Said said = run_clio(arguments);
  EXPECT_EQ(said.status, GetParam().status) << said.text;
  EXPECT_NE(said.text.find(GetParam().said), std::string::npos) << said.text;
}

TEST(ElleCliSamples, GetTheLinesThatElleClisTestsExpect) {
  if (peer_histories().empty()) GTEST_SKIP() << "the conformance data is not here: set CLIO_PEER_HISTORIES to its folder";
  const std::vector<std::tuple<std::string, std::string, std::string>> samples{
      {"counter", "counter.edn", "true"},     {"counter", "counter.json", "true"}, {"set-full", "set_full.edn", "false"},
      {"set-full", "set_full.json", "false"}, {"set", "set.edn", "true"},          {"bank", "bank.edn", "true"},
      {"bank", "bank.json", "true"},          {"bank", "bank-neg.edn", "true"},    {"bank", "bank-negative-balances.json", "false"},
      {"long-fork", "long-fork.edn", "false"}};
  for (const auto& [model, name, word] : samples) {
    const std::string file = peer_histories() + "/elle-cli/jepsen/" + name;
    // elle-cli's samples of counters have no read.
    EXPECT_EQ(run_clio({"elle-cli", "--allow-untested", "--model", model, "--group-size", "3", file}).text, file + " \t " + word + "\n");
  }
}

INSTANTIATE_TEST_SUITE_P(Histories, ElleCliWorkload, testing::ValuesIn(kWorkloadCases), [](const auto& one) { return one.param.name; });

}  // namespace
}  // namespace clio::test
