// Long values beside each other: short, marked where something is left out, and different where they differ.

#include "checker/wording/short_values.hpp"

#include <gtest/gtest.h>

#include "checker/wording/describe.hpp"
#include "tests/checker/evidence/brute.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

Value numbers(int from, int to) {
  Value::Array array;
  for (int i = from; i < to; ++i) array.emplace_back(i);
  return array;
}

TEST(ShortValues, KeepTheBeginningAndTheEndAndSayHowMuchIsMissing) {
  EXPECT_EQ(describe(Value(std::string(10'000, 'a'))), "\"" + std::string(16, 'a') + "…9978 more…" + std::string(6, 'a') + "\"");
  EXPECT_EQ(describe(numbers(0, 500)), "[0,1,2,3,…494 more…,498,499]");
  EXPECT_EQ(describe(numbers(0, 20)), "[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19]");
  EXPECT_EQ(describe(Value(std::string(64, 'a'))), std::string(64, 'a'));
  std::string umlauts;
  for (int i = 0; i < 100; ++i) umlauts += "ü";
  const std::string shown = describe(Value(umlauts));
  EXPECT_NE(shown.find("ü…78 more…ü"), std::string::npos) << shown;
}

/// Two writes of one process and the read of another one that returned the first of them.
History overwritten(const Value& first, const Value& second) {
  HistoryBuilder builder;
  builder.set_timed(true);
  builder.add({.kind = Kind::write,
               .process = builder.process("P1"),
               .key = builder.key("x"),
               .value = builder.value(first),
               .call = 0,
               .response = 1});
  builder.add({.kind = Kind::write,
               .process = builder.process("P1"),
               .key = builder.key("x"),
               .value = builder.value(second),
               .call = 2,
               .response = 3});
  builder.add({.kind = Kind::read,
               .process = builder.process("P2"),
               .key = builder.key("x"),
               .value = builder.value(first),
               .call = 4,
               .response = 5});
  return std::move(builder).build().value();
}

TEST(ShortValues, ThatWouldLookAlikeShowWhereTheyDiffer) {
  std::string first(10'000, 'a'), second = first;
  second[5'000] = 'b';
  const Counterexample texts = explained(overwritten(first, second), kLinearizable);
  EXPECT_NE(texts.explanation.find("aaaab"), std::string::npos) << texts.explanation;
  EXPECT_LT(texts.explanation.size(), 2'000u);

  Value::Array longer = *numbers(0, 500).as_array(), other = longer;
  other[250] = Value(-1);
  const Counterexample lists = explained(overwritten(longer, other), kLinearizable);
  EXPECT_NE(lists.explanation.find("249,-1,251"), std::string::npos) << lists.explanation;
  EXPECT_NE(lists.explanation.find("249,250,251"), std::string::npos) << lists.explanation;
}

TEST(ShortValues, AreThoseOfPicturesToo) {
  const std::optional<History> shorter = with_short_values(overwritten(numbers(0, 500), numbers(1, 501)));
  ASSERT_TRUE(shorter);
  EXPECT_EQ(shorter->value(id_at<OpId>(0)), shorter->value(id_at<OpId>(2)));
  EXPECT_NE(shorter->value(id_at<OpId>(0)), shorter->value(id_at<OpId>(1)));
  EXPECT_FALSE(with_short_values(history_of("P1: W(x)1")));
}

}  // namespace
}  // namespace clio::test
