// What users are told about models that stay unknown: the facts of the workload, and the command that searches longer.
#include "src/analysis/judgement/advice.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "checker/limits.hpp"
#include "src/support/text/joined.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

std::string facts_for(const Model& model, const std::string& lanes) {
  return joined(why_hard(history_of(lanes), std::vector{&model}), "\n");
}

/// The unknown verdict that an engine gives after it has held `bytes` in a search under these limits.
std::vector<Verdict> stopped_by(const Limits& limits, std::size_t bytes = 0) {
  Budget budget(limits);
  budget.begin_search();
  budget.hold(bytes);
  EXPECT_TRUE(budget.spent_now());
  return {Verdict{.model = &kSequential, .limit = budget.limit()}};
}

TEST(AdviceLimits, AreThoseThatTheBudgetNames) {
  constexpr std::size_t kMib = std::size_t{1} << 20;
  EXPECT_EQ(open_models(stopped_by({.time = std::chrono::seconds(0)})).seconds, 0.0);
  EXPECT_EQ(open_models(stopped_by({.search_time = std::chrono::seconds(0)})).seconds, 0.0);
  EXPECT_EQ(open_models(stopped_by({.memory_bytes = 3 * kMib}, 4 * kMib)).mib, 3u);
  EXPECT_EQ(open_models(stopped_by({.search_memory = 2 * kMib}, 4 * kMib)).mib, 2u);
  const OpenModels full = open_models(stopped_by({.gauge = [] { return MemoryUse{.used = kMib, .ceiling = 2 * kMib}; }}, 4 * kMib));
  EXPECT_TRUE(full.out_of_memory);
  EXPECT_FALSE(full.mib || full.seconds);
}

TEST(AdviceLimits, AnInterruptAndAModelThatDoesNotApplyGetNoAdvice) {
  const History history = history_of("P1: W(x)1 W(x)1 R(x)1");
  std::vector<Verdict> verdicts = stopped_by({.time = std::chrono::seconds(0)});
  EXPECT_TRUE(advice_on(history, verdicts, "clio check"));
  const std::atomic<bool> interrupted{true};
  verdicts.push_back(stopped_by({.interrupted = &interrupted}).front());
  EXPECT_FALSE(advice_on(history, verdicts, "clio check"));
  EXPECT_FALSE(advice_on(history, std::vector{Verdict{.model = &kLinearizable, .applies = false}}, "clio check"));
}

TEST(AdviceFacts, CountTheReadsWithSeveralSources) {
  EXPECT_EQ(facts_for(kCausal, "P1: W(x)1 W(x)1 W(x)1 W(x)2\nP2: R(x)1 R(x)2 R(x)-"),
            "1 of 3 reads could have come from several writes, because only 2 different values are written. If every write has a unique "
            "value, causal is fast to check.");
  EXPECT_EQ(facts_for(kSequential, "P1: W(x)1 W(x)1 W(y)2\nP2: R(x)1"),
            "1 of 1 read could have come from several writes, because values repeat. If every write has a unique value, sequential is "
            "usually fast to check.");
}

TEST(AdviceFacts, SayWhenCompareAndSetsAreCountedWithTheReads) {
  EXPECT_TRUE(facts_for(kCausal, "P1: W(x)1 W(x)1\nP2: C(x)1>2 R(x)2").starts_with("1 of 2 reads and successful compare-and-sets could"));
}

TEST(AdviceFacts, BlameDistinctValuesOnlyForModelsThatSearchAnyway) {
  const std::string lanes = "# untimed\nP1: W(x)1 W(y)2\nP2: R(x)1 R(y)2";
  EXPECT_EQ(facts_for(kCausal, lanes), "");
  EXPECT_EQ(facts_for(kCache, lanes), "");
  EXPECT_EQ(
      facts_for(kSequential, lanes),
      "No fast algorithm decides sequential, even with distinct values. Fewer concurrent clients make the search smaller.\n"
      "The history has no times and lists its operations process by process. Record when each operation was called and returned, so that "
      "Clio can try the likely orders first.");
}

