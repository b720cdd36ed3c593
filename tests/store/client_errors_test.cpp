// What clients write to standard error: nothing is told twice, and nothing is lost but the beginning of what a broken client wrote.
#include "src/simulator/clients/client_errors.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace clio {
namespace {

class ClientErrorLines : public testing::Test {
 protected:
  std::vector<std::string> told_;
  ClientErrors errors_{[this](const std::string& line) { told_.push_back(line); }};
};

TEST_F(ClientErrorLines, AreHeldBackAndThenPassedOn) {
  errors_.take("one\ntw");
  EXPECT_TRUE(told_.empty());
  errors_.pass_on();
  EXPECT_EQ(told_, (std::vector<std::string>{"one"}));
  errors_.take("o\nthree");
  EXPECT_EQ(told_, (std::vector<std::string>{"one", "two"}));
  errors_.finish();
  EXPECT_EQ(told_, (std::vector<std::string>{"one", "two", "three"})) << "a last line may do without its end";
}

TEST_F(ClientErrorLines, AreTheLastOnesWhereThereAreMany) {
  std::string text;
  for (int i = 1; i <= 100; ++i) text += std::to_string(i) + "\n";
  errors_.take(text);
  errors_.pass_on();
  ASSERT_EQ(told_.size(), ClientErrors::kHeldBackMax + 1);
  EXPECT_EQ(told_.front(), "(80 earlier lines omitted)");
  EXPECT_EQ(told_.back(), "100");
}

TEST_F(ClientErrorLines, ComeInPiecesWhereTheyDoNotEnd) {
  errors_.pass_on();
  errors_.take(std::string(ClientErrors::kLineMax + 1, 'x') + "\n");
  ASSERT_EQ(told_.size(), 2u);
  EXPECT_EQ(told_.back(), "x");
}

}  // namespace
}  // namespace clio
