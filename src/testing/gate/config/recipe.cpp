// Tested by tests/recipes/command_test.py.
#include "src/testing/gate/config/recipe.hpp"

#include <algorithm>
#include <sstream>

#include "base/files/temporary.hpp"
#include "base/json/configuration_text.hpp"
#include "base/text/shell_word.hpp"
#include "src/simulator/servers/system_run.hpp"
#include "src/support/json/members.hpp"
#include "src/support/text/usage_error.hpp"
#include "src/testing/subjects/shell_run.hpp"

namespace clio::gate {
namespace {

constexpr const char* kDebiansPrograms = "/usr/bin";

std::string required_text(Members& members, const std::string& name) {
  if (const auto& value = members.required(name); members.text(name).empty()) expected(members.path(name), value, "a non-empty string");
  return members.text(name);
}

Recipe::Need need_in(const nlohmann::ordered_json& json, const std::string& where) {
  Members members(json, where);
  Recipe::Need need{required_text(members, "name"), required_text(members, "check"), members.text("debian"), members.text("conda"),
                    members.text("otherwise")};
  members.nothing_else();
  return need;
}

Provision checked_needs(const Recipe& recipe, const std::vector<std::string>& path, const std::filesystem::path& program) {
  const std::string variable = usable(path_with(path)) + ":" + program.parent_path().string();  // for the programs of systems
  const TemporaryFolder scratch;
  const auto first_line = [&](const std::string& command) {
    std::ostringstream output;
    const run::Site site{.folder = scratch.path(), .environment = {{"PATH", variable}}, .shown = &output};
    const auto end = run::run_shell("exec 2>/dev/null; cd " + shell_quoted(recipe.folder.string()) + " && " + command, site);
    const std::string said = output.str();
    return end && end->has_status(0) ? std::optional(said.substr(0, said.find('\n'))) : std::nullopt;
  };
  Provision provision;
  if (!recipe.needs.empty()) provision.server = first_line("command -v " + shell_quoted(recipe.needs.front().name)).value_or("");
  for (const Recipe::Need& need : recipe.needs) provision.versions.push_back(first_line(need.check));
  return provision;
}

/// The `path` of the recipe's gate. Whoever runs that gate reports its errors.
std::vector<std::string> path_of_promises(const Recipe& recipe) try {
  const Result<std::string, std::string> text = configuration_text((recipe.folder / Recipe::kPromises).string());
  const nlohmann::ordered_json json = parsed(text ? *text : "{}");
  std::vector<std::string> path = Members(json, "").texts("path");
  for (std::string& folder : path) folder = (recipe.folder / folder).string();
  return path;
} catch (const WrongMember&) {
  return {};
}

}  // namespace

Result<Recipe, std::string> read_recipe(const std::filesystem::path& folder) try {
  const Result<std::string, std::string> text = configuration_text((folder / Recipe::kFile).string());
  if (!text) return Unexpected(text.error());
  const nlohmann::ordered_json json = parsed(*text);
  Members members(json, "");
  if (const auto& version = members.required("clio_recipe"); version != 1)
    expected("clio_recipe", version, "1, the version of this format");
  Recipe recipe{.folder = std::filesystem::canonical(folder), .about = members.text("about"), .needs = {}};
  const nlohmann::ordered_json& needs = members.required("needs");
  if (!needs.is_array()) expected("needs", needs, "an array");
  for (const auto& need : needs) recipe.needs.push_back(need_in(need, "needs[" + std::to_string(recipe.needs.size()) + "]"));
  members.nothing_else();
  return recipe;
} catch (const WrongMember& wrong) {
  return Unexpected((folder / Recipe::kFile).string() + ": " + wrong.message);
}

std::size_t Provision::missing() const { return static_cast<std::size_t>(std::count(versions.begin(), versions.end(), std::nullopt)); }

Provision provision_of(const Recipe& recipe, std::vector<std::string> path, const std::filesystem::path& program) {
  for (const std::string& folder : path_of_promises(recipe)) path.push_back(folder);
  Provision as_it_is = checked_needs(recipe, path, program);
  if (as_it_is.missing() == 0) return as_it_is;
  // The python3 of a virtual environment or of pyenv does not see the drivers that Debian installs.
  path.emplace_back(kDebiansPrograms);
  Provision with_debians = checked_needs(recipe, path, program);
  with_debians.folder = kDebiansPrograms;
  std::error_code unknown;
  const bool same_server = as_it_is.server.empty() || std::filesystem::equivalent(as_it_is.server, with_debians.server, unknown);
  return same_server && with_debians.missing() < as_it_is.missing() ? with_debians : as_it_is;
}

std::string with_path(const std::string& configuration, std::vector<std::string> path, const Provision& provision) {
  if (path.empty() && !provision.folder) return configuration;
  nlohmann::ordered_json json = parsed(configuration);
  for (const std::string& folder : Members(json, "").texts("path")) path.push_back(folder);
  if (provision.folder) path.push_back(*provision.folder);
  json["path"] = path;
  return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

std::string how_to_install(const Recipe& recipe, const Provision& provision) {
  std::vector<std::string> names;
  std::string debian, conda, others;
  bool debian_has_all = true, conda_has_all = true;
  for (std::size_t i = 0; i < recipe.needs.size(); ++i) {
    const Recipe::Need& need = recipe.needs[i];
    std::istringstream packages(need.conda);  // an environment brings its own Python, so it needs the drivers too
    for (std::string package; packages >> package;) conda += " " + shell_quoted(package);
    if (provision.versions[i]) continue;
    names.push_back(need.name);
    if (!need.debian.empty()) debian += " " + need.debian;
    if (!need.otherwise.empty()) others += "\n    " + need.otherwise;
    debian_has_all &= !need.debian.empty() || !need.otherwise.empty();
    conda_has_all &= !need.conda.empty() || !need.otherwise.empty();
  }
  std::string text = "the recipe " + recipe.name() + " needs " + listed(names) + others;
  const bool from_conda = !conda.empty() && conda_has_all && !(debian.empty() && debian_has_all);
  if (!debian.empty() && (debian_has_all || !from_conda)) text += "\nFrom Debian:\n    sudo apt-get install" + debian;
  if (from_conda) {
    const std::string place = shell_quoted("./" + recipe.name() + "-env");
    text += "\nFrom conda-forge, without root:\n    micromamba create -y -c conda-forge -p " + place + conda + "\nThen add --with " +
            place + "/bin to this command.";
  }
  return text;
}

}  // namespace clio::gate