TEST(AdviceFacts, NameManyTimeoutsWhereValuesRepeat) {
  std::string repeated = "P0: R(x)1\n";
  std::string distinct = repeated;
  for (int i = 1; i <= 10; ++i) {
    repeated += "P" + std::to_string(i) + ": W(x)1?\n";
    distinct += "P" + std::to_string(i) + ": W(x)" + std::to_string(i) + "?\n";
  }
  EXPECT_NE(facts_for(kCache, repeated).find("\n10 updates got no response"), std::string::npos);
  EXPECT_EQ(facts_for(kCache, distinct), "");
}

TEST(AdviceFacts, FitTheObject) {
  EXPECT_TRUE(facts_for(kSequential, "# object: counter\nP1: A(x)1 R(x)1").starts_with("A read of a counter does not show"));
  EXPECT_TRUE(facts_for(kSequential, "# object: queue\nP1: E(x)1 E(x)1 E(y)1").starts_with("1 of 3 enqueues reused a value"));
  EXPECT_EQ(facts_for(kLinearizable, "# object: queue\nP1: E(x)1 E(x)2"), "");
}

/// Operations with three values, which no engine decides before it has looked at the clock.
std::string random_registers() {
  std::string lines;
  for (unsigned i = 0, state = 7; i < 600; ++i) {
    state = state * 1103515245 + 12345;
    const nlohmann::json line{
        {"process", i % 6}, {"op", (state >> 16) % 2 == 0 ? "write" : "read"}, {"key", "x"}, {"value", (state >> 20) % 3}};
    lines += line.dump() + "\n";
  }
  return lines;
}

TEST(AdviceCommand, IsTheUsersOwnForTheOpenModelsWithAHigherLimit) {
  const TemporaryFolder folder;
  const std::string path = folder.write("it's here.jsonl", random_registers());
  const std::string root = folder.path().string();
  const Said said = run_clio({"check", "--timeout", "1e-9", "--memory", "500", "--initial=-1", "--json", "--junit", root + "/out.xml", "-m",
                              "linearizable,sequential", "-j1", path});
  const nlohmann::json advice = nlohmann::json::parse(said.text).at("advice");
  EXPECT_EQ(advice.at("models"), nlohmann::json::array({"sequential"}));
  EXPECT_EQ(advice.at("command"),
            "clio check -m sequential --timeout 10 --json --memory 500 --jobs 1 --initial=-1 '" + root + "/it'\\''s here.jsonl'");
}

TEST(AdviceCommand, ReadsStandardInputInPlaceOfAnInheritedDescriptor) {
  const TemporaryFolder folder;
  const int descriptor = open(folder.write("a.jsonl", random_registers()).c_str(), O_RDONLY);
  const Said said = run_clio({"check", "--timeout", "1e-9", "-m", "sequential", "/dev/fd/" + std::to_string(descriptor)});
  close(descriptor);
  EXPECT_NE(said.text.find("pipe the same input to:\n      clio check -m sequential --timeout 10 -\n"), std::string::npos) << said.text;
}

TEST(AdviceCommand, NamesOneHistoryOfAFolderAndHidesPasswords) {
  const TemporaryFolder folder;
  (void)folder.write("a.jsonl", random_registers());
  (void)folder.write("b.jsonl", random_registers());
  const std::string root = folder.path().string();
  const Said both = run_clio({"check", "--timeout", "1e-9", root});
  EXPECT_NE(both.text.find(" --timeout 10 " + root + "/a.jsonl\n"), std::string::npos) << both.text;
  EXPECT_NE(both.text.find(" --timeout 10 " + root + "/b.jsonl\n"), std::string::npos) << both.text;
  const Said secret = run_clio({"check", "--timeout", "1e-9", "--initial", "\"postgres://me:hunter2@db\"", root + "/a.jsonl"});
  EXPECT_NE(secret.text.find("me:***@db"), std::string::npos) << secret.text;
  EXPECT_EQ(secret.text.find("hunter2"), std::string::npos) << secret.text;
}

}  // namespace
}  // namespace clio::test
