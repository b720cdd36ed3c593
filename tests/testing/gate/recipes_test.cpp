// The files of the recipes, whose servers need not be installed.

#include <gtest/gtest.h>

#include <filesystem>

#include "src/simulator/servers/launch.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/testing/gate/config/config.hpp"
#include "src/testing/gate/config/recipe.hpp"
#include "src/testing/search/file_text.hpp"
#include "tests/support/paths.hpp"

namespace clio::gate {
namespace {

void expect_usable_gate(const std::filesystem::path& file, const std::string& page) {
  const Result<Config, std::string> config = read_config(run::file_text(file));
  ASSERT_TRUE(config) << file << ": " << config.error();
  EXPECT_EQ(config->warnings, std::vector<std::string>()) << file;
  for (const Case& one : config->cases) {
    EXPECT_EQ(one.canary, file.filename() == Recipe::kLosses) << file << ": " << one.name();
    const bool too_rare_for_a_swarm = one.subject == "heartbeat-race";
    EXPECT_EQ(one.runs->draw(1).faults.swarm.has_value(), !too_rare_for_a_swarm) << file << ": " << one.name();
    EXPECT_NE(page.find("`" + one.subject + "`"), std::string::npos) << file << ": the page lacks " << one.subject;
  }
}

TEST(ShippedRecipes, HaveTwoGatesOfSwarmsThatTheirPagesDescribe) {
  std::size_t recipes = 0;
  const std::filesystem::path before = std::filesystem::current_path();
  for (const std::filesystem::path& folder : std::filesystem::directory_iterator(clio::test::source_dir() + "/recipes")) {
    if (!exists(folder / Recipe::kFile)) continue;
    ++recipes;
    const Result<Recipe, std::string> recipe = read_recipe(folder);
    ASSERT_TRUE(recipe) << recipe.error();
    const std::string page = run::file_text(folder / "README.md");
    std::filesystem::current_path(folder);  // a gate names its script from there
    expect_usable_gate(folder / Recipe::kPromises, page);
    const bool knows_losses = !recipe->name().starts_with("starter-") && !recipe->name().ends_with("-upgrade");
    if (knows_losses || exists(folder / Recipe::kLosses)) expect_usable_gate(folder / Recipe::kLosses, page);
    if (!exists(folder / "servers.json")) continue;
    const run::Roles roles = outline_of_file({.server_file = folder / "servers.json"}).value().roles;
    const Result<Launch, std::string> launch =
        launch_of_file({.server_file = folder / "servers.json"}, roles.empty() ? 3 : nodes_in(roles), roles);
    EXPECT_TRUE(launch) << launch.error();
  }
  std::filesystem::current_path(before);
  EXPECT_EQ(recipes, 25U);
}

}  // namespace
}  // namespace clio::gate
