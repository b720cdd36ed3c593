#include "checker/support/nearest.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "checker/models/catalogue.hpp"

namespace clio {
namespace {

std::string meant(std::string_view word, const std::vector<std::string_view>& known) { return did_you_mean(word, known); }

std::string model_meant(std::string_view word) {
  std::vector<std::string_view> known;
  for (const Model* model : catalogue()) known.push_back(model->id);
  return did_you_mean(word, known);
}

TEST(Nearest, KnowsTypingErrors) {
  EXPECT_EQ(model_meant("linearisable"), "did you mean linearizable?");
  EXPECT_EQ(model_meant("lineraizable"), "did you mean linearizable?");
  EXPECT_EQ(model_meant("serialisable"), "did you mean serializable?");
  EXPECT_EQ(model_meant("snapshot-isolatoin"), "did you mean snapshot-isolation?");
  EXPECT_EQ(meant("chekc", {"check", "record", "compare"}), "did you mean check?");
  EXPECT_EQ(meant("--timout", {"--timeout", "--to", "--trace"}), "did you mean --timeout?");
}

TEST(Nearest, TakesNoHeedOfCaseAndHyphens) {
  EXPECT_EQ(model_meant("strict_serializable"), "did you mean strict-serializable?");
  EXPECT_EQ(model_meant("Read Committed"), "did you mean read-committed?");
}

TEST(Nearest, KnowsAbbreviationsLongerFormsAndParts) {
  EXPECT_EQ(model_meant("lin"), "did you mean linearizable?");
  EXPECT_EQ(model_meant("linearizability"), "did you mean linearizable?");
  EXPECT_EQ(model_meant("sequential-consistency"), "did you mean sequential?");
  EXPECT_EQ(meant("edn", {"csv", "jepsen-edn"}), "did you mean jepsen-edn?");
  EXPECT_EQ(meant("jepsen", {"jepsen-log", "csv", "jepsen-edn", "jepsen-json"}), "did you mean jepsen-log, jepsen-edn or jepsen-json?");
}

TEST(Nearest, SaysNothingWhereNothingIsNear) {
  for (const char* word : {"nonsense", "", "x", "-", "durable"}) EXPECT_EQ(model_meant(word), "") << word;
  EXPECT_EQ(model_meant(std::string(1'000'000, 'l')), "");
  EXPECT_EQ(meant("a", {}), "");
}

}  // namespace
}  // namespace clio
