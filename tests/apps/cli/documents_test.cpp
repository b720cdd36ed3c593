// The documents show what the program does: each command in their blocks of code, indented or fenced, is run as it stands there.
//
//     $ clio check -m linearizable docs/examples/stale_read.jsonl      # exit 1
//     what it prints; a line of three dots stands for any lines
//
// A command that shows no output only has to exit as told: with 0, unless a comment tells another status.

#include <fnmatch.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "tests/apps/cli/shell.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

namespace fs = std::filesystem;

struct Example {
  std::size_t line;
  std::string command, output;
};

std::vector<Example> examples(const fs::path& document) {
  std::vector<Example> found;
  std::ifstream file(document);
  bool fenced = false, running = false;  // running: what follows is printed by the last command
  std::string line;
  for (std::size_t number = 1; std::getline(file, line); ++number) {
    if (line.starts_with("```")) {
      fenced = !fenced;
      running = false;
      continue;
    }
    if (!fenced && !line.empty() && !line.starts_with("    ")) running = false;
    const std::string code = fenced || line.empty() ? line : line.starts_with("    ") ? line.substr(4) : "";
    if (code.starts_with("$ ")) {
      found.push_back({number, code.substr(2), ""});
      running = true;
    } else if (running) {
      found.back().output += code + "\n";
    }
  }
  for (Example& example : found) {
    while (example.output.ends_with("\n\n") || example.output == "\n") example.output.pop_back();
  }
  return found;
}

/// Whether `text` is what `shown` says, with lines left out where that has three dots.
bool shows(const std::string& shown, const std::string& text) {
  std::string pattern = "\n" + masked(shown);
  for (const char* special : {"\\", "*", "?", "["}) pattern = replaced(pattern, special, std::string("\\") + special);
  for (const char* dots : {"\n...", "\n  ...", "\n    ..."}) pattern = replaced(pattern, std::string(dots) + "\n", "*\n");
  return fnmatch(pattern.c_str(), ("\n" + text).c_str(), 0) == 0;
}

/// Shrinking a run of servers takes half a minute, and the gate's own tests cover it.
void limit_shrinking(const fs::path& configuration) {
  nlohmann::json config = nlohmann::json::parse(std::ifstream(configuration));
  config["limits"]["shrink"] = 1;
  std::ofstream(configuration) << config;
}

TEST(ConvertersOfTheManual, KeepWhatDecidesTheVerdict) {
  std::ostringstream page;
  page << std::ifstream(fs::path(source_dir()) / "adapters/table/README.md").rdbuf();
  const std::string text = page.str();
  for (const auto& [fence, program] : {std::pair<std::string, std::string>("```jq\n", "jq -cf"), {"```python\n", "python3"}}) {
    const TemporaryFolder folder;
    const std::size_t begin = text.find(fence) + fence.size();
    const fs::path script = folder.write("convert", text.substr(begin, text.find("```", begin) - begin));
    for (const auto& [reply, status] : {std::pair<std::string, int>("+OK", 1), {"-ERR", 0}}) {
      const std::string log = folder.write("log", R"({"who":"ann","request":"SET x 1","reply":")" + reply + R"(","span":[0,5]}
{"who":"bob","request":"GET x","reply":null,"span":[6,7]}
{"who":"bob","request":"GET x","reply":"1","span":[8,9]})");
      const Printed printed = run_in_shell(program + " convert <" + log + " | clio check -m linearizable -", script.parent_path());
      EXPECT_EQ(printed.status, status) << printed.text;
    }
  }
}

class Documents : public testing::TestWithParam<const char*> {};

TEST_P(Documents, ShowWhatTheProgramDoes) {
  const fs::path root = source_dir(), folder = fs::path(binary_dir()) / "tests" / "documents" / fs::path(GetParam()).stem();
  fs::remove_all(folder);
  fs::create_directories(folder);
  for (const char* seen : {"docs", "histories"}) fs::create_directory_symlink(root / seen, folder / seen);
  const std::vector<Example> all = examples(root / GetParam());
  EXPECT_FALSE(all.empty());
  for (const Example& example : all) {
    const bool simulates = example.command.contains(" --server ") || example.command.starts_with("clio maelstrom test");
    if (simulates && !why_no_simulator().empty()) GTEST_SKIP() << why_no_simulator();
    if (example.command.starts_with("clio gate gate.json")) limit_shrinking(folder / "gate.json");
    const std::size_t told = example.command.find("# exit ");
    const Printed printed = run_in_shell(replaced(example.command, " -- --bug ", " --shrink-limit 3s -- --bug "), folder);
    EXPECT_EQ(printed.status, told == std::string::npos ? 0 : std::stoi(example.command.substr(told + 7)))
        << GetParam() << ":" << example.line << "\n"
        << printed.text;
    EXPECT_TRUE(example.output.empty() || shows(example.output, printed.text)) << GetParam() << ":" << example.line << " shows\n"
                                                                               << example.output << "but it prints\n"
                                                                               << printed.text;
  }
}

INSTANTIATE_TEST_SUITE_P(All, Documents,
                         testing::Values("README.md", "docs/usage.md", "docs/models.md", "docs/store.md", "docs/protocols.md",
                                         "docs/own-server.md", "docs/maelstrom.md", "docs/gate.md", "docs/try.md", "docs/runs.md",
                                         "docs/known.md", "docs/objects.md", "docs/version-order.md", "docs/certificates.md",
                                         "docs/differences.md"),
                         [](const auto& param) { return replaced(fs::path(param.param).stem().string(), "-", "_"); });

}  // namespace
}  // namespace clio::test
