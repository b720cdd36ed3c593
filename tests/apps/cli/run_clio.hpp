#pragma once

#include <string>
#include <vector>

namespace clio::test {

/// What a command said, standard error included, and its exit status.
struct Said {
  int status = 0;
  std::string text;
};
/// Runs the program within this process.
[[nodiscard]] Said run_clio(const std::vector<std::string>& arguments);

}  // namespace clio::test
