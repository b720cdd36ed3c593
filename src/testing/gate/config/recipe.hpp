#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "checker/support/result.hpp"

namespace clio::gate {

/// A directory that contains everything needed to test one store (docs/recipes.md).
struct Recipe {
  static constexpr const char* kFile = "recipe.json";
  static constexpr const char* kPromises = "gate.json";
  /// The name of the optional gate configuration whose canaries reproduce the store's known issues.
  static constexpr const char* kLosses = "losses.json";

  struct Need {
    std::string name;
    /// A shell command that succeeds if the dependency is installed. The first line of its output is the version.
    std::string check;
    std::string debian, conda;   ///< its Debian and conda packages; empty if there are none
    std::string otherwise = {};  ///< a command that installs the dependency if it has no Debian or conda package
  };

  std::filesystem::path folder;
  std::string about;
  std::vector<Need> needs;

  [[nodiscard]] std::string name() const { return folder.filename().string(); }
};

/// Reads the recipe in `folder`. An error message includes the file and the field.
[[nodiscard]] Result<Recipe, std::string> read_recipe(const std::filesystem::path& folder);

/// Describes which of a recipe's dependencies are installed on this machine.
struct Provision {
  std::optional<std::string> folder;                 ///< a directory to prepend to PATH so that the dependencies are found
  std::string server;                                ///< the path of the program named by the first dependency; empty if not found
  std::vector<std::optional<std::string>> versions;  ///< the version of each dependency; `nullopt` if it is missing

  [[nodiscard]] std::size_t missing() const;
};

/// Runs each dependency's `check` command, with the directories in `path` at the front of PATH. `program` is the path of clio itself.
/// Throws UsageError if an element of `path` is not a directory.
[[nodiscard]] Provision provision_of(const Recipe& recipe, std::vector<std::string> path, const std::filesystem::path& program);

/// Extends the "path" field of a configuration, so that replays and `clio debug` find the same programs as the gate. The directories in
/// `path` are prepended, and `provision.folder` is appended. Precondition: read_config() accepts the configuration.
[[nodiscard]] std::string with_path(const std::string& configuration, std::vector<std::string> path, const Provision& provision);

/// Returns a message that lists the missing dependencies and the commands that install them. Precondition: at least one is missing.
[[nodiscard]] std::string how_to_install(const Recipe& recipe, const Provision& provision);

}  // namespace clio::gate
