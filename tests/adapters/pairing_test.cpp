// The rules by which all formats pair invocations and completions.
#include "adapters/events/pairing.hpp"

#include <gtest/gtest.h>

namespace clio::events {
namespace {

TEST(EventPairing, ACompletionBelongsToWhatItsProcessRuns) {
  ByProcess pairing;
  const std::int64_t processes[] = {0, 7, -1, std::int64_t{1} << 40};
  std::uint32_t operation = 0;
  for (const std::int64_t process : processes) EXPECT_EQ(pairing.invoke(process, operation++).fault, Fault::none);
  operation = 0;
  for (const std::int64_t process : processes) {
    EXPECT_EQ(pairing.complete(process).operation, operation++);
    EXPECT_EQ(pairing.complete(process).fault, Fault::orphan);
  }
}

TEST(EventPairing, ABusyProcessIsRefusedOrAbandonsItsOperation) {
  for (const Rules::Busy busy : {Rules::Busy::refused, Rules::Busy::abandons}) {
    ByProcess pairing({.busy = busy});
    pairing.invoke(1, 0);
    EXPECT_EQ(pairing.invoke(1, 1).fault, busy == Rules::Busy::refused ? Fault::busy : Fault::none);
    EXPECT_EQ(pairing.complete(1).operation, 1u);
  }
}

TEST(EventPairing, OrphansMayComeOnlyBeforeTheFirstInvocation) {
  ByProcess pairing({.orphan = Rules::Orphan::allowed_at_first});
  const Match orphan = pairing.complete(1);
  EXPECT_EQ(orphan.fault, Fault::none);
  EXPECT_EQ(orphan.operation, kNoOperation);
  pairing.invoke(1, 0);
  pairing.complete(1);
  EXPECT_EQ(pairing.complete(1).fault, Fault::orphan);
}

TEST(EventPairing, ACrashAbandonsWhatRuns) {
  ByProcess pairing;
  pairing.invoke(-3, 0);
  EXPECT_TRUE(pairing.abandon_all());
  EXPECT_FALSE(pairing.abandon_all());
  EXPECT_EQ(pairing.complete(-3).fault, Fault::orphan);
}

TEST(EventPairing, AnIdIsUsedOnceInWhateverOrder) {
  ById pairing;
  const Value ids[] = {5, 2, "5", 9};
  std::uint32_t operation = 0;
  for (const Value& id : ids) EXPECT_EQ(pairing.invoke(id, operation++).fault, Fault::none);
  EXPECT_EQ(pairing.invoke(std::int64_t{2}, 4).fault, Fault::repeated);
  EXPECT_EQ(pairing.running(std::int64_t{2}).operation, 1u);
  operation = 0;
  for (const Value& id : ids) {
    EXPECT_EQ(pairing.complete(id, 10).operation, operation++);
    EXPECT_EQ(pairing.complete(id, 11).fault, Fault::repeated);
    EXPECT_EQ(pairing.find(id)->completed_in, 10u);
  }
  EXPECT_EQ(pairing.complete(std::int64_t{3}, 12).fault, Fault::orphan);
}

TEST(EventPairing, WithoutNamesExactlyOneOperationHasToFit) {
  ByContent pairing;
  pairing.invoke(0);
  pairing.invoke(1);
  EXPECT_EQ(pairing.complete([](std::uint32_t) { return true; }).fault, Fault::ambiguous);
  EXPECT_EQ(pairing.complete([](std::uint32_t) { return false; }).fault, Fault::orphan);
  EXPECT_EQ(pairing.complete([](std::uint32_t operation) { return operation == 1; }).operation, 1u);
  EXPECT_EQ(pairing.running(), 1u);
}

TEST(EventPairing, ACallMovesBehindAnAnswerAtItsTime) {
  OrderedTimes times;
  EXPECT_EQ(times.next(5, false), 5);
  EXPECT_EQ(times.next(5, true), 5);
  EXPECT_EQ(times.next(5, false), 6);
  EXPECT_EQ(times.next(5, true), 6);
  EXPECT_EQ(times.next(9, false), 9);
  EXPECT_FALSE(times.exhausted());
}

}  // namespace
}  // namespace clio::events
