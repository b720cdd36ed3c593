// Session by session, or all at once: the answer is the same.
#include "checker/engines/causal/many_sessions.hpp"

#include <gtest/gtest.h>

#include "checker/engines/causal/seen.hpp"
#include "tests/checker/causal/agreement.hpp"
#include "tests/checker/causal/laid_out.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

using causal::Event;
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

TEST(Seen, HoldsWhatIsAFewReadsAway) {
  const LaidOut laid(history_of("P1: W(x)1 W(x)2\nP2: W(z)4 R(x)1 W(y)3 W(u)6\nP3: W(v)5 R(y)3\nP4: W(w)7"));
  const auto seen_at = [&](std::uint32_t depth) {
    Seen seen(laid.events);
    EXPECT_TRUE(seen.add(laid.event(7), depth, 100));
    return seen.size();
  };
  EXPECT_EQ(seen_at(0), 2u);
  EXPECT_EQ(seen_at(1), 5u) << "and P2 up to W(y)3";
  EXPECT_EQ(seen_at(2), 6u) << "and W(x)1";
  EXPECT_EQ(seen_at(Seen::kWhole), 6u);
  Seen seen(laid.events);
  EXPECT_FALSE(seen.add(laid.event(7), Seen::kWhole, 3));
}

TEST(Seen, IsNumberedAnew) {
  const LaidOut laid(history_of("P1: W(x)1 W(x)2\nP2: W(z)4 R(x)1 W(y)3 W(u)6\nP3: W(v)5 R(y)3\nP4: W(w)7"));
  Seen seen(laid.events);
  ASSERT_TRUE(seen.add(laid.event(7), Seen::kWhole, 100));
  std::uint32_t session = 2;
  const causal::Events part = seen.events(session);
  EXPECT_EQ(session, 2u);
  EXPECT_EQ(part.size(), 6u);
  EXPECT_EQ(part.session_count(), 3u);
  EXPECT_EQ(part.key_count(), 4u) << "x, z, y and v";
  EXPECT_EQ(part.source(part.end(2) - 1), part.end(1) - 1);
  EXPECT_EQ(part.op(part.source(part.begin(1) + 1)), id_at<OpId>(0));
}

TEST(Seen, HoldsTheSessionOfAnUnknownWriteThatNothingPrecedes) {
  const LaidOut laid(history_of("P1: R(x)1\nP2: W(x)1? W(z)2"));
  Seen seen(laid.events);
  ASSERT_TRUE(seen.add(laid.event(0), Seen::kWhole, 100));
  std::uint32_t session = 0;
  const causal::Events part = seen.events(session);
  ASSERT_TRUE(part.is_side(part.source(0)));
  EXPECT_EQ(part.session_of(part.source(0)), 1u);
  EXPECT_EQ(part.session_count(), 2u);
}

}  // namespace
}  // namespace clio::test
