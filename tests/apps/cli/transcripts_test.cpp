// Transcripts of the command line: every file of transcripts/ holds commands and, word by word, what they print and how they exit.
//
//     # a remark
//     $ clio check inputs/stale.history
//     what it prints, standard error included
//     [exit 1]
//
// Commands run in a shell with tests/apps/cli as the folder. Times are masked as TIME, escapes shown as <ESC>. CLIO_REWRITE_TRANSCRIPTS=1 writes
// what the program says now: read the difference before you commit it.
// An output may begin with `[a line with TEXT]` where CLI11 or the shell chooses the words.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "tests/apps/cli/shell.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

namespace fs = std::filesystem;

const fs::path kFolder = fs::path(test::source_dir()) / "tests" / "apps" / "cli";

std::vector<std::string> transcripts() {
  std::vector<std::string> names;
  for (const fs::directory_entry& entry : fs::directory_iterator(kFolder / "transcripts")) {
    if (entry.path().extension() == ".txt") names.push_back(entry.path().stem().string());
  }
  std::sort(names.begin(), names.end());
  return names;
}

/// What a command prints, and its exit status as the last line.
std::string run(const std::string& command) {
  const test::Printed printed = test::run_in_shell(command, kFolder);
  return printed.text + "[exit " + std::to_string(printed.status) + "]\n";
}

std::string with_free_wording(std::string output, std::string_view expected_line) {
  constexpr std::string_view kMark = "[a line with ";
  if (!expected_line.starts_with(kMark)) return output;
  const std::string_view text = expected_line.substr(kMark.size(), expected_line.size() - kMark.size() - 1);
  return output.find(text) < output.find('\n') ? output.replace(0, output.find('\n'), expected_line) : output;
}

class Transcripts : public testing::TestWithParam<std::string> {};

TEST_P(Transcripts, SayWhatTheProgramSays) {
  const fs::path path = kFolder / "transcripts" / (GetParam() + ".txt");
  std::ifstream file(path);
  std::stringstream expected, actual;
  expected << file.rdbuf();
  ASSERT_FALSE(expected.str().empty());
  bool in_output = false;
  for (std::string line; std::getline(expected, line);) {
    if (line.starts_with("$ ")) {
      const std::string_view rest = expected.view().substr(std::min(static_cast<std::size_t>(expected.tellg()), expected.view().size()));
      actual << line << '\n' << with_free_wording(run(line.substr(2)), rest.substr(0, rest.find('\n')));
      in_output = true;
    } else if (!in_output) {
      actual << line << '\n';
    }
    if (line.starts_with("[exit ")) in_output = false;  // what follows up to the next command is a remark
  }
  if (std::getenv("CLIO_REWRITE_TRANSCRIPTS") != nullptr) {
    std::ofstream(path) << actual.str();
  } else {
    EXPECT_EQ(actual.str(), expected.str()) << "to accept: CLIO_REWRITE_TRANSCRIPTS=1";
  }
}

INSTANTIATE_TEST_SUITE_P(All, Transcripts, testing::ValuesIn(transcripts()), [](const auto& param) {
  std::string name = param.param;
  std::replace_if(
      name.begin(), name.end(), [](char c) { return std::isalnum(static_cast<unsigned char>(c)) == 0; }, '_');
  return name;
});

}  // namespace
}  // namespace clio
