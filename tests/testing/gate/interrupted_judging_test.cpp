// A signal ends the judging of a run, and the run does not pass.
#include <gtest/gtest.h>

#include <atomic>

#include "src/testing/gate/run.hpp"

namespace clio::gate {
namespace {

TEST(InterruptedJudging, LeavesTheRunUndecided) {
  HistoryBuilder builder;
  builder.header().object = Object::counter;
  for (int p = 0; p < 8; ++p)
    builder.add({.kind = Kind::add, .process = builder.process(p), .key = builder.key("c"), .value = builder.value(1 << p)});
  builder.add({.kind = Kind::read, .process = builder.process(99), .key = builder.key("c"), .value = builder.value(85)});
  const run::RunRecord record = run::record_of(std::move(builder).build().value());
  Case one = self_test(1).cases[0];
  one.expect = {.keeps = {&kSequential}};
  for (const bool signalled : {false, true}) {
    const std::atomic<bool> interrupted{signalled};
    Config config;
    config.interrupted = &interrupted;
    const gate::Run run = judge_run(record, 1, one, config);
    EXPECT_EQ(run.grade == Grade::passed, !signalled);
    EXPECT_EQ(run.undecided.empty(), !signalled);
  }
}

}  // namespace
}  // namespace clio::gate
