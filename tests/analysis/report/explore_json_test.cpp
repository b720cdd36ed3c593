// Everything that clio explore --json prints is what docs/schema/explore.schema.json describes.

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "src/apps/cli/program.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

nlohmann::json explored_as_json(std::vector<std::string> arguments, int status) {
  arguments.insert(arguments.begin(), {"explore", "--json", "--protocol"});
  std::ostringstream out;
  Console console{.out = out, .err = out};
  EXPECT_EQ(run_program(arguments, console), status) << out.str();
  const nlohmann::json schema = nlohmann::json::parse(std::ifstream(test::source_dir() + "/docs/schema/explore.schema.json"));
  nlohmann::json json = nlohmann::json::parse(out.str());
  EXPECT_EQ(test::schema_violation(schema, schema, json), "") << out.str();
  return json;
}

TEST(ExploreJson, SaysWhetherTheSearchWasComplete) {
  const nlohmann::json whole = explored_as_json({"paxos", "--proposers", "1", "--crashes", "0", "--timeouts", "0"}, 0);
  EXPECT_EQ(whole["verdict"], "satisfied");
  EXPECT_EQ(whole["cut_by_steps"], false);
  EXPECT_EQ(explored_as_json({"paxos", "--steps", "2"}, 3)["cut_by_steps"], true);
  const nlohmann::json stopped = explored_as_json({"paxos", "--memory", "1"}, 3);
  EXPECT_EQ(stopped["verdict"], "unknown");
  EXPECT_EQ(stopped["reason"], "the memory limit of 1 MiB was reached");
}

TEST(ExploreJson, HoldsEachKindOfFailureAsAScenario) {
  const std::vector<std::pair<std::string, std::vector<std::string>>> cases{{"model", {"async-primary-backup"}},
                                                                            {"agreement", {"paxos", "--mutant", "quorum-of-f"}},
                                                                            {"stuck", {"paxos", "--approach", "single-acceptor"}}};
  for (const auto& [kind, arguments] : cases) {
    const nlohmann::json failure = explored_as_json(arguments, 1).at("failure");
    EXPECT_EQ(failure["kind"], kind);
    EXPECT_NE(failure["explanation"], "");
    EXPECT_EQ(read_scenario(failure["scenario"].dump()).value().steps.value().size(), failure["story"].size());
  }
}

}  // namespace
}  // namespace clio
