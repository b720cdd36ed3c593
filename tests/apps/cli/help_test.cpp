// What every help has in common. The words themselves are in transcripts/help.txt and transcripts/usage.txt.

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <regex>
#include <sstream>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "src/apps/cli/help/short_help.hpp"
#include "tests/apps/cli/run_clio.hpp"

namespace clio {
namespace {

/// "", for the program itself, then the commands that the manual page has, then the hidden ones.
std::vector<std::string> commands_with_help() {
  std::vector<std::string> commands{""};
  std::istringstream manual(test::run_clio({"man"}).text);
  for (std::string line; std::getline(manual, line);) {
    std::erase(line, '\\');
    if (line.starts_with(".SS ")) commands.push_back(line.substr(4));
  }
  commands.insert(commands.end(), {"completion", "man"});
  return commands;
}

/// A command's name may be several words, or none.
test::Said said_with_option(const std::string& command, const std::string& option) {
  std::istringstream words(command + " " + option);
  return test::run_clio({std::istream_iterator<std::string>(words), {}});
}

std::string help_of(const std::string& command) {
  const test::Said said = said_with_option(command, "--help");
  EXPECT_EQ(said.status, 0) << command;
  return said.text;
}

/// The text with each run of spaces and line breaks as one space.
std::string unwrapped_help(const std::string& text) {
  std::istringstream words(text);
  std::string line;
  for (std::string word; words >> word;) line += word + " ";
  return line;
}

TEST(Help, HasAtMost100ColumnsInEveryLine) {
  const std::vector<std::string> commands = commands_with_help();
  ASSERT_GE(commands.size(), 17U);
  for (const std::string& command : commands) {
    std::istringstream help(help_of(command));
    for (std::string line; std::getline(help, line);) {
      EXPECT_LE(line.size(), 100U) << command << ": " << line;
      EXPECT_FALSE(line.ends_with(' ')) << command << ": " << line;
    }
  }
}

TEST(Help, FitsOnOneScreenWithTheShortOption) {
  for (const std::string& command : commands_with_help()) {
    const test::Said said = said_with_option(command, "-h");
    EXPECT_EQ(said.status, 0) << command;
    EXPECT_LE(std::ranges::count(said.text, '\n'), 40) << said.text;
    EXPECT_NE(said.text.find("\nExamples:\n"), std::string::npos) << said.text;
    for (const std::string_view option : usual_options(command)) {
      const std::regex row("\n  (-., |    )(--[a-z]+, )?" + std::string(option) + "[ \n]");
      EXPECT_TRUE(std::regex_search(said.text, row)) << command << " has no option " << option;
    }
  }
}

TEST(Help, IsAlsoACommand) {
  for (const std::string& command : commands_with_help()) EXPECT_EQ(said_with_option("help", command).text, help_of(command));
  EXPECT_EQ(said_with_option("help gate", "--out").text, help_of("gate"));
  EXPECT_EQ(said_with_option("help", "client").status, 0);
  EXPECT_EQ(said_with_option("help", "chek").status, 2);
}

TEST(Help, HasExamplesAndTheExitStatusesOfEachCommand) {
  for (const std::string& command : commands_with_help()) {
    const std::string help = help_of(command);
    const std::size_t examples = help.find("\nExamples:\n");
    const std::size_t statuses = help.find("\nExit status");
    EXPECT_LT(help.find("clio " + command, examples), statuses) << command;
    const int bad_usage = command.starts_with("maelstrom") ? 254 : 2, internal = command.starts_with("maelstrom") ? 255 : 4;
    for (const int status : {0, bad_usage, internal}) {
      EXPECT_NE(help.find("\n  " + std::to_string(status) + "  ", statuses), std::string::npos) << command;
    }
    EXPECT_EQ(said_with_option(command, "--no-such-option").status, bad_usage) << command;
  }
}

TEST(Help, OfRecordBeginsWithOwnServersAndShowsTheProtocolsSettingsOnRequest) {
  const std::string usual = help_of("record"), all = said_with_option("record", "--help-all").text;
  EXPECT_NE(usual.find("[OPTIONS]\n\nExamples:\n  clio record --server"), std::string::npos);
  EXPECT_NE(usual.find(".json\n\nYour own server:\n      --server COMMAND"), std::string::npos);
  for (const char* option : {"--read-quorum", "--heartbeat"}) {
    EXPECT_EQ(usual.find(option), std::string::npos);
    EXPECT_NE(all.find(option), std::string::npos);
  }
}

TEST(Help, HasNoWordsOfTheParser) {
  for (const std::string& command : commands_with_help()) {
    const std::string help = help_of(command);
    for (const char* word : {"Excludes:", "Needs:", "REQUIRED", "Positionals", "SUBCOMMAND", ":INT"}) {
      EXPECT_EQ(help.find(word), std::string::npos) << command << ": " << word;
    }
  }
}

TEST(Help, StatesTheDefaultsOfEachWayToRecordAsTheManualDoes) {
  const std::string deadline = "2s with --client or --system)";
  EXPECT_NE(unwrapped_help(help_of("record")).find(deadline), std::string::npos);
  std::string manual = test::run_clio({"man"}).text;
  std::erase(manual, '\\');
  EXPECT_NE(manual.find(deadline), std::string::npos);
}

TEST(Help, OfConvertListsAllFormats) {
  const std::string help = help_of("convert");
  for (const Format& format : formats()) EXPECT_NE(help.find("\n  " + std::string(format.id) + " "), std::string::npos) << format.id;
}

TEST(Help, NamesTheFormatThatAnExtensionOrAToolStandsFor) {
  const auto said_of = [](const std::string& name) { return test::run_clio({"check", "--format", name, "-"}).text; };
  EXPECT_EQ(said_of("jsonl"), "clio: unknown format \"jsonl\"; did you mean native?\n");
  EXPECT_EQ(said_of("knossos"), "clio: unknown format \"knossos\"; did you mean jepsen-edn?\n");
}

}  // namespace
}  // namespace clio
