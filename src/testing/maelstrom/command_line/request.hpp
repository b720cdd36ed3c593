#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/maelstrom/command_line/words.hpp"
#include "src/testing/maelstrom/test.hpp"

// What the options of `clio maelstrom test` mean. A bad value throws UsageError.
namespace clio::maelstrom::cli {

inline constexpr const char* kUsualStore = "store";

struct Request {
  Test test;  ///< with the first seed
  std::size_t test_count = 1, jobs = 1;
  std::string why_real;       ///< why the run is not simulated
  std::string scenario_file;  ///< the text of --scenario
  std::filesystem::path store = kUsualStore;
  std::chrono::milliseconds shrink_limit{0};
  bool log_stderr = false, log_net_send = false, log_net_recv = false;
  std::vector<std::string> warnings = {};  ///< of words that may not do what was meant
  // If another Clio has started this one: the file for the run's record, the folder for its files, and the code of the finding to locate.
  std::string record = {}, into = {}, locate = {};
};

/// The test that the options describe, without its scenario. It does not check that the test can run.
[[nodiscard]] Test test_of(const Words& words);
/// Checks everything that can be checked before a run. Draws the seed and chooses the runtime, unless the options do.
[[nodiscard]] Request request_of(const Words& words);
/// True for n0, n1, ... and for Maelstrom's default.
[[nodiscard]] bool has_usual_names(const Test& test);
/// The options for which test_of() returns `test`, apart from its arguments. Defaults are left out.
[[nodiscard]] std::vector<std::string> options_of(const Test& test);

}  // namespace clio::maelstrom::cli
