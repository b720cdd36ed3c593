// The order in which a read's candidates are tried: by versions and nodes, by times, and by guesses of them.

#include "checker/engines/likelihood.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/engines/transactional/accesses.hpp"
#include "checker/validate/validate.hpp"
#include "tests/checker/transactional/small_history.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio::test {
namespace {

struct Hint {
  std::optional<std::int64_t> version;
  int node = 0;
};

/// The same operations, with the versions and nodes that `hint_of(op)` gives.
template <class HintOf>
History with_hints(const History& history, HintOf hint_of) {
  HistoryBuilder builder(history.header());
  builder.set_timed(history.timed());
  for (std::size_t i = 0; i < history.size(); ++i) {
    Operation operation = history.at(id_at<OpId>(i));
    const Hint hint = hint_of(i);
    operation.process = builder.process(history.process_name(operation.process));
    operation.key = builder.key(history.key_name(operation.key));
    operation.value = builder.value(history.value_at(operation.value));
    operation.expected = builder.value(history.value_at(operation.expected));
    operation.version = hint.version;
    operation.node = builder.node(Value(std::int64_t{hint.node}));
    builder.add(operation);
  }
  return std::move(builder).build().value();
}

History hinted(std::string_view text, const std::vector<Hint>& hints) {
  return with_hints(small_history(text), [&](std::size_t i) { return hints.at(i); });
}

/// The candidates of the history's first read, likeliest first. Expects that best() names the first of each read.
std::vector<OpId> likeliest_first(const History& history, const std::vector<OpId>& order = {}) {
  const BaseRelations relations(history);
  const transactional::Accesses accesses(relations);
  const Likelihood likelihood(relations, order);
  std::vector<OpId> of_first;
  for (std::size_t i = accesses.read_count(); i-- > 0;) {
    const transactional::ExternalRead& read = accesses.external_read(i);
    if (read.source != kOpen) continue;
    of_first = likelihood.ranked(read.op, accesses.candidates(read), accesses.may_read_initial(read));
    EXPECT_EQ(accesses.best(read, likelihood), of_first.front()) << "operation " << index(read.op);
  }
  return of_first;
}

std::vector<OpId> op_ids(const std::vector<std::size_t>& numbers) {
  std::vector<OpId> ids;
  ids.reserve(numbers.size());
  for (const std::size_t number : numbers) ids.push_back(id_at<OpId>(number));
  return ids;
}

constexpr std::string_view kThreeWritesAndARead = "A: [wx1] B: [wx1] C: [wx1] D: [rx1]";

TEST(Likelihood, PrefersTheLatestWriteWithoutHints) { EXPECT_EQ(likeliest_first(small_history(kThreeWritesAndARead)), op_ids({2, 1, 0})); }

TEST(Likelihood, PrefersTheWriteWithTheVersionOfTheRead) {
  EXPECT_EQ(likeliest_first(hinted(kThreeWritesAndARead, {{2}, {1}, {3}, {2}})), op_ids({0, 1, 2}));
}

TEST(Likelihood, PrefersTheLatestWriteBelowAVersionOfTheWholeStore) {
  EXPECT_EQ(likeliest_first(hinted(kThreeWritesAndARead, {{20}, {10}, {30}, {27}})), op_ids({0, 1, 2}));
}

TEST(Likelihood, PrefersTheOwnNodeWhereAVersionWasGivenTwice) {
  EXPECT_EQ(likeliest_first(hinted(kThreeWritesAndARead, {{5, 1}, {5, 2}, {5, 3}, {5, 2}})).front(), OpId{1});
}

TEST(Likelihood, KeepsWritesWithHigherVersionsAsCandidates) {
  EXPECT_EQ(likeliest_first(hinted(kThreeWritesAndARead, {{7}, {8}, {9}, {1}})), op_ids({0, 1, 2}));
}

TEST(Likelihood, TakesSessionsThatAreListedApartToRunSideBySide) {
  const History history = small_history("A: [wx1] [wx2] [wx1] [wx2] B: [rx1] [wy1] [wy2]");
  EXPECT_EQ(likeliest_first(history), op_ids({0, 2}));
}

TEST(Likelihood, KeepsTheOrderOfAFileThatExplainsItsReads) {
  const History history = small_history("A: [wx1] [wx2] [wx1] B: [rx1] [wy1] [wy2]");
  EXPECT_EQ(likeliest_first(history), op_ids({2, 0}));
}

TEST(Likelihood, PrefersAWriteJustAfterTheReadToOneOverwrittenLongAgo) {
  const History history = small_history("A: [wx1] B: [wx2] C: [rx1] D: [wx1] E: [wy1] [wy2] [wy3] [wy4]");
  EXPECT_EQ(likeliest_first(history, op_ids({0, 4, 5, 1, 6, 7, 2, 3})), op_ids({3, 0}));
  EXPECT_EQ(likeliest_first(history, op_ids({1, 0, 4, 5, 6, 7, 2, 3})), op_ids({0, 3})) << "nothing overwrote it";
}

Finding serial_order_by_sources(const History& history, Path path) {
  const BaseRelations relations(history);
  Budget budget(Limits{});
  Finding finding = TransactionalEngine(relations, UnknownCas::found_expected).decide_from_sources(kSerializable, budget, path);
  if (finding.answer == Answer::satisfied) {
    EXPECT_EQ(check_witness(history, kSequential, finding.witness).wrong, "");
  }
  return finding;
}

TEST(Likelihood, RightVersionsMakeTheFirstGuessFit) {
  for (const bool timed : {true, false}) {
    LaggingStore store{.operations = 2000, .keys = 3, .timeouts = 0, .timed = timed};
    EXPECT_EQ(serial_order_by_sources(lagging_history(store), Path::guess).answer, Answer::unknown);
    store.versions = true;
    EXPECT_EQ(serial_order_by_sources(lagging_history(store), Path::guess).answer, Answer::satisfied);
  }
}

TEST(Likelihood, ScrambledHintsChangeNoVerdict) {
  int satisfied = 0, violated = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const History plain = lagging_history({.replication = LaggingStore::Replication::causal,
                                           .operations = 24,
                                           .clients = 4,
                                           .keys = 2,
                                           .values = 3,
                                           .lag = 8,
                                           .timeouts = 10,
                                           .timed = seed % 2 == 0,
                                           .seed = seed});
    oracle::Dice dice(seed);
    const History scrambled = with_hints(plain, [&](std::size_t) {
      const auto version = static_cast<std::int64_t>(dice.below(12));
      return Hint{version == 0 ? std::nullopt : std::optional(version), static_cast<int>(dice.below(3))};
    });
    (void)likeliest_first(scrambled);
    const Answer answer = serial_order_by_sources(plain, Path::search).answer;
    ++(answer == Answer::satisfied ? satisfied : violated);
    ASSERT_EQ(serial_order_by_sources(scrambled, Path::search).answer, answer) << "seed " << seed;
    Budget budget(Limits{});
    ASSERT_EQ(decide_causal_family(BaseRelations(scrambled), kCausalConvergent, budget, Path::search).answer,
              decide_causal_family(BaseRelations(plain), kCausalConvergent, budget, Path::search).answer)
        << "seed " << seed;
  }
  EXPECT_GT(satisfied, 10);
  EXPECT_GT(violated, 10);
}

}  // namespace
}  // namespace clio::test
