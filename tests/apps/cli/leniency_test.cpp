// What `check` and the gate say where a model that holds promises less than its name suggests, or asks more than its source.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "base/text/shell_word.hpp"
#include "src/testing/gate/gate.hpp"
#include "src/testing/gate/run.hpp"
#include "src/testing/saved_runs/check_line.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class Leniency : public testing::Test {
 protected:
  static constexpr const char* kFour = "read-your-writes,monotonic-reads,monotonic-writes,writes-follow-reads";

  [[nodiscard]] std::string table(const std::string& rows) const {
    return folder_.write("h.csv", "client,op,key,value,start,end\n" + rows);
  }
  /// Ann's read can only be explained by a delete that Bob calls later.
  [[nodiscard]] std::string cleaned_up() const { return table("ann,put,cart,3,1,2\nann,get,cart,,3,4\nbob,delete,cart,,5,6\n"); }
  static bool has(const std::string& text, const std::string& part) { return text.contains(part); }
  static std::string said(const std::string& models, const std::string& file) {
    return test::run_clio({"check", "--json", "-m", models, file}).text;
  }

  test::TemporaryFolder folder_;
};

TEST_F(Leniency, AReadFromTheFutureStandsBesideTheVerdict) {
  const test::Said text = test::run_clio({"check", "-m", "read-your-writes", cleaned_up()});
  EXPECT_EQ(text.status, 0);
  EXPECT_TRUE(has(text.text, "only with a read from the future")) << text.text;
  const nlohmann::json json = nlohmann::json::parse(said("read-your-writes,monotonic-reads", cleaned_up()));
  EXPECT_EQ(json["results"][0]["future_read"], "needed");
  EXPECT_FALSE(json["results"][1].contains("future_read"));
  EXPECT_TRUE(has(json["warning_codes"].dump(), "needs-future-read"));
  EXPECT_EQ(test::run_clio({"check", "--no-future-reads", "-m", "read-your-writes", cleaned_up()}).status, 1);
}

TEST_F(Leniency, ADiagramHasNoClock) {
  EXPECT_FALSE(has(said("sequential", folder_.write("h.history", "P1: R(x)1\nP2:         W(x)1\n")), "future"));
}

TEST_F(Leniency, MergedShardsKeepTheWarning) {
  const std::string gate = folder_.write("gate.json", R"({"clio_gate": 1, "seeds": {"count": 2}, "subjects": [{"name": "q",
    "protocol": "causal", "keeps": ["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"]}]})");
  for (const char* shard : {"1/2", "2/2"}) ASSERT_EQ(test::run_clio({"gate", gate, "--shard", shard, "--out", gate + ".shards"}).status, 0);
  EXPECT_TRUE(has(test::run_clio({"gate", "--merge", gate + ".shards", "--out", gate + ".merged"}).text, "Terry"));
}

TEST_F(Leniency, AGateIsRedIfClioTookTheTimes) {
  const std::string text = R"({"clio_gate": 1, "subjects": [{"name": "q", "protocol": "quorum", "keeps": ["read-your-writes"]}]})";
  const gate::Config config = gate::read_config(text).value();
  const History history = test::history_of("P1: W(x)1 R(x)-\nP2:                 D(x)");
  EXPECT_EQ(check(history, kReadYourWrites, gate::check_options(config.cases.front(), config, false)).answer, Answer::violated);
  EXPECT_TRUE(has(check_arguments(config.cases.front(), {.models = {&kReadYourWrites}}), "--no-future-reads"));
}

TEST_F(Leniency, AGateWarnsIfACommandTookTheTimes) {
  nlohmann::json subject{{"name", "ours"}, {"command", "cp " + shell_quoted(cleaned_up()) + " {out}"}, {"format", "csv"}};
  subject["keeps"] = {"read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"};
  const nlohmann::json config{{"clio_gate", 1}, {"seeds", {{"count", 2}}}, {"subjects", {subject}}};
  const test::Said gate = test::run_clio({"gate", folder_.write("gate.json", config.dump()), "--out", (folder_.path() / "out").string()});
  EXPECT_TRUE(has(gate.text, "ours: read-your-writes holds only if a read")) << gate.text;
  EXPECT_TRUE(has(gate.text, "ours: the four session guarantees were checked separately")) << gate.text;
}

TEST_F(Leniency, TheFourGuaranteesAreNotJudgedTogether) {
  const std::string file = table("ann,put,x,1,1,2\nann,get,x,1,3,4\nbob,get,x,1,5,6\n");
  EXPECT_TRUE(has(said(kFour, file), "four-guarantees"));
  EXPECT_FALSE(has(said(std::string(kFour) + ",causal-convergent", file), "four-guarantees"));
  EXPECT_FALSE(has(said("read-your-writes,monotonic-reads", file), "four-guarantees"));
  EXPECT_FALSE(has(test::run_clio({"check", "--json", file}).text, "four-guarantees"));
}

TEST_F(Leniency, AStorySaysWhereAModelAsksMoreThanItsSource) {
  const auto story = [&](const char* model, const std::string& text) { return said(model, folder_.write("h.history", text)); };
  EXPECT_TRUE(has(story("monotonic-writes", "P1: W(x)1 W(y)1\nP2: R(y)1 R(x)-\n"), "also constrains the reader's later reads"));
  EXPECT_FALSE(has(story("monotonic-writes", "P1: W(x)1 W(y)1\nP2: [R(y)1 R(x)-]\n"), "also constrains the reader's later reads"));
  EXPECT_TRUE(has(story("prefix", "P1: [W(x)1] [R(x)-]\n"), "Cosmos DB"));
  EXPECT_TRUE(has(story("read-committed", "P1: W(x)1\nP2: [R(x)1 R(x)-]\n"), "holds-for-elle"));
}

TEST_F(Leniency, TheDefinitionsSaySoToo) {
  const std::string models = test::run_clio({"models"}).text;
  for (const char* part :
       {"also constrains the reader's later reads", "stronger than Berenson's", "stronger than Cosmos DB's", "arb?;(so ∪ wr ∪ rt ∪ ww)"})
    EXPECT_TRUE(has(models, part)) << part;
}

}  // namespace
}  // namespace clio
