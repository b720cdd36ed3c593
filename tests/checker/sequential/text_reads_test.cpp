// What the reads of one process show about a text.

#include <gtest/gtest.h>

#include <string>

#include "checker/check.hpp"
#include "checker/engines/engine.hpp"
#include "checker/validate/validate.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::test {
namespace {

class TextHistory {
 public:
  void add(Kind kind, int process, const std::string& text, Status status = Status::ok) {
    builder_.add({.kind = kind,
                  .status = status,
                  .process = builder_.process(process),
                  .key = builder_.key("x"),
                  .value = builder_.value(Value(text))});
  }
  History build() { return std::move(builder_).build().value(); }

 private:
  HistoryBuilder builder_{Header{.object = Object::text}};
};

TEST(TextReads, BlameAMissedAppendOnTwoOperationsAmongManyClients) {
  TextHistory text;
  for (int i = 0; i < 200; ++i) text.add(i % 10 == 0 ? Kind::write : Kind::append, i % 50, "<" + std::to_string(i) + ">");
  text.add(Kind::read, 7, "");
  for (const Verdict& verdict : classify(text.build(), {.limits = {.memory_bytes = std::size_t{1} << 20}})) {
    ASSERT_EQ(verdict.answer, Answer::violated) << verdict.model->id;
    EXPECT_EQ(verdict.counterexample->operations.size(), 2U);
    EXPECT_TRUE(verdict.counterexample->validated) << verdict.counterexample->degraded;
  }
}

TEST(TextReads, NeedEveryChangeThatTheyMayShowInACounterexample) {
  TextHistory text;
  text.add(Kind::write, 0, "a");
  text.add(Kind::append, 1, "b");
  text.add(Kind::read, 2, "ab");
  const History history = text.build();
  EXPECT_EQ(validate_counterexample(history, kSequential, std::vector{OpId{0}, OpId{2}}), Confirmation::refuted);
  EXPECT_EQ(validate_counterexample(history, kSequential, std::vector{OpId{1}, OpId{2}}), Confirmation::refuted);
}

TEST(TextReads, RefuteOnlyWhatTheSearchRefutes) {
  oracle::Dice dice(35);
  int refuted = 0;
  for (int i = 0; i < 3000; ++i) {
    TextHistory text;
    for (int n = 0; n < 5; ++n) {
      const Kind kind = dice.chance(35) ? Kind::read : dice.chance(50) ? Kind::write : Kind::append;
      std::string value;
      while (dice.chance(value.empty() ? 85 : 35)) value += dice.chance(50) ? 'a' : 'b';
      text.add(kind, dice.chance(60) ? 0 : 1, value, kind != Kind::read && dice.chance(15) ? Status::unknown : Status::ok);
    }
    const History history = text.build();
    const BaseRelations relations(history);
    Budget budget{Limits{}};
    const Finding finding = decide_sequential(relations, budget, Path::fast);
    if (finding.answer == Answer::unknown) continue;
    ++refuted;
    ASSERT_EQ(decide_sequential(relations, budget, Path::complete).answer, Answer::violated) << i;
    ASSERT_EQ(validate_counterexample(history, kSequential, finding.core), Confirmation::confirmed) << i;
  }
  EXPECT_GT(refuted, 100);
}

}  // namespace
}  // namespace clio::test
