// Each built-in object again as a text: the same verdicts on random histories, with evidence that the validator accepts.
#include <gtest/gtest.h>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "tests/checker/linearizable/random_histories.hpp"

namespace clio {
namespace {

class BuiltInObject : public testing::TestWithParam<Object> {};

TEST_P(BuiltInObject, HasTheSameVerdictsAsItsText) {
  const std::shared_ptr<const UserObject> object = object_named_or_built_in(name_of(GetParam()));
  ASSERT_NE(object, nullptr);
  const Model* const models[] = {&kLinearizable, &kSequential, &kCache};
  int violated = 0, satisfied = 0;
  for (std::uint64_t seed = 0; seed < 600 && !HasFailure(); ++seed) {
    const test::Recipe recipe{.object = GetParam(),
                              .operations_max = 8,
                              .keys = 1 + static_cast<int>(seed % 2),
                              .values = 2,
                              .cas = GetParam() == Object::register_ ? 20 : 0,
                              .failed_cas = 30,
                              .unknown = 15,
                              .failed = 5};
    const History built_in = test::random_history(recipe, seed);
    const HistoryOrErrors own = native::as_calls(built_in, object);
    ASSERT_TRUE(own.has_value()) << own.error().front().message;
    const std::vector<Verdict> expected = check(built_in, models, {.explain = false}), found = check(*own, models);
    for (std::size_t i = 0; i < expected.size(); ++i) {
      EXPECT_EQ(found[i].answer, expected[i].answer) << models[i]->id << ", seed " << seed;
      ++(expected[i].answer == Answer::violated ? violated : satisfied);
      EXPECT_EQ(found[i].unchecked, "");
      EXPECT_TRUE(found[i].answer != Answer::violated || found[i].counterexample->validated)
          << found[i].counterexample->degraded << ", seed " << seed;
    }
  }
  EXPECT_GT(violated, 20);
  EXPECT_GT(satisfied, 20);
}

INSTANTIATE_TEST_SUITE_P(AsText, BuiltInObject,
                         testing::Values(Object::register_, Object::counter, Object::set, Object::queue, Object::stack, Object::list,
                                         Object::mutex, Object::text),
                         [](const auto& of) { return std::string(name_of(of.param)); });

}  // namespace
}  // namespace clio
