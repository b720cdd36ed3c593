// What `clio outcomes` prints if some outcomes are unknown, and that its JSON fits docs/schema/outcomes.schema.json.

#include "src/analysis/report/outcomes_report.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

TEST(OutcomesReport, ShowsAnUnknownOutcomeNeitherAsAllowedNorAsForbidden) {
  const History history = test::history_of("A: W(x)1\nB: R(x)-");
  const OutcomeSpace space(history, std::vector{OpId{1}});
  const OutcomeTable table{.columns = {{&kSequential, {Answer::unknown, Answer::unknown}, {0, 0}, "no time"},
                                       {&kPram, {Answer::unknown, Answer::satisfied}, {0, 0}, "no time"}},
                           .patterns = {}};
  std::ostringstream text, lines;
  print_outcomes(space, table, OutcomesForm{.path = "-", .initial_spelling = "NIL", .palette = Palette()}, text);
  EXPECT_NE(text.str().find("sequential allows 0 and forbids 0; 2 unknown: no time\n"), std::string::npos) << text.str();
  EXPECT_NE(text.str().find("NIL   ?           ?\n    1     ?           ✓\n"), std::string::npos) << text.str();

  print_outcomes_json(space, table, lines);
  EXPECT_EQ(lines.str(),
            R"({"schema":1,"reads":[{"operation":1,"process":"B","key":"x","value":1}],"allowed_by":["pram"],"unknown":["sequential"]})"
            "\n");
  const nlohmann::json schema = nlohmann::json::parse(std::ifstream(test::source_dir() + "/docs/schema/outcomes.schema.json"));
  EXPECT_EQ(test::schema_violation(schema, schema, nlohmann::json::parse(lines.str())), "");
}

}  // namespace
}  // namespace clio
