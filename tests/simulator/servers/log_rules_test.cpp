#include "src/simulator/runtime/log_rules.hpp"

#include <gtest/gtest.h>

#include "src/simulator/runtime/server_log.hpp"

namespace clio {
namespace {

class Rules : public testing::Test {
 protected:
  /// The earlier line that this one contradicts.
  std::string logs(const std::string& node, const std::string& text) {
    const std::optional<RuleWatch::Breach> breach = watch_.take({node, "server of " + node, text, 0});
    return breach ? breach->earlier.node + ": " + breach->earlier.text : "";
  }

  RuleWatch watch_{{.agree = {"/entry ([0-9]+) is (.*)/", "/leads term ([0-9]+)/"},
                    .never_falls = {"/commit index ([^ ]+)/", "/shard ([a-z]+) at ([0-9]+)/"}}};
};

TEST_F(Rules, LetTheFirstGroupDecideTheSecond) {
  EXPECT_EQ(logs("n0", "10:00 entry 1 is x"), "");
  EXPECT_EQ(logs("n1", "10:07 entry 1 is x"), "");
  EXPECT_EQ(logs("n1", "entry 11 is y"), "");
  watch_.begin_life("server of n0");
  EXPECT_EQ(logs("n0", "entry 1 is y"), "n0: 10:00 entry 1 is x");
  EXPECT_EQ(logs("n2", "entry 11 is "), "n1: entry 11 is y");
}

TEST_F(Rules, LetASingleGroupDecideTheNode) {
  EXPECT_EQ(logs("n0", "leads term 1"), "");
  EXPECT_EQ(logs("n1", "leads term 2"), "");
  EXPECT_EQ(logs("n0", "again leads term 1"), "");
  EXPECT_EQ(logs("n0", "leads term 2"), "n1: leads term 2");
}

TEST_F(Rules, LetANumberFallOnlyInAnotherLifeOrProcessOrUnderAnotherName) {
  for (const char* line : {"commit index 9", "commit index 9", "commit index 010", "shard a at 5", "shard b at 1"})
    EXPECT_EQ(logs("n0", line), "");
  EXPECT_EQ(logs("n1", "commit index 2"), "");
  EXPECT_EQ(logs("n0", "commit index 9"), "n0: commit index 010");
  EXPECT_EQ(logs("n0", "shard a at 4"), "n0: shard a at 5");
  watch_.begin_life("server of n0");
  EXPECT_EQ(logs("n0", "commit index 0"), "");
  EXPECT_EQ(logs("n1", "commit index -1"), "n1: commit index 2");
}

TEST_F(Rules, CountOnlyTheLinesThatTheyJudge) {
  for (const char* line : {"commit index none", "leads term 1", "leads term 2", "other"}) EXPECT_EQ(logs("n0", line), "");
  EXPECT_EQ(watch_.matches().at("never_falls /commit index ([^ ]+)/"), 0U);
  EXPECT_EQ(watch_.matches().at("agree /leads term ([0-9]+)/"), 2U);
}

TEST_F(Rules, ForgetTheOldestKeysFirst) {
  for (std::size_t term = 0; term <= RuleWatch::kKeysMax; ++term) ASSERT_EQ(logs("n0", "leads term " + std::to_string(term)), "");
  EXPECT_EQ(logs("n1", "leads term 1"), "n0: leads term 1");
  EXPECT_EQ(logs("n1", "leads term 0"), "");
  EXPECT_EQ(watch_.remarks().at(0).code, "rule-forgot");
}

TEST_F(Rules, SeeTheSmallestFallOfALargeNumber) {
  EXPECT_EQ(logs("n0", "commit index 18446744073709551615"), "");
  EXPECT_EQ(logs("n0", "commit index 18446744073709551614"), "n0: commit index 18446744073709551615");
}

TEST_F(Rules, NameALongLineOnlyIfItConcernsThem) {
  watch_.skip("a long dump");
  EXPECT_TRUE(watch_.remarks().empty());
  watch_.skip("entry 1 is a long dump");
  EXPECT_EQ(watch_.remarks().at(0).code, "rule-long-line");
}

TEST_F(Rules, AreRefusedWithWhatToType) {
  const auto refusal = [](const std::string& pattern) { return wrong_rule_in({.never_falls = {pattern}}).value().second; };
  EXPECT_EQ(refusal("term (1)"), R"x(found "term (1)"; expected a regular expression between slashes, such as "/term ([0-9]+)/")x");
  EXPECT_TRUE(refusal("/term/").ends_with("one or two capture groups in parentheses, but the pattern has 0"));
  EXPECT_TRUE(refusal("/(a)(b)(c)/").ends_with("but the pattern has 3"));
  EXPECT_TRUE(refusal(R"(/(\d+)/)").ends_with(R"((write [0-9] instead of \d))"));
  EXPECT_FALSE(wrong_rule_in({.agree = {"/(a)|(b)/"}}));
}

TEST(LinesForRules, AreWholeUnlessTheyAreSplitOrCutOff) {
  ServerLog log;
  std::string wholes;
  log.watch([&](const std::string& /*written*/, const std::string& /*shown*/, bool is_whole) { wholes += is_whole ? 'y' : 'n'; });
  log.take("one\n" + std::string(ServerLog::kLineBytesMax, 'x') + "\ntwo\n" + std::string(ServerLog::kLineBytesMax + 1, 'x') +
           "\nthree\ncut o");
  log.mark("crashed");
  log.take("four\n");
  EXPECT_EQ(wholes, "yyynnyny");
}

}  // namespace
}  // namespace clio
