// Which operations a violation of sequential consistency is blamed on, by the quick steps and by the search alone.

#include <gtest/gtest.h>

#include "brute_force.hpp"
#include "checker/engines/engine.hpp"
#include "random_histories.hpp"
#include "written_histories.hpp"

namespace clio::test {
namespace {

using Ops = std::vector<std::size_t>;

Ops blamed(const History& history, Path path) {
  Budget budget{Limits{}};
  const Finding finding = decide_sequential(BaseRelations(history), budget, path);
  EXPECT_EQ(finding.answer, Answer::violated);
  Ops ops;
  for (const OpId op : finding.core) ops.push_back(index(op));
  return ops;
}

struct Blamed {
  const char* name;
  const char* text;
  Ops core;
};
std::ostream& operator<<(std::ostream& out, const Blamed& c) { return out << c.name; }

class Cores : public testing::TestWithParam<Blamed> {};

TEST_P(Cores, HoldWhatContradictsItselfAndNoMore) {
  const History history = written(GetParam().text);
  for (const Path path : {Path::automatic, Path::complete}) EXPECT_EQ(blamed(history, path), GetParam().core);
}

INSTANTIATE_TEST_SUITE_P(
    Registers, Cores,
    testing::Values(Blamed{"a_write_that_was_read_follows_its_session", "0 w y 1 | 0 w? x 1 | 1 r x 1 | 1 r y -", {0, 1, 2, 3}},
                    Blamed{"two_compare_and_sets_of_one_value", "0 w x 1 | 1 c x 1 2 | 2 c x 1 3 | 3 w y 1", {0, 1, 2}},
                    Blamed{"a_value_that_nobody_wrote", "0 w x 1 | 1 r x 7", {1}},
                    Blamed{"store_buffering", "2 w z 1 | 0 w x 1 | 1 w y 1 | 2 r z 1 | 0 r y - | 1 r x - | 2 w z 2", {1, 2, 4, 5}},
                    Blamed{
                        "a_long_fork", "0 w x 1 | 1 w y 1 | 4 w z 1 | 2 r x 1 | 2 r y - | 3 r y 1 | 3 r x - | 4 r z 1", {0, 1, 3, 4, 5, 6}},
                    Blamed{"a_cycle_of_reads_and_sessions", "0 r x 1 | 0 w y 1 | 1 r y 1 | 1 w x 1", {0, 1, 2, 3}},
                    Blamed{"an_old_value_after_a_new_one", "0 w x 1 | 0 w x 2 | 1 r x 2 | 1 r x 1", {0, 1, 2, 3}},
                    Blamed{"a_repeated_value_without_any_source_left",
                           "0 w x 1 | 0 w x 1 | 0 w x 2 | 0 w y 1 | 1 r y 1 | 1 r x 1 | 2 w z 1",
                           {0, 1, 2, 3, 4, 5}}),
    [](const testing::TestParamInfo<Blamed>& of) { return std::string(of.param.name); });

TEST(LongCores, AreSmallAndFoundWithoutASearchOfTheWhole) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    for (const Plant plant : kPlants) {
      const History good = replicated_history({.operations = 5000, .processes = 6, .keys = 20, .values = 0, .write_one_in = 3}, 30, seed);
      EXPECT_LE(blamed(with_planted_violation(good, plant, seed), Path::fast).size(), 60u) << seed;
    }
  }
}

TEST(LongHistories, OfAStoreThatKeepsItsPromiseAreExplainedHoweverLateTheyAreRecorded) {
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    const History late =
        drifted(replicated_history({.operations = 3000, .processes = 8, .keys = 25, .values = 0, .write_one_in = 2}, 40, seed), 300, seed);
    Budget budget{Limits{}};
    const Finding finding = decide_sequential(BaseRelations(late), budget);
    ASSERT_EQ(finding.answer, Answer::satisfied) << seed;
    EXPECT_EQ(replay(late, finding.witness), "") << seed;
  }
}

}  // namespace
}  // namespace clio::test
