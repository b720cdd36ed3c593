// The comparison of real stores, with runs that are made up.

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "src/testing/compare/systems.hpp"
#include "tests/testing/search/made_up_subject.hpp"

namespace clio {
namespace {

/// Makes the history of a run, or says why there is none.
using MadeUp = std::function<Result<History, run::Finding>(std::uint64_t seed, const SystemWay& way)>;

Table compare_made_up(std::uint64_t first_seed, std::size_t seeds, const MadeUp& made_up, std::vector<std::size_t> rows = {},
                      bool keeps_files = false) {
  const auto subject_of = [&](const SystemWay& way) {
    return std::make_unique<test::MadeUpSubject>([&made_up, &way, keeps_files](const run::Scenario& scenario, const run::Site& site) {
      Result<History, run::Finding> history = made_up(scenario.seed, way);
      if (!history) return run::RunRecord{.findings = {history.error()}};
      if (keeps_files) std::ofstream(site.folder / "history.jsonl") << "a history";
      return run::record_of(std::move(history).value());
    });
  };
  return compare_subjects(first_seed, seeds, subject_of, std::move(rows));
}

Unexpected<run::Finding> no_run(std::string why, std::string code = "") {
  return Unexpected(run::Finding{.grade = run::Grade::not_run, .code = std::move(code), .what = std::move(why)});
}

TEST(ComparedSystems, CountAndNameTheRunsThatFailed) {
  constexpr std::uint64_t kFirstSeed = 900'001;  // the kept recordings of a user's runs have other names
  const auto record = [](std::uint64_t seed, const SystemWay& run) -> Result<History, run::Finding> {
    const bool first_row = std::string_view(run.system) == "redis" && std::string_view(run.reads) == "primary";
    if (first_row && seed == kFirstSeed + 1) return no_run("no server came up: port in use");
    HistoryBuilder builder;
    const Status status = first_row && seed == kFirstSeed + 2 ? Status::unknown : Status::ok;
    builder.add({.kind = Kind::write, .status = status, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(1)});
    return std::move(builder).build().value();
  };
  const Table table = compare_made_up(kFirstSeed, 3, record, {1, 2});
  EXPECT_EQ(table.at(0, "runs").text(), "1");
  EXPECT_EQ(table.at(0, "failed").text(), "2");
  EXPECT_EQ(table.at(1, "failed").text(), "0");
  EXPECT_EQ(
      table.settings.back(),
      "warning: redis with --reads primary was not checked in 2 runs (seed 900002, 900003); in the first run: no server came up: port "
      "in use");
}

TEST(ComparedSystems, StateTheStalenessBoundThatHoldsInAllRuns) {
  constexpr std::uint64_t kFirstSeed = 900'011;
  const auto record = [](std::uint64_t seed, const SystemWay& run) -> Result<History, run::Finding> {
    const auto number = static_cast<Time>(seed - kFirstSeed);
    Header header;
    header.time_unit.exponent = -6;
    HistoryBuilder builder(header);
    builder.set_timed(true);
    const ProcessId process = builder.process(0);
    const KeyId key = builder.key("x");
    builder.add({.kind = Kind::write, .process = process, .key = key, .value = builder.value(1), .call = 0, .response = 10});
    const ValueId found = std::string_view(run.reads) != "any"                    ? builder.value(1)
                          : std::string_view(run.system) == "etcd" && number == 1 ? builder.value(7)
                                                                                  : kNull;
    const Time call = 10 + 12'345 * (number + 1);
    builder.add(
        {.kind = Kind::read, .process = process, .key = key, .value = found, .call = call, .response = call + 1, .final = number == 0});
    return std::move(builder).build().value();
  };
  const Table table = compare_made_up(kFirstSeed, 3, record);
  EXPECT_EQ(table.at(0, "staleness").text(), "0");
  EXPECT_EQ(table.at(2, "staleness").text(), "37.1ms");
  EXPECT_EQ(table.at(8, "staleness").text(), "no bound") << "one run read a value that nobody wrote";
}

constexpr std::size_t kRowOfRedis = 1, kRowOfPostgresApply = 7, kRowOfEtcdQuorum = 8, kRowOfEtcdAny = 9, kRowOfZookeeperSticky = 11;

/// Process 0 writes 1 and then 2. After that process 1 reads twice.
struct TwoReads {
  int first, last;
  bool recovered = true;  ///< the last read is final
};

History run_with(const TwoReads& reads) {
  HistoryBuilder builder;
  builder.set_timed(true);
  Time now = 0;
  const auto add = [&](Kind kind, int value, bool final) {
    now += 10;
    builder.add({.kind = kind,
                 .process = builder.process(kind == Kind::read ? 1 : 0),
                 .key = builder.key("x"),
                 .value = builder.value(value),
                 .call = now,
                 .response = now + 1,
                 .final = final});
  };
  add(Kind::write, 1, false);
  add(Kind::write, 2, false);
  add(Kind::read, reads.first, false);
  add(Kind::read, reads.last, reads.recovered);
  return std::move(builder).build().value();
}

/// One row over these runs, which leave no recording.
Table row_over(std::size_t row, const std::vector<TwoReads>& runs) {
  constexpr std::uint64_t kFirstSeed = 900'021;
  const auto record = [&](std::uint64_t seed, const SystemWay&) -> Result<History, run::Finding> {
    return run_with(runs[seed - kFirstSeed]);
  };
  return compare_made_up(kFirstSeed, runs.size(), record, {row});
}

std::string held_violated_unknown(const Table& table) {
  return table.at(0, "held").text() + " " + table.at(0, "violated").text() + " " + table.at(0, "unknown").text();
}

TEST(ComparedSystems, BlameAStaleReadOnlyWhereFreshOnesArePromised) {
  const std::vector<TwoReads> stale{{1, 2}};
  EXPECT_EQ(held_violated_unknown(row_over(kRowOfEtcdQuorum, stale)), "0 1 0");
  EXPECT_EQ(held_violated_unknown(row_over(kRowOfPostgresApply, stale)), "0 1 0");
  EXPECT_EQ(held_violated_unknown(row_over(kRowOfEtcdAny, stale)), "1 0 0");
  const Table sticky = row_over(kRowOfZookeeperSticky, stale);
  EXPECT_EQ(sticky.at(0, "promise").text(), "sequential, durable");
  EXPECT_EQ(held_violated_unknown(sticky), "1 0 0");
  EXPECT_EQ(sticky.at(0, "promise_violation").kind(), Cell::Kind::nothing);
  EXPECT_EQ(sticky.at(0, "violation").text(), "linearizable: stale-read, seed 900021");
}

TEST(ComparedSystems, BlameALostWriteOnlyWhereDurabilityIsPromised) {
  const std::vector<TwoReads> lost{{1, 1}};  // sequential and eventual allow it
  EXPECT_EQ(held_violated_unknown(row_over(kRowOfZookeeperSticky, lost)), "0 1 0");
  EXPECT_TRUE(row_over(kRowOfEtcdAny, lost).at(0, "promise_violation").text().starts_with("durable: "));
  const Table redis = row_over(kRowOfRedis, lost);
  EXPECT_EQ(redis.at(0, "promise").text(), "nothing");
  EXPECT_EQ(held_violated_unknown(redis), "- - -");
}

TEST(ComparedSystems, CountUnknownNeitherAsHeldNorAsViolated) {
  const Table table = row_over(kRowOfZookeeperSticky, {{1, 2, false}, {1, 2}});
  EXPECT_EQ(held_violated_unknown(table), "1 0 1");
  EXPECT_EQ(table.at(0, "holds").text(), "sequential");
  EXPECT_EQ(table.at(0, "undecided").text(), "eventual");
  EXPECT_EQ(table.settings.back(),
            "unknown: the guarantee of zookeeper with --reads sticky could not be decided in 1 run (seed 900021); in the first run: "
            "durable: a key "
            "that was "
            "written has no final read");
  const Table unrecovered = row_over(kRowOfZookeeperSticky, {{2, 1, false}});
  EXPECT_EQ(held_violated_unknown(unrecovered), "0 1 0") << "a violation needs no final reads";
}

TEST(ComparedSystems, KeepTheFirstViolationOfThePromiseBehindAnAllowedAnomaly) {
  // The recordings are named after their seeds, so two checkouts need different ones.
  const std::uint64_t first_seed = 1'000'000 + 3 * static_cast<std::uint64_t>(getpid());
  std::vector<std::string> recordings;
  for (std::uint64_t seed = first_seed; seed < first_seed + 3; ++seed)
    recordings.push_back(std::filesystem::temp_directory_path() / ("clio-zookeeper-sticky-" + std::to_string(seed) + ".rec"));
  const auto record = [&](std::uint64_t seed, const SystemWay&) -> Result<History, run::Finding> {
    return seed == first_seed ? run_with({1, 2}) : run_with({2, 1});
  };
  const Table table = compare_made_up(first_seed, 3, record, {kRowOfZookeeperSticky}, true);
  EXPECT_EQ(held_violated_unknown(table), "1 2 0");
  const std::string first = table.at(0, "promise_violation").text();
  EXPECT_TRUE(first.starts_with("sequential: ") && first.ends_with(", seed " + std::to_string(first_seed + 1))) << first;
  EXPECT_EQ(table.at(0, "recording").text(), recordings[1]);
  EXPECT_TRUE(std::filesystem::remove(recordings[0])) << "the first anomaly";
  EXPECT_TRUE(std::filesystem::remove(recordings[1]));
  EXPECT_FALSE(std::filesystem::remove(recordings[2]));
}

TEST(ComparedSystems, RepeatARunOnlyIfItRecordedNothing) {
  for (const bool began : {false, true}) {
    int attempts = 0;
    const auto record = [&](std::uint64_t, const SystemWay&) -> Result<History, run::Finding> {
      if (++attempts > 1) return run_with({2, 2});
      return no_run("too slow", began ? "" : run::kNotBegun);
    };
    const Table table = compare_made_up(900'051, 1, record, {kRowOfRedis});
    EXPECT_EQ(table.at(0, "failed").text(), began ? "1" : "0");
    EXPECT_EQ(table.settings.back(), std::string(began ? "warning: redis with --reads primary was not checked"
                                                       : "note: redis with --reads primary failed to start and was retried") +
                                         " in 1 run (seed 900051); in the first run: too slow");
  }
}

TEST(ComparedSystems, FitATerminalAndAPage) {
  const auto record = [](std::uint64_t, const SystemWay&) -> Result<History, run::Finding> { return run_with({1, 2}); };
  const Table table = compare_made_up(900'041, 1, record);
  std::istringstream text(text_of(table));
  for (std::string line; std::getline(text, line);) EXPECT_LE(line.size(), 120u) << line;
  EXPECT_NE(markdown_of(table).find("| row | system | reads | promise | runs | held | violated | unknown | failed |\n"
                                    "| --- | --- | --- | --- | --- | --- | --- | --- | --- |\n"
                                    "| 1 | redis | primary | nothing | 1 | - | - | - | 0 |\n"),
            std::string::npos)
      << markdown_of(table);
}

}  // namespace
}  // namespace clio
