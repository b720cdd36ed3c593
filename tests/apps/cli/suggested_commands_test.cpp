// A suggested command asks the same question as the command that the user ran.
#include <gtest/gtest.h>

#include <regex>
#include <string>
#include <vector>

#include "src/apps/cli/options/parsed_command.hpp"
#include "tests/apps/cli/shell.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

class SuggestedCommands : public testing::Test {
 protected:
  SuggestedCommands() {
    // If the read succeeded, only its version shows that it is stale.
    folder_.write("log.csv",
                  "client,op,value,start,end,version,status\n"
                  "a,put,on,10,11,1,ok\na,put,off,12,13,2,ok\na,put,on,14,15,3,ok\nb,get,on,30,31,1,replayed\n");
  }

  [[nodiscard]] Printed run(const std::string& command) const { return run_in_shell(command, folder_.path()); }

  /// Returns the command that Clio suggests after the words `condition`, or else the whole output.
  [[nodiscard]] std::string suggestion(const std::string& command, const std::string& condition) const {
    const std::string text = run(command).text;
    std::smatch match;
    return std::regex_search(text, match, std::regex(condition + ": (.*)")) ? match.str(1) : text;
  }

  TemporaryFolder folder_;
};

TEST_F(SuggestedCommands, KeepAViolation) {
  for (const std::string options : {"-m linearizable --version-order", "-m bounded-staleness --version-order --staleness 5"}) {
    const std::string command = suggestion("clio check " + options + " log.csv", "succeeded");
    EXPECT_EQ(command, "clio check --columns ok=replayed " + options + " log.csv");
    EXPECT_EQ(run(command).status, 1) << command;
  }
}

TEST_F(SuggestedCommands, RepeatTheUsersCommandWithItsArguments) {
  EXPECT_EQ(suggestion("clio stats log.csv --staleness 5 --columns process=client", "succeeded"),
            "clio stats --columns process=client,ok=replayed --staleness 5 log.csv");
  EXPECT_EQ(suggestion("clio draw -m causal --from -3 log.csv", "succeeded"),
            "clio draw --columns ok=replayed -m causal --from=-3 log.csv");
  EXPECT_EQ(suggestion("clio convert --version-order - 'new log.jsonl' <log.csv", "succeeded"),
            "clio convert --columns ok=replayed --version-order FILE 'new log.jsonl'");
}

TEST_F(SuggestedCommands, NameOneOfSeveralHistoriesButAllJoinedFiles) {
  folder_.write("other.csv", "client,op,value,start,end,version,status\nc,get,on,20,21,3,ok\n");
  EXPECT_EQ(suggestion("clio check -m linearizable --version-order --junit all.xml other.csv log.csv", "succeeded"),
            "clio check --columns ok=replayed -m linearizable --version-order log.csv");
  EXPECT_EQ(suggestion("clio check -m linearizable --version-order --join other.csv log.csv", "succeeded"),
            "clio check --columns ok=replayed -m linearizable --version-order --join other.csv log.csv");
  EXPECT_NE(run("clio check --initial on other.csv other.csv").text.find("Run 'clio check --initial on FILE'"), std::string::npos);
}

TEST_F(SuggestedCommands, KeepTheOptionsIfTheFileMustBeUnpackedOrTheCommandIsMissing) {
  folder_.write("log.bz2", "BZh91AY&SY");
  EXPECT_EQ(suggestion("clio check -m causal --no-future-reads log.bz2", "Run"),
            "bzip2 -dc log.bz2 | clio check -m causal --no-future-reads -");
  EXPECT_NE(run("clio log.csv --version-order").text.find("did you mean clio check log.csv --version-order?"), std::string::npos);
}

TEST(ParsedCommand, KeepsOptionsThatItHasNeverSeen) {
  CLI::App program;
  CLI::App& command = *program.add_subcommand("future");
  command.add_flag("--strict");
  command.add_flag("--unused");
  command.add_option("--zone")->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  command.add_option("--seeds");
  command.add_option("PATH");
  program.parse("future in.csv --zone a --zone 'b c' --seeds 3 --strict");
  EXPECT_EQ(parsed_command(command).text(), "clio future --strict --zone a --zone 'b c' --seeds 3 in.csv");
  EXPECT_EQ(command_for_other_seeds(parsed_command(command)), "clio future --strict --zone a --zone 'b c' in.csv");
}

}  // namespace
}  // namespace clio::test
