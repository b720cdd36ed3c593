#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "src/testing/maelstrom/command_line/words.hpp"
#include "src/testing/maelstrom/test.hpp"

// Interprets the options of `clio maelstrom test`. The functions throw UsageError for an invalid value.
namespace clio::maelstrom::cli {

inline constexpr const char* kUsualStore = "store";

struct Request {
  Test test;  ///< `test.seed` is the seed of the first run
  std::size_t test_count = 1, jobs = 1;
  std::string why_real;       ///< why the test runs in real time; empty if it is simulated
  std::string scenario_file;  ///< the contents of the --scenario file
  std::filesystem::path store = kUsualStore;
  std::chrono::milliseconds shrink_limit{0};
  bool log_stderr = false, log_net_send = false, log_net_recv = false;
  std::vector<std::string> warnings = {};  ///< warnings about arguments that may not do what the user intended
  // The following are set only when another Clio process starts this one. `record` is the file in which to write the run's result for that
  // process, and `into` is the run's directory. `locate` is the code of a finding whose first occurrence should be reported (record_of()).
  std::string record = {}, into = {}, locate = {};
};

/// Returns the test that the options describe, without its scenario. It does not check that the test can run.
[[nodiscard]] Test test_of(const Words& words);
/// Validates the options as far as that is possible without running the test. Picks a random seed if --seed is absent, and chooses the
/// runtime if --runtime is absent.
[[nodiscard]] Request request_of(const Words& words);
/// True unless the nodes have custom names. The usual names are n1 to n5 (Maelstrom's default), or n0, n1, ... for any number of nodes.
[[nodiscard]] bool has_usual_names(const Test& test);
/// The inverse of test_of(): returns the options that describe `test`. Default values and the nodes' arguments are omitted.
[[nodiscard]] std::vector<std::string> options_of(const Test& test);

}  // namespace clio::maelstrom::cli
