// Violations that a log may owe to being sorted.
#include "src/analysis/judgement/equal_times.hpp"

#include <gtest/gtest.h>

#include <string>

namespace clio {
namespace {

Judgement judged_rows(const std::string& rows, const ReadOptions& options = {}) {
  return judge("h", load_bytes("h.csv", "client,op,value,start,end\n" + rows, options), {.models = {&kLinearizable}});
}

std::optional<Warning> warning_on(const std::string& rows) {
  const Judgement judgement = judged_rows(rows);
  return warning_on_equal_times(judgement.history(), judgement.verdicts.front());
}

TEST(EqualTimes, AreNamedIfTheirOrderMakesTheViolation) {
  const std::string rows = "a,write,1,0,0\na,read,2,5,5\na,write,2,5,5\n";
  const std::optional<Warning> warning = warning_on(rows);
  ASSERT_TRUE(warning);
  EXPECT_NE(warning->text.find("the order of lines 3 and 4"), std::string::npos) << warning->text;
  EXPECT_EQ(exit_status_of(judged_rows(rows, {.columns = {{"ties", "concurrent"}}})), ExitStatus::holds);
}

TEST(EqualTimes, AreNotNamedIfTheTimesOrAnyOrderShowTheViolation) {
  for (const char* rows : {"a,write,1,0,0\na,read,2,4,5\na,write,2,5,5\n", "a,write,1,0,0\na,write,2,0,0\nb,read,,5,6\n"}) {
    const Judgement judgement = judged_rows(rows, {.columns = {{"ties", "concurrent"}}});
    EXPECT_EQ(exit_status_of(judgement), ExitStatus::violated) << rows;
    EXPECT_FALSE(warning_on(rows)) << rows;
  }
}

}  // namespace
}  // namespace clio
