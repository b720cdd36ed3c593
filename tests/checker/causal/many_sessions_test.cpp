// Session by session, or all at once: the answer is the same.
#include "checker/engines/causal/many_sessions.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "checker/check.hpp"
#include "checker/engines/causal/seen.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "tests/checker/causal/agreement.hpp"
#include "tests/checker/causal/laid_out.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

using causal::Ruling;
using causal::Seen;
using causal::Wanted;

TEST(SessionBySession, AgreesWithAllAtOnce) {
  oracle::Dice dice(5);
  std::size_t violated = 0, satisfied = 0;
  for (int i = 0; i < 3000; ++i) {
    CausalMixture mixture{.steps_min = 3, .steps_max = 9, .processes = 2 + dice.below(5), .keys = 1 + static_cast<int>(dice.below(2))};
    mixture.cas = i % 3 == 0 ? 25 : 0;
    mixture.unknown = i % 4 == 0 ? 30 : 0;
    const oracle::Plan plan = random_causal_plan(dice, mixture);
    for (const Model* model : causal_family()) {
      const LaidOut laid(oracle::history_of(plan), *model);
      Budget budget(Limits{});
      const bool expected = causal::judge(laid.events, *model, budget, Wanted::first).conflicts.empty();
      if (laid.certain.without_source != kNoOp || laid.certain.open != 0 || oracle::Reference(laid.history).satisfies(*model) != expected)
        continue;  // an unknown cas that nothing leads up to is no theory's matter
      for (const Wanted wanted : {Wanted::first, Wanted::several}) {
        const std::optional<Ruling> ruling = causal::judge_session_by_session(laid.events, *model, budget, wanted);
        if (!ruling) continue;
        ++(expected ? satisfied : violated);
        ASSERT_EQ(ruling->conflicts.empty(), expected) << model->id << "\n" << oracle::show(plan);
        if (expected && model->agreed_by == Agreement::everyone) {
          ASSERT_TRUE(oracle::Reference(laid.history).proves(*model, ruling->order)) << oracle::show(plan);
        }
        for (const std::vector<OpId>& conflict : ruling->conflicts) {
          const History alone = sub_history(laid.history, causal::closed_under_candidates(laid.candidates, conflict)).history;
          ASSERT_FALSE(oracle::Reference(alone).satisfies(*model)) << model->id << "\n" << oracle::show(plan);
        }
      }
    }
  }
  EXPECT_GT(violated, 1000u);
  EXPECT_GT(satisfied, 1000u);
}

struct ShortSessions {
  std::size_t operations, keys, session_length;
  std::size_t stale_one_in;  ///< how rarely a read misses the last writes of its key
  unsigned cas_percent = 0, unknown_percent = 0;
};

/// Four clients that often continue as a new process. The file lists some operations a little too early.
History history_of_short_sessions(oracle::Dice& dice, const ShortSessions& shape) {
  constexpr int kClients = 4;
  std::vector<int> processes{0, 1, 2, 3};
  std::vector<std::vector<int>> values(shape.keys, {0});
  std::vector<oracle::Step> steps;
  for (std::size_t i = 0; i < shape.operations; ++i) {
    int& process = processes[dice.below(kClients)];
    const std::size_t key = dice.below(1 + dice.below(shape.keys));
    const std::size_t missed = dice.below(shape.stale_one_in) == 0 ? std::min(1 + dice.below(3), values[key].size() - 1) : 0;
    oracle::Step step{.process = process, .key = static_cast<int>(key), .value = values[key][values[key].size() - 1 - missed]};
    if (dice.chance(50)) {
      step.kind = dice.chance(shape.cas_percent) ? Kind::cas : Kind::write;
      step.expected = step.kind == Kind::cas ? step.value : 0;
      step.value = values[key].emplace_back(static_cast<int>(i) + 1);
      if (dice.chance(shape.unknown_percent)) step.status = Status::unknown;
    }
    const bool early = !steps.empty() && steps.back().process != process && dice.chance(30);
    steps.insert(steps.end() - (early ? 1 : 0), step);
    if (dice.below(shape.session_length) == 0) process += kClients;
  }
  return history_of_steps(steps);
}

Ruling all_at_once(const causal::Events& events, const Model& model) {
  Budget budget(Limits{});
  if (model.sees == Visibility::causal) return causal::judge_causal_past(events, model, budget, Wanted::several);
  if (model.sees == Visibility::arbitrated_before) return causal::judge_process_orders(events, model, budget, Wanted::several);
  return causal::judge_session_guarantee(events, model, budget, Wanted::several);
}

/// A theory's conflict assumes that its unknown writes took effect. judge_sources() adds the reads that show this.
std::vector<OpId> with_readers_of_unknown_writes(const LaidOut& laid, std::vector<OpId> conflict) {
  for (std::size_t i = 0; i < conflict.size(); ++i) {
    if (!laid.relations.optional(conflict[i])) continue;
    for (std::size_t reader = 0; reader < laid.history.size(); ++reader) {
      if (laid.certain.of[reader] == conflict[i]) conflict.push_back(op(reader));
    }
  }
  sort_and_unique(conflict);
  return conflict;
}

