// Paths as a repository knows them. Links are followed first: a code scanning service finds no file behind one.
//
// Tested by tests/testing/gate/repository_test.cpp.

#include "src/testing/gate/reports/repository.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

fs::path resolved(const fs::path& file) {
  std::error_code unknown;
  const fs::path absolute = fs::absolute(file, unknown);
  const fs::path real = fs::weakly_canonical(absolute, unknown);
  return unknown ? absolute.lexically_normal() : real;
}

}  // namespace

fs::path repository_root(const std::string& file) {
  std::error_code unknown;
  for (fs::path folder = resolved(file).parent_path(); !folder.empty(); folder = folder.parent_path()) {
    if (fs::exists(folder / ".git", unknown)) return folder;
    if (folder == folder.root_path()) break;
  }
  return resolved(".");
}

std::string path_in_repository(const fs::path& root, const std::string& file) {
  const fs::path real = resolved(file), inside = real.lexically_relative(root);
  const bool outside = inside.empty() || *inside.begin() == "..";
  return (outside ? real : inside).string();
}

}  // namespace clio::gate
