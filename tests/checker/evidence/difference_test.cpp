// How a long or nested answer is compared with a right one.

#include "checker/diagnose/difference.hpp"

#include <gtest/gtest.h>

namespace clio::test {
namespace {

using Elements = Value::Array;

std::string differences_text(const Value& got, const Value& expected) {
  std::string text;
  for (const Difference& difference : differences(got, expected)) text += difference.got + " / " + difference.expected + ";";
  return text;
}

TEST(Differences, NameTheMemberThatDiffers) {
  EXPECT_EQ(differences_text(Value::object({{"revision", 3}, {"ok", true}}), Value::object({{"revision", 4}, {"ok", true}})),
            "revision 3 / 4;");
  EXPECT_EQ(differences_text(Value::object({{"1", 5}, {"2", 15}}), Value::object({{"1", 5}, {"2", 10}})), "15 for \"2\" / 10;");
  const auto nested = [](int n) { return Value::object({{"rows", Elements{7, Value::object({{"n", n}})}}}); };
  EXPECT_EQ(differences_text(nested(1), nested(2)), "1 at rows[1].n / 2;");
}

TEST(Differences, IgnoreWhatScriptsCannotTellApart) {
  EXPECT_EQ(differences_text(Elements{Value::object({}), 1}, Elements{Value(Elements{}), 1}), "");
  EXPECT_EQ(differences_text(Value::object({{"a", 1}, {"b", nullptr}}), Value::object({{"a", 1}})), "");
}

TEST(Differences, NameMissingAndExtraElementsRatherThanAllThatMoved) {
  EXPECT_EQ(differences_text(Elements{1, 3, 4}, Elements{1, 2, 3, 4}), "no 2 / ;");
  EXPECT_EQ(differences_text(Elements{1, 1, 2}, Elements{1, 2}), "an extra 1 / ;");
  EXPECT_EQ(differences_text(Elements{2, 3, 4, 5}, Elements{1, 2, 3, 4}), "no 1 / ;an extra 5 / ;");
  EXPECT_EQ(differences_text(Elements{1, 3, 2}, Elements{1, 2, 3}), "3 at [1] / 2;2 at [2] / 3;");
  EXPECT_EQ(differences_text(Elements{2, 1, 3}, Elements{1, 2}), "an extra 3 / ;a different order / ;");
}

TEST(Differences, CutLongTextsBetweenCharacters) {
  const std::string around = "€€€€€€€€€€";
  EXPECT_EQ(differences_text(around + "a" + around, around + "b" + around), "\"…€€€a€€€€€…\" / \"…€€€b€€€€€…\";");
}

TEST(Differences, OnlySeveralIntegersHaveATotal) {
  EXPECT_TRUE(total_of(Value::object({{"a", 100}, {"b", 5}})) == WideSum{105});
  EXPECT_TRUE(total_of(Elements{1, -3}) == WideSum{-2});
  for (const Value& other : {Value(3), Value(Elements(1, 3)), Value(Elements{1, "x"})}) EXPECT_FALSE(total_of(other).has_value());
}

}  // namespace
}  // namespace clio::test
