// A picture violates every model that is named above it. The reference evaluators judge the pictures.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "adapters/formats/lecture/lecture.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/violations.hpp"
#include "src/support/text/joined.hpp"
#include "tests/checker/evidence/random_evidence.hpp"
#include "tests/oracle/random_transactions.hpp"
#include "tests/oracle/reference_transactions.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

/// What is wrong with the stories of a history, or nothing.
std::string flaws_of_pictures(const History& history, const std::vector<const Model*>& asked = {}) {
  const Judgement judgement = judge("h", history, {.models = asked, .warn = false});
  std::string flaws;
  std::vector<const Model*> pictured;
  for (const TellingViolation& story : telling_violations(judgement)) {
    std::vector<const Model*> named = story.implied;
    named.push_back(story.headline);
    for (const Verdict* verdict : story.verdicts) named.push_back(verdict->model);
    pictured.insert(pictured.end(), named.begin(), named.end());
    const History alone = sub_history(history, story.counterexample->shown).history;
    const auto allows = [&](const Model* model) { return oracle::satisfied_by_definition(alone, *model); };
    if (const auto model = std::ranges::find_if(named, allows); model != named.end())
      flaws += std::string((*model)->id) + " allows this story: " + story.counterexample->explanation + "\n" + draw_lecture(alone);
  }
  for (const Model* model : {&kLinearizable, &kSequential, &kCausal, &kSerializable, &kSnapshotIsolation}) {
    const Verdict* const verdict = verdict_on(judgement, *model);
    if (verdict != nullptr && verdict->answer == Answer::violated && std::count(pictured.begin(), pictured.end(), model) == 0)
      flaws += std::string(model->id) + " has no picture\n";
  }
  return flaws;
}

/// Counts the histories with flaws, and shows the first few.
void expect_true_pictures(std::size_t count, const auto& next_plan) {
  std::size_t flawed = 0;
  for (std::size_t i = 0; i < random_count(count); ++i) {
    const History history = oracle::history_of(next_plan());
    const std::vector<const Model*> asked =
        i % 4 == 0 && !history.transactional() ? std::vector{&kLinearizable, &kSequential} : std::vector<const Model*>();
    const std::string flaws = flaws_of_pictures(history, asked);
    if (!flaws.empty() && ++flawed <= 4) ADD_FAILURE() << flaws << "of\n" << draw_lecture(history);
  }
  EXPECT_EQ(flawed, 0U);
}

class PicturesOfAnObject : public testing::TestWithParam<Object> {};

TEST_P(PicturesOfAnObject, ViolateEveryModelThatIsNamed) {
  oracle::Dice dice(random_seed(84));
  expect_true_pictures(GetParam() == Object::register_ ? 3000 : 400, [&] { return oracle::random_plan(dice, {.object = GetParam()}); });
}

INSTANTIATE_TEST_SUITE_P(All, PicturesOfAnObject, testing::ValuesIn(kObjects),
                         [](const auto& one) { return std::string(name_of(one.param)); });

TEST(PicturesOfTransactions, ViolateEveryModelThatIsNamed) {
  oracle::Dice dice(random_seed(85));
  for (const Object object : {Object::register_, Object::list, Object::set}) {
    expect_true_pictures(300, [&] { return oracle::random_transactions(dice, {.object = object}); });
  }
}

TEST(Pictures, ShowTheOwnWriteThatAStaleReadOfAnotherProcessHides) {
  EXPECT_EQ(flaws_of_pictures(history_of("A: W(k)5 W(k)6\nB:             R(k)5 W(k)7 R(k)5")), "");
}

/// One process appends 1 to `count` to x and y, a pair in each transaction. Then it reads x as `change` leaves it, and y whole.
History many_appends(int count, const auto& change) {
  std::string text = "# object: list\nP1:";
  std::vector<int> all;
  for (int i = 1; i <= count; ++i) {
    text += " [A(x)" + std::to_string(i) + " A(y)" + std::to_string(i) + "]";
    all.push_back(i);
  }
  std::vector<int> changed = all;
  change(changed);
  const auto list = [](const std::vector<int>& elements) {
    return "[" + joined(elements, ",", [](int n) { return std::to_string(n); }) + "]";
  };
  return history_of(text + " [R(x)" + list(changed) + " R(y)" + list(all) + "]");
}

/// Without a time limit, a slow machine finds the same as a fast one.
Counterexample unhurried_counterexample(const History& history, const Model& model) {
  CheckOptions options;
  options.limits.explain_time = std::nullopt;
  return check(history, model, options).counterexample.value();
}

TEST(Pictures, TellALostAppendAmongManyTransactions) {
  for (const int count : {40, 300}) {
    const History history = many_appends(count, [](std::vector<int>& x) { std::erase(x, 20); });
    for (const Model* model : {&kStrictSerializable, &kSerializable, &kSnapshotIsolation}) {
      const Counterexample told = unhurried_counterexample(history, *model);
      EXPECT_NE(told.explanation.find("append of 20 to x is lost"), std::string::npos) << model->id << ": " << told.explanation;
      EXPECT_EQ(history.value_at(history.value(told.blamed)), Value(20));
    }
  }
}

TEST(Pictures, ShowOnlyTheSwappedAppendsAmongManyTransactions) {
  const History history = many_appends(150, [](std::vector<int>& x) { std::swap(x[69], x[70]); });
  for (const Model* model : {&kSerializable, &kAdyaReadCommitted}) {
    const Counterexample told = unhurried_counterexample(history, *model);
    std::set<Value> appended;
    for (const OpId shown : told.shown) {
      if (history.kind(shown) == Kind::append) appended.insert(history.value_at(history.value(shown)));
    }
    EXPECT_EQ(appended, (std::set<Value>{70, 71})) << model->id << ": " << told.explanation;
  }
}

}  // namespace
}  // namespace clio::test
