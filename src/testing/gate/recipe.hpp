#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "checker/support/result.hpp"

namespace clio::gate {

/// A folder with all that it takes to test one store (docs/recipes.md).
struct Recipe {
  static constexpr const char* kFile = "recipe.json";
  static constexpr const char* kPromises = "gate.json";
  static constexpr const char* kLosses = "losses.json";  ///< a gate of canaries; a recipe need not have one

  struct Need {
    std::string name;
    std::string check;           ///< a shell command that succeeds if it is installed; its first line of output tells the version
    std::string debian, conda;   ///< its packages; empty: there are none
    std::string otherwise = {};  ///< a command that installs it, if there is no package
  };

  std::filesystem::path folder;
  std::string about;
  std::vector<Need> needs;

  [[nodiscard]] std::string name() const { return folder.filename().string(); }
};

/// The error names the file and the member.
[[nodiscard]] Result<Recipe, std::string> read_recipe(const std::filesystem::path& folder);

/// How a machine meets the needs of a recipe.
struct Provision {
  std::optional<std::string> folder;                 ///< must come before the user's PATH
  std::string server;                                ///< where PATH has a program with the name of the first need; empty: nowhere
  std::vector<std::optional<std::string>> versions;  ///< one for each need; nothing: it is missing

  [[nodiscard]] std::size_t missing() const;
};

/// Runs the checks, with the folders of `path` first on PATH. `program` is clio itself. Throws UsageError if one of these is no folder.
[[nodiscard]] Provision provision_of(const Recipe& recipe, std::vector<std::string> path, const std::filesystem::path& program);

/// The configuration with `path` before its own, and the provision's folder after that. So replays and `clio debug` find the same programs.
/// Precondition: read_config() accepts it.
[[nodiscard]] std::string with_path(const std::string& configuration, std::vector<std::string> path, const Provision& provision);

/// Names what is missing, with the commands that install it. Precondition: something is.
[[nodiscard]] std::string how_to_install(const Recipe& recipe, const Provision& provision);

}  // namespace clio::gate
