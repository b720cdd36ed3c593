// Holds Clio's verdicts against what the included store knows of its own runs. The reference evaluator reads our table of models, so
// it cannot notice a definition that is too lenient or too strict. This test can.
#include <gtest/gtest.h>

#include <fstream>
#include <iostream>
#include <map>
#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "checker/check.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/subjects/included_store.hpp"
#include "tests/support/paths.hpp"
#include "tests/truth/promises.hpp"

namespace clio::truth {
namespace {

/// Sets options of `clio record`, which are written without their dashes.
TestDescription with(TestDescription test, const std::string& options) {
  std::istringstream words(options);
  for (std::string name, value; words >> name >> value;) EXPECT_FALSE(set_setting(test, *setting_named(name), value)) << name;
  return test;
}

/// The runs that broke a promise, and those of them that Clio reported.
struct Tally {
  int broken = 0, found = 0;
  [[nodiscard]] int percent() const { return broken == 0 ? 0 : 100 * found / broken; }
};
using Tallies = std::map<std::string_view, Tally>;

/// Counts one run. The test fails if Clio reports a promise that the store has kept.
void judge(const store::RunConfig& config, const Execution& execution, Workload workload, std::span<const std::string_view> promises,
           Tallies& tallies, bool with_versions = false) {
  const std::vector<Access> accesses = accesses_of(execution, workload, config.workload.keys);
  const std::set<std::string_view> broken = broken_promises(execution, workload, accesses);
  const History history = history_of(execution, workload, accesses, with_versions);
  const BaseRelations relations(history);
  CheckOptions options;
  options.explain = false;
  options.future_reads = FutureReads::forbidden;  // as in a gate that has taken the times itself
  for (const std::string_view promise : promises) {
    // Each model is checked alone, as in a gate that promises nothing else.
    const Model* const model = promise == "linearizable" && history.transactional() ? &kStrictSerializable : model_named(promise);
    const bool reported = check(relations, std::span(&model, 1), options).front().answer == Answer::violated;
    if (broken.contains(promise)) {
      ++tallies[promise].broken;
      tallies[promise].found += reported ? 1 : 0;
    } else if (reported) {
      std::ostringstream text;
      (void)write_native(history, text);
      ADD_FAILURE() << "The store kept " << promise << ", but Clio reports it. From clio record " << options_of(config) << ":\n"
                    << text.str();
    }
  }
}

constexpr std::string_view kShared = "keys 4", kOneWriter = "keys 4 one-writer yes", kManyKeys = "keys 60 rotate-keys yes";

struct Column {
  const char* title;
  Workload workload;
  std::string_view keys = kShared;
  bool with_versions = false;
};
constexpr Column kColumns[] = {{"unique values", Workload::unique_values},
                               {"one writer", Workload::unique_values, kOneWriter},
                               {"many keys", Workload::unique_values, kManyKeys},
                               {"create and delete", Workload::create_and_delete},
                               {"flag", Workload::flag},
                               {"status", Workload::status},
                               {"flag with versions", Workload::flag, kShared, true},
                               {"sets", Workload::sets},
                               {"lists", Workload::lists},
                               {"transactions", Workload::transactions}};

/// A store and its faults. They are mild, because any workload finds one of very many breaks.
struct Flaw {
  const char* name;
  const char* title;
  const char* options;
  std::optional<run::Cut> cut = {};  ///< of n0 from the others, for 200 ms; a bridge is n1
  run::Time cut_by = 0;              ///< the latest moment at which it begins
  friend std::ostream& operator<<(std::ostream& out, const Flaw& flaw) { return out << flaw.title; }
};
constexpr Flaw kFlaws[] = {
    // Any backup answers reads, however far behind it is.
    {"LaggingReplica", "lagging replica",
     "protocol async-primary-backup mutant forgets-context reads any ops 60 read-ratio 0.7 think 1ms faults reordering=0.3"},
    // The primary acknowledges writes until its lease ends, and its successor does not have them.
    {"LostWrite", "lost write", "protocol async-primary-backup reads primary ops 60 read-ratio 0.6 think 15ms", run::Cut::symmetric,
     250 * run::kMillisecond},
    // n2 applies the writes of n1 before those of n0 on which they depend.
    {"ReorderedWrites", "reordered writes", "protocol causal mutant dropped-dependency-check reads sticky ops 90 read-ratio 0.8 think 3ms",
     run::Cut::bridge, 20 * run::kMillisecond}};

std::vector<run::Fault> schedule_of(const Flaw& flaw, run::Random random) {
  if (!flaw.cut) return {};
  const run::Time at = random.between(0, flaw.cut_by);
  return {{.kind = run::Fault::Kind::partition,
           .at = at,
           .until = at + 200 * run::kMillisecond,
           .nodes = {run::node_at(1)},
           .side = run::NodeSet::first(1),
           .cut = *flaw.cut}};
}

/// The cells behind the first two of the manual's row. Empty if it has no such row.
std::vector<std::string> cells_in_manual(const std::string& start_of_row) {
  std::ifstream page(test::source_dir() + "/docs/tested.md");
  std::vector<std::string> cells;
  for (std::string line; std::getline(page, line);) {
    if (!line.starts_with(start_of_row)) continue;
    std::istringstream words(line.substr(start_of_row.size()));
    for (std::string cell, bar; words >> cell >> bar;) cells.push_back(cell);
  }
  return cells;
}

class Truth : public testing::TestWithParam<Flaw> {};

// The floors are the table of docs/tested.md. The test prints its rows as they should be now.
TEST_P(Truth, NoKeptPromiseIsReportedAndBreaksAreFoundAsTheManualSays) {
  constexpr std::uint64_t kSeeds = 200;
  constexpr int kBrokenMin = 20, kStep = 5;  // fewer runs give no share; a share is rounded down to this step
  const TestDescription flawed = with({}, GetParam().options);
  std::vector<Tallies> columns(std::size(kColumns));
  for (const std::string_view keys : {kShared, kOneWriter, kManyKeys}) {
    store::RunConfig config = with(flawed, "clients 4 " + std::string(keys)).of_store();
    for (config.seed = 1; config.seed <= kSeeds && !HasFailure(); ++config.seed) {
      config.schedule = schedule_of(GetParam(), run::Random(config.seed));
      const std::optional<Execution> execution = execution_of(config);
      for (std::size_t i = 0; execution && i < columns.size(); ++i) {
        if (kColumns[i].keys == keys) judge(config, *execution, kColumns[i].workload, kPromises, columns[i], kColumns[i].with_versions);
      }
    }
  }
  ASSERT_FALSE(HasFailure());

  std::string table;
  for (const std::string_view promise : kPromises) {
    std::string row = "| " + std::string(GetParam().title) + " | `" + std::string(promise) + "` |";
    std::vector<std::string> floors = cells_in_manual(row);
    floors.resize(columns.size(), "-");
    bool has_share = false;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const Tally tally = columns[i][promise];
      SCOPED_TRACE(testing::Message() << promise << ", " << kColumns[i].title << ": " << tally.found << " of " << tally.broken);
      if (floors[i] == "-") {
        EXPECT_LT(tally.broken, 2 * kBrokenMin) << "the manual lacks this share";
      } else {
        EXPECT_GE(tally.broken, kBrokenMin / 2) << "too few runs break the promise";
        EXPECT_GE(tally.percent(), std::stoi(floors[i])) << "Clio finds less than the manual says";
        EXPECT_LT(tally.percent(), std::stoi(floors[i]) + 2 * kStep) << "Clio finds more than the manual says";
      }
      has_share = has_share || tally.broken >= kBrokenMin;
      row += " " + (tally.broken < kBrokenMin ? "-" : std::to_string(tally.percent() / kStep * kStep)) + " |";
    }
    if (has_share) table += row + "\n";
  }
  std::cout << table;
}

TEST(TruthWithVersions, EveryBreakByALaggingReplicaIsReported) {
  constexpr std::string_view kExact[] = {"linearizable", "read-your-writes", "monotonic-reads"};
  std::map<Workload, Tallies> tallies;
  store::RunConfig config = with(with({}, kFlaws[0].options), "clients 4 " + std::string(kShared)).of_store();
  for (config.seed = 1; config.seed <= 200 && !HasFailure(); ++config.seed) {
    const Execution execution = execution_of(config).value();
    for (const Workload workload :
         {Workload::unique_values, Workload::create_and_delete, Workload::flag, Workload::status, Workload::transactions})
      judge(config, execution, workload, kPromises, tallies[workload], true);
  }
  for (auto& [workload, of_promise] : tallies) {
    for (const std::string_view promise : kExact) {
      SCOPED_TRACE(testing::Message() << promise << " in workload " << static_cast<int>(workload));
      EXPECT_GT(of_promise[promise].broken, 10);
      EXPECT_EQ(of_promise[promise].found, of_promise[promise].broken);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Store, Truth, testing::ValuesIn(kFlaws), [](const auto& flaw) { return flaw.param.name; });

TEST(TruthInManual, HasTheColumnsOfTheTest) {
  std::string head = "| flaw | promise |";
  for (const Column& column : kColumns) head += " " + std::string(column.title) + " |";
  std::ostringstream page;
  page << std::ifstream(test::source_dir() + "/docs/tested.md").rdbuf();
  EXPECT_NE(page.str().find(head + "\n"), std::string::npos) << head;
}

/// What a gate that keeps the promise finds under a swarm of the asynchronous store. Rounds are left out for two reasons. They add reads of
/// their own, which hides the effect of the keys. And a node may drop writes for a new primary and then lead, which no trace event shows.
Tally under_swarm(std::string_view promise, const std::string& options = "") {
  const std::uint64_t seeds = promise == "eventual" ? 60 : 200;  // each gives at least 20 broken runs
  TestDescription test = with({}, "protocol async-primary-backup reads primary cas-ratio 0 faults swarm,-rounds " + options);
  test.expect.keeps = {model_named(promise)};
  const run::IncludedStore store(test);
  store.prepare({});
  Tallies tallies;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const store::RunConfig config = store.profiles().of_seed(seed).of_store();
    if (const std::optional<Execution> execution = execution_of(config))
      judge(config, *execution, Workload::unique_values, std::span(&promise, 1), tallies);
  }
  return tallies[promise];
}

TEST(TruthOfSwarm, FindsMostBreaksAndMoreThanOnTheUsualKeys) {
  for (const std::string_view promise : {"read-your-writes", "eventual"}) {
    const Tally shaped = under_swarm(promise), usual = under_swarm(promise, "one-writer no");  // a given setting turns all shapes off
    std::cout << promise << ": " << shaped.found << " of " << shaped.broken << " broken runs; on the usual keys " << usual.found << " of "
              << usual.broken << "\n";
    EXPECT_GE(shaped.percent(), 75) << promise;
    EXPECT_GE(shaped.found, std::max(5, 2 * usual.found)) << promise;
  }
}

}  // namespace
}  // namespace clio::truth
