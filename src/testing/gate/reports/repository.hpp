#pragma once

#include <filesystem>
#include <string>

namespace clio::gate {

/// Returns the root of the repository that contains `file`: the nearest parent directory with a .git entry, as an absolute path with
/// symbolic links resolved. Returns the current directory if there is no .git, for example in a CI job that did not clone the repository.
[[nodiscard]] std::filesystem::path repository_root(const std::string& file);

/// Returns the path of `file` relative to the repository root ("ci/gate.json"), or its absolute path if it is outside the repository.
[[nodiscard]] std::string path_in_repository(const std::filesystem::path& root, const std::string& file);

}  // namespace clio::gate