TEST(SessionBySession, AgreesWithAllAtOnceWhereWindowsAreSmall) {
  for (const Model* model : causal_family()) {
    std::size_t violated = 0, satisfied = 0;
    for (std::uint64_t seed = 0; seed < 600; ++seed) {
      oracle::Dice dice(seed);
      const ShortSessions shape{.operations = 20 + dice.below(200),
                                .keys = 1 + dice.below(12),
                                .session_length = 2 + dice.below(15),
                                .stale_one_in = 2 + dice.below(30),
                                .cas_percent = seed % 3 == 0 ? 20U : 0U,
                                .unknown_percent = seed % 2 == 0 ? 15U : 0U};
      const LaidOut laid(history_of_short_sessions(dice, shape), *model);
      const Ruling expected = all_at_once(laid.events, *model);
      Budget budget(Limits{});
      const std::optional<Ruling> ruling = causal::judge_session_by_session(laid.events, *model, budget, Wanted::several);
      if (!ruling) continue;
      ++(expected.conflicts.empty() ? satisfied : violated);
      ASSERT_EQ(ruling->conflicts.empty(), expected.conflicts.empty()) << model->id << ", seed " << seed;
      if (model->agreed_by == Agreement::each_process) {
        ASSERT_EQ(ruling->conflicts.size(), expected.conflicts.size()) << model->id << ", seed " << seed;
      }
      for (const std::vector<OpId>& conflict : ruling->conflicts) {
        const causal::Events alone(laid.relations, laid.certain.of, with_readers_of_unknown_writes(laid, conflict));
        ASSERT_FALSE(all_at_once(alone, *model).conflicts.empty()) << model->id << ", seed " << seed;
      }
    }
    EXPECT_GT(violated, 50U) << model->id;
    EXPECT_GT(satisfied, 50U) << model->id;
  }
}

TEST(SessionBySession, GivesEvidenceThatTheValidatorAccepts) {
  std::size_t violated = 0, satisfied = 0;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    oracle::Dice dice(seed);
    const History history = history_of_short_sessions(
        dice, {.operations = 800, .keys = 10, .session_length = 4, .stale_one_in = 100, .cas_percent = 10, .unknown_percent = 5});
    ASSERT_GE(history.process_count(), causal::kManySessions);
    const Verdict verdict = check(history, kCausalConvergent);
    ASSERT_NE(verdict.answer, Answer::unknown) << "seed " << seed;
    ++(verdict.answer == Answer::satisfied ? satisfied : violated);
    EXPECT_TRUE(verdict.answer == Answer::satisfied ? verdict.unchecked.empty() : verdict.counterexample->validated) << "seed " << seed;
  }
  EXPECT_GT(violated, 5U);
  EXPECT_GT(satisfied, 5U);
}

TEST(SessionBySession, NeedsNeitherAClockEntryNorAPassForEachSession) {
  constexpr ShortSessions kShape{.operations = 50'000, .keys = 50, .session_length = 5, .stale_one_in = 1 << 30};
  for (const Model* model : causal_family()) {
    oracle::Dice dice(1);
    const LaidOut laid(history_of_short_sessions(dice, kShape), *model);
    Budget whole(Limits{.memory_bytes = 8U << 20});
    Budget turn(whole, 20 * kShape.operations);
    const Ruling ruling = causal::judge(laid.events, *model, turn, Wanted::first);
    EXPECT_FALSE(ruling.spent) << model->id;
    EXPECT_TRUE(ruling.conflicts.empty()) << model->id;
  }
}

struct Windows {
  explicit Windows(std::string_view text) : laid(history_of(text)), order(laid.events), seen(order) { EXPECT_TRUE(order.sort()); }
  causal::Events of(std::uint32_t session, std::uint32_t depth, causal::Position floor) { return seen.window(session, depth, floor); }

  LaidOut laid;
  causal::EventOrder<causal::Events> order;
  Seen seen;
};

constexpr std::string_view kFourProcesses = "P1: W(x)1 W(x)2\nP2: W(z)4 R(x)1 W(y)3 W(u)6\nP3: W(v)5 R(y)3\nP4: W(w)7";

TEST(Seen, HoldsWhatIsAFewReadsAway) {
  Windows windows(kFourProcesses);
  EXPECT_EQ(windows.of(2, 0, 0).size(), 2U);
  EXPECT_EQ(windows.of(2, 1, 0).size(), 5U) << "and P2 up to W(y)3";
  EXPECT_EQ(windows.of(2, 2, 0).size(), 6U) << "and W(x)1";
  EXPECT_EQ(windows.of(2, Seen::kWhole, 0).size(), 6U);
}

TEST(Seen, IsNumberedAnew) {
  Windows windows(kFourProcesses);
  const causal::Events part = windows.of(2, Seen::kWhole, 0);
  EXPECT_EQ(part.session_count(), 3U);
  EXPECT_EQ(part.key_count(), 4U) << "x, z, y and v";
  EXPECT_EQ(part.source(part.end(2) - 1), part.end(1) - 1);
  EXPECT_EQ(part.op(part.source(part.begin(1) + 1)), id_at<OpId>(0));
}

TEST(Seen, TreatsASourceBelowTheFloorAsTheInitialValue) {
  Windows windows(kFourProcesses);
  const causal::Events part = windows.of(2, Seen::kWhole, windows.order.position(windows.laid.event(3)));
  ASSERT_EQ(part.session_count(), 2U);
  EXPECT_EQ(part.op(0), id_at<OpId>(3));
  EXPECT_EQ(part.source(0), causal::kFromInitial);
}

TEST(Seen, HoldsTheSessionOfAnUnknownWriteThatNothingPrecedes) {
  Windows windows("P1: R(x)1\nP2: W(x)1? W(z)2");
  const causal::Events part = windows.of(0, Seen::kWhole, 0);
  ASSERT_TRUE(part.is_side(part.source(0)));
  EXPECT_EQ(part.session_of(part.source(0)), 1U);
  EXPECT_EQ(part.session_count(), 2U);
}

}  // namespace
}  // namespace clio::test
