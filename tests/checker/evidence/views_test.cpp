// The orders of processes: there are some wherever the reference says that a model holds, and the validator accepts no wrong ones.

#include "checker/validate/views.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <initializer_list>

#include "checker/budget/limit_reached.hpp"
#include "checker/check.hpp"
#include "checker/dispatch/decide_models.hpp"
#include "checker/validate/validate.hpp"
#include "checker/views/process_views.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

std::vector<OpId> view_ids(std::initializer_list<int> numbers) {
  std::vector<OpId> ids;
  for (const int number : numbers) ids.push_back(number < 0 ? kNoOp : test::op(static_cast<std::size_t>(number)));
  return ids;
}

ProcessViews views_in(const History& history, const Model& model) { return process_views(BaseRelations(history), check(history, model)); }

bool views_are_accepted(const History& history, const Model& model, const ViewWitness& witness) {
  if (!validate::wrong_views(history, model, witness).empty()) return false;
  return witness.agreed.empty() || check_witness(history, model, witness.agreed, witness.sources).wrong.empty();
}

bool all_views_are_serial(const ProcessViews& views) {
  return std::ranges::all_of(views.witness.views, [](const ProcessView& view) { return view.serial; });
}

TEST(Views, ExistWhereverTheReferenceSaysThatAModelHolds) {
  oracle::Dice dice(40);
  std::size_t serial = 0, of_writes = 0;
  for (int round = 0; round < 3'000; ++round) {
    const oracle::Plan plan = oracle::random_plan(dice, {});
    const History history = oracle::history_of(plan);
    const BaseRelations relations(history);
    const oracle::Reference reference(history);
    // With and without stages, and with and without the witnesses of stronger models.
    const std::vector<Verdict> together =
        decide_models(relations, operation_models(), {.explain = false, .witness = true}, round % 2 == 0 ? 0 : 100);
    for (const Verdict& inferred : together) {
      const Model& model = *inferred.model;
      if (!has_views(model) || !reference.satisfies(model)) continue;
      const Verdict alone = check(history, model);
      for (const ProcessViews& views :
           {process_views(relations, inferred, together), process_views(relations, inferred), process_views(relations, alone)}) {
        if (views.missing == "no operation is known to have taken effect") continue;
        ASSERT_EQ(views.missing + views.unchecked, "") << model.id << "\n" << oracle::show(plan);
        ASSERT_TRUE(views_are_accepted(history, model, views.witness)) << model.id << "\n" << oracle::show(plan);
        ++(all_views_are_serial(views) ? serial : of_writes);
        if (model != kCausalConvergent && reference.satisfies(kCausal)) {
          EXPECT_TRUE(all_views_are_serial(views)) << model.id << "\n" << oracle::show(plan);
        }
      }
    }
  }
  EXPECT_GT(serial, 1'000U);
  EXPECT_GT(of_writes, 100U);
}

void corrupt_views(oracle::Dice& dice, const History& history, ViewWitness& witness) {
  const auto any = [&](std::size_t count) { return dice.below(count); };
  ProcessView& view = witness.views[any(witness.views.size())];
  const auto place = [&] { return view.order.begin() + static_cast<std::ptrdiff_t>(any(view.order.size())); };
  const std::size_t how = any(4);
  if (how == 0 || view.order.empty()) {
    view.order.push_back(test::op(any(history.size())));
  } else if (how == 1) {
    view.order.erase(place());
  } else if (how == 2) {
    const auto first = place();
    std::iter_swap(first, place());
  } else {
    const OpId source = dice.chance(20) ? kNoOp : test::op(any(history.size()));
    witness.sources[any(history.size())] = source;
  }
}

/// The views of the models that hold, changed or not, are offered as proofs of those that do not.
TEST(Views, NeverProveAViolatedModel) {
  oracle::Dice dice(41);
  std::size_t offered = 0;
  for (int round = 0; round < 3'000; ++round) {
    const oracle::Plan plan = oracle::random_plan(dice, {});
    const History history = oracle::history_of(plan);
    const oracle::Reference reference(history);
    std::vector<const Model*> held, violated;
    for (const Model* model : operation_models()) {
      if (has_views(*model)) (reference.satisfies(*model) ? held : violated).push_back(model);
    }
    for (const Model* model : violated.empty() ? violated : held) {
      const ViewWitness right = views_in(history, *model).witness;
      for (int attempt = 0; attempt < 20; ++attempt) {
        ViewWitness witness = right;
        for (int change = 0; change < attempt % 4; ++change) corrupt_views(dice, history, witness);
        for (const Model* other : violated)
          ASSERT_FALSE(views_are_accepted(history, *other, witness)) << other->id << "\n" << oracle::show(plan);
        offered += violated.size();
      }
    }
  }
  EXPECT_GT(offered, 10'000U);
}

TEST(Views, AreRejectedForEachKindOfFault) {
  const History history = test::history_of("P1: W(x)1 W(x)2\nP2:  R(x)2 W(y)1\nP3:   R(y)1 R(x)2\n");
  const ViewWitness right = views_in(history, kCausal).witness;
  ASSERT_EQ(right.views.size(), 3U);
  const auto wrong = [&](const Model& model, const auto& change) {
    ViewWitness witness = right;
    change(witness);
    return validate::wrong_views(history, model, witness);
  };
  const auto with_order = [&](const Model& model, std::initializer_list<int> order) {
    return wrong(model, [&](ViewWitness& witness) { witness.views[2].order = view_ids(order); });
  };
  EXPECT_EQ(with_order(kCausal, {0, 1, 3, 4, 5}), "");
  EXPECT_EQ(with_order(kPram, {3, 4, 0, 1, 5}), "");
  EXPECT_EQ(with_order(kCausal, {3, 4, 0, 1, 5}), "operation 3 comes before a write that its process had read");
  EXPECT_EQ(with_order(kPram, {1, 3, 4, 5}), "operation 1 comes before an earlier operation of its process");
  EXPECT_EQ(with_order(kPram, {3, 4, 0, 5, 1}), "operation 5 does not return the last write that precedes it in the order of its process");
  EXPECT_EQ(with_order(kCausal, {0, 1, 4, 3, 5}), "operation 4 is ordered before the write that it read from");
  EXPECT_EQ(with_order(kCausal, {0, 1, 3, 4}), "operation 5 is missing from the order of its own process");
  EXPECT_EQ(with_order(kCausal, {0, 1, 2, 3, 4, 5}),
            "operation 2 appears twice in a per-process order, or is neither a write nor one of that process's reads");
  EXPECT_EQ(with_order(kCausal, {0, 1, 1, 3, 4, 5}),
            "operation 1 appears twice in a per-process order, or is neither a write nor one of that process's reads");
  EXPECT_EQ(wrong(kCausal, [](ViewWitness& w) { w.sources[5] = test::op(0); }),
            "operation 5 cannot have read from the source that the witness claims");
  EXPECT_EQ(wrong(kCausal, [](ViewWitness& w) { w.sources[4] = test::op(0); }),
            "operation 4 cannot have read from the source that the witness claims");
  EXPECT_EQ(wrong(kCausal, [](ViewWitness& w) { w.views.pop_back(); }), "no per-process order explains the result of operation 4");
  EXPECT_EQ(wrong(kCausal, [](ViewWitness& w) { w.views[2].serial = false; }), "a per-process order omits that process's reads");
  EXPECT_EQ(wrong(kCausalConvergent, [](ViewWitness& w) { w.agreed = view_ids({3, 0, 1}); }),
            "a per-process order contradicts the write order that all processes must share");
}

TEST(Views, MustShowWhatTheWriterOfASourceHadRead) {
  const History history = test::history_of("P1: W(x)1\nP2:  R(x)1 W(y)1\nP3:   R(y)1 R(x)-\n");
  ViewWitness witness = views_in(history, kPram).witness;
  witness.views[2].serial = false;
  witness.views[2].order = view_ids({0, 2});
  EXPECT_EQ(validate::wrong_views(history, kMonotonicWrites, witness), "");
  EXPECT_EQ(validate::wrong_views(history, kWritesFollowReads, witness), "operation 4 misses a write that it must see");
  EXPECT_EQ(validate::wrong_views(history, kWeakCausal, witness), "operation 4 misses a write that it must see");
}

TEST(Views, OfWeakCausalMayBeSeveralForOneProcess) {
  const History history = test::history_of("P1: W(x)1 R(x)1 R(x)2 R(x)2 R(x)1\nP2: W(x)2\n");
  const ViewWitness witness = views_in(history, kWeakCausal).witness;
  ASSERT_EQ(witness.views.size(), 3U);
  EXPECT_EQ(witness.views[0].reads, view_ids({1, 2, 3}));
  EXPECT_EQ(witness.views[0].order, view_ids({0, 5}));
  EXPECT_EQ(witness.views[1].order, view_ids({5, 0}));
  EXPECT_EQ(validate::wrong_views(history, kMonotonicReads, witness), "the witness has two orders for the same process");
}

TEST(Views, SayWhyTheyAreMissing) {
  const History history = test::history_of("P1: W(x)1\nP2: R(x)1\n");
  const BaseRelations relations(history);
  const Verdict verdict = check(history, kCausal);
  EXPECT_EQ(process_views(relations, verdict, {}, {}, 4).missing, "");
  EXPECT_TRUE(process_views(relations, verdict, {}, {}, 3).missing.starts_with("Clio tries at most 1 order"));
  const std::atomic<bool> interrupted{true};
  EXPECT_EQ(process_views(relations, verdict, {}, {.interrupted = &interrupted}).missing, "interrupted");
  Budget spent(Limits{.interrupted = &interrupted});
  EXPECT_THROW((void)validate::wrong_views(history, kCausal, views_in(history, kCausal).witness, &spent), LimitReached);
  EXPECT_EQ(views_in(test::history_of("P1: [W(x)1 R(x)1]\n"), kReadYourWrites).missing,
            "they are available only for registers without transactions");
}

}  // namespace
}  // namespace clio
