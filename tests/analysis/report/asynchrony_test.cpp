// The numbers of asynchronous stores in text and JSON, and large counterexamples of eventual in every report.

#include "src/analysis/judgement/asynchrony.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "src/analysis/draw/picture.hpp"
#include "src/analysis/report/asynchrony_report.hpp"
#include "src/analysis/report/dot.hpp"
#include "src/analysis/report/html/document.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/statistics_json.hpp"
#include "src/analysis/report/text.hpp"
#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

nlohmann::json fitting(const std::string& schema_name, const std::string& line) {
  const nlohmann::json schema = nlohmann::json::parse(std::ifstream(test::source_dir() + "/docs/schema/" + schema_name + ".schema.json"));
  nlohmann::json json = nlohmann::json::parse(line);
  EXPECT_EQ(test::schema_violation(schema, schema, json), "") << line;
  return json;
}

TEST(StatisticsJson, FitsItsSchema) {
  for (const char* text : {"P1: W(x)1 W(x)2 R(x)1 R(x)2:final", "P1: R(x)7", "# object: counter\nP1: A(c)2 R(c)0:final",
                           "# object: queue\nP1: E(q)1 Q(q)1 Q(q)1:final", "P1: [W(x)1 R(x)1]", ""}) {
    const History history = test::history_of(text);
    const MeasuredHistory measured{statistics_of(history), measure_staleness(history), {}, measure_asynchrony(history, {})};
    EXPECT_EQ(fitting("stats", statistics_json("h", history, measured))["operations"], history.size());
  }
}

TEST(Asynchrony, ShowsWhatIsKnownOfAnUndecidedBound) {
  const History history = test::history_of("P1: W(x)1 R(x)-");
  const Asynchrony measured{.least = LeastStaleness{.at_least = 3, .at_most = 8, .read = test::op(1), .reason = "out of memory"}};
  EXPECT_EQ(asynchrony_text(history, measured).at(0).lines,
            (std::vector<std::string>{"undecided: out of memory", "at least 3, because of P1 R(x)- (line 1)", "at most 8"}));
  const nlohmann::json least = fitting("stats", statistics_json("h", history, {.asynchrony = measured}))["least_staleness"];
  EXPECT_FALSE(least.contains("bound"));
  EXPECT_EQ(least["at_least"]["time"], 3);
  EXPECT_EQ(least["at_most"]["time"], 8);
}

TEST(Asynchrony, ReachesTheJsonOfACheckAndThePage) {
  const History history = with_staleness(test::history_of("P1: W(x)1 W(x)2 R(x)1:final"), 50);
  const Judgement judgement = judge("h", history, {});
  const nlohmann::json json = fitting("check", judgement_json(judgement, {.witness = true}));
  EXPECT_EQ(json["lost_writes"]["operations"], nlohmann::json::array({1}));
  EXPECT_EQ(json["results"].at(11)["bound"]["time"], 50);
  const nlohmann::json page = nlohmann::json::parse(page_document(judgement));
  EXPECT_EQ(page["models"].at(11)["reason"], "select it with -m regular");
  EXPECT_EQ(page["models"].at(12)["bound"], "bound 50");
  EXPECT_EQ(page["numbers"].back()["lines"].at(0), "1 of 2 acknowledged writes");
  EXPECT_EQ(page["operations"]["final"], nlohmann::json::array({2}));
}

TEST(Asynchrony, ShowsOnlyTheReadOfACounterThatHasLostOneOfManyAdds) {
  HistoryBuilder builder(Header{.object = Object::counter, .initial = 0});
  const Operation add{.kind = Kind::add, .process = builder.process(0), .key = builder.key("c"), .value = builder.value(1)};
  for (int i = 0; i < 1000; ++i) builder.add(add);
  builder.add({.process = builder.process(1), .key = add.key, .value = builder.value(999), .final = true});
  const History history = std::move(builder).build().value();
  const Judgement judgement = judge("h", history, {.models = {&kEventual}});
  const std::optional<Counterexample>& counterexample = judgement.verdicts.at(0).counterexample;
  if (!counterexample) FAIL() << judgement.verdicts.at(0).reason;
  EXPECT_NE(judgement_text(judgement, {.palette = Palette(false)}).find("operation 1000; "), std::string::npos);
  EXPECT_LT(dot_cluster(judgement).size(), 2000u);
  const Result<draw::Picture, std::string> picture = draw::picture_of(history, kEventual, *counterexample);
  ASSERT_TRUE(picture) << picture.error();
  EXPECT_EQ(picture->notes, std::vector<std::string>{"not drawn: 1000 operations of the counterexample"});
}

}  // namespace
}  // namespace clio
