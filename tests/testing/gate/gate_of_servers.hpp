#pragma once

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <nlohmann/json.hpp>
#include <sstream>

#include "base/text/shell_word.hpp"
#include "src/simulator/tracer/simulator.hpp"
#include "src/testing/gate/results/result.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/gate/files.hpp"

namespace clio::gate {

/// A fixture that runs `clio gate` in a project directory. The store under test is tests/testing/gate/tiny_store.py.
class GateOfServers : public testing::Test {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists("/usr/bin/python3")) GTEST_SKIP() << "/usr/bin/python3 is missing";
    try {
      (void)tracer::Simulator::make(
          {.seed = 1, .data_folder = root_.path().string(), .fate = {}, .arrived = {}, .unlisted = {}, .interrupted = {}, .call_log = {}});
    } catch (const tracer::Error& error) {
      GTEST_SKIP() << error.what();
    }
    root_.write("a project/tiny_store.py", text_of(clio::test::source_dir() + "/tests/testing/gate/tiny_store.py"));
  }

  void set_flaws(const std::string& flaws) {
    subject()["server"] = "exec /usr/bin/python3 -S tiny_store.py server {port} {folder} " + flaws;
  }
  nlohmann::json& subject() { return config_["subjects"][0]; }

  /// Runs a command in the project directory and returns its exit status. The command's output is then available from said().
  int shell(const std::string& command) const {
    const std::string line = "cd " + shell_quoted(project_.string()) + " && clio=" + shell_quoted(clio::test::clio_program()) + " && { " +
                             command + "\n} >" + shell_quoted(root_ / "said") + " 2>&1";
    const int status = std::system(line.c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }
  [[nodiscard]] std::string said() const { return text_of(root_.path() / "said"); }

  int gate(const std::string& arguments = "gate.json") const {
    root_.write("a project/gate.json", config_.dump());
    return shell("\"$clio\" gate " + arguments);
  }
  [[nodiscard]] std::filesystem::path latest() const { return project_ / "clio-gate/latest"; }
  [[nodiscard]] GateResult result() const { return read_result(text_of(latest() / "result.json")).value(); }
  [[nodiscard]] Failure failure() const { return result().cases.at(0).failures.at(0); }

  /// Suppresses the failures of the last gate as a user would: copies the suggested `known` entries into the subject's configuration.
  void paste() {
    const std::string text = summary(), fence = "```json\n";
    for (std::size_t at = text.find(fence); at != std::string::npos; at = text.find(fence, at)) {
      at += fence.size();
      subject()["known"].push_back(nlohmann::json::parse(text.substr(at, text.find('\n', at) - at)));
    }
  }
  [[nodiscard]] std::string summary() const { return text_of(latest() / "summary.md"); }
  [[nodiscard]] bool has_advised(const std::string& text) const { return summary().contains(text); }
  /// True if the last output contains `text`, regardless of line wrapping.
  [[nodiscard]] bool has_said(const std::string& text) const {
    std::istringstream words(said());
    std::string flat;
    for (std::string word; words >> word;) flat += " " + word;
    return flat.contains(text) || said().contains(text);
  }

  /// Returns the result as JSON, without the elapsed time, the directory and the commands, which vary between runs.
  [[nodiscard]] std::string findings() const {
    GateResult all = result();
    all.folder.clear(), all.elapsed_ms = 0;
    for (CaseResult& one : all.cases) {
      for (Failure& kept : one.failures) kept.command.clear();
    }
    return result_json(all);
  }

  clio::test::TemporaryFolder root_;
  std::filesystem::path project_ = root_.path() / "a project";
  nlohmann::json config_ = nlohmann::json::parse(R"({
    "clio_gate": 1, "seeds": {"count": 1}, "run_twice": 0, "keep": {"failing": 1, "sampled": 0},
    "workloads": {"w": {"ops": 20, "clients": 1, "keys": 2, "think": 200000}},
    "subjects": [{"name": "tiny", "client": "exec /usr/bin/python3 -S tiny_store.py client {ports}", "nodes": 1,
                  "keeps": ["linearizable"]}]})");
  static constexpr const char* kCrashes = "crash,pause,delay,disk,crash_every=1000000,crash_for=300000,pause_for=300000";
};

}  // namespace clio::gate
