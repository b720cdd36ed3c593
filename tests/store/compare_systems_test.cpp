// The comparison of real stores, with runs that are made up.

#include <gtest/gtest.h>

#include "src/compare/systems.hpp"

namespace clio {
namespace {

TEST(ComparedSystems, CountAndNameTheRunsThatFailed) {
  constexpr std::uint64_t kFirstSeed = 900'001;  // the kept recordings of a user's runs have other names
  const auto record = [](const store::RunConfig& config, const SystemRun& run, const std::string&) -> Result<RecordedRun, std::string> {
    const bool first_row = run.system == "redis" && run.reads == "primary";
    if (first_row && config.seed == kFirstSeed + 1) return Unexpected<std::string>("no server came up: port in use");
    HistoryBuilder builder;
    const Status status = first_row && config.seed == kFirstSeed + 2 ? Status::unknown : Status::ok;
    builder.add({.kind = Kind::write, .status = status, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(1)});
    return RecordedRun{.result = {}, .history = std::move(builder).build().value()};
  };
  const Table table = compare_recorded_systems(kFirstSeed, 3, record);
  EXPECT_EQ(table.at(0, "runs").text(), "1");
  EXPECT_EQ(table.at(0, "failed").text(), "2");
  EXPECT_EQ(table.at(1, "failed").text(), "0");
  EXPECT_EQ(table.settings.back(),
            "warning: redis with reads primary was not judged in 2 runs (seed 900002, 900003); the first: no server came up: port in use");
}

TEST(ComparedSystems, StateTheStalenessBoundThatHoldsInAllRuns) {
  constexpr std::uint64_t kFirstSeed = 900'011;
  const auto record = [](const store::RunConfig& config, const SystemRun& run, const std::string&) -> Result<RecordedRun, std::string> {
    const auto number = static_cast<Time>(config.seed - kFirstSeed);
    Header header;
    header.time_unit.exponent = -6;
    HistoryBuilder builder(header);
    builder.set_timed(true);
    const ProcessId process = builder.process(0);
    const KeyId key = builder.key("x");
    builder.add({.kind = Kind::write, .process = process, .key = key, .value = builder.value(1), .call = 0, .response = 10});
    const ValueId found = run.reads != "any" ? builder.value(1) : run.system == "etcd" && number == 1 ? builder.value(7) : kNull;
    const Time call = 10 + 12'345 * (number + 1);
    builder.add(
        {.kind = Kind::read, .process = process, .key = key, .value = found, .call = call, .response = call + 1, .final = number == 0});
    return RecordedRun{.result = {}, .history = std::move(builder).build().value()};
  };
  const Table table = compare_recorded_systems(kFirstSeed, 3, record);
  EXPECT_EQ(table.at(0, "staleness").text(), "0");
  EXPECT_EQ(table.at(2, "staleness").text(), "37.1ms");
  EXPECT_EQ(table.at(8, "staleness").text(), "no bound") << "one run read a value that nobody wrote";
}

}  // namespace
}  // namespace clio
