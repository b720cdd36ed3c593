#pragma once

#include <filesystem>
#include <string>

namespace clio::gate {

/// The root of the repository that a file is in, absolute and without links: the nearest folder above it that has a .git. Where there is
/// none, as in a CI job that was given the files alone, the current folder.
[[nodiscard]] std::filesystem::path repository_root(const std::string& file);

/// A file's path as the repository names it ("ci/gate.json"), wherever the program runs; absolute, where it is not in the repository.
[[nodiscard]] std::string path_in_repository(const std::filesystem::path& root, const std::string& file);

}  // namespace clio::gate
