#pragma once

#include <string>
#include <vector>

namespace clio::test {

/// A command's output, including standard error, and its exit status.
struct Said {
  int status = 0;
  std::string text;
};
/// Runs `clio` with these arguments in the test's own process.
[[nodiscard]] Said run_clio(const std::vector<std::string>& arguments);

}  // namespace clio::test
