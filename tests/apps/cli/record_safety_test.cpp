// `record` and the gate leave a user's keys alone or warn first, and they write no password anywhere.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "base/text/shell_word.hpp"
#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

/// A store of one file for each key in the folder $1. It repeats its arguments on standard error, and says there when it writes.
constexpr const char* kFolderClient = R"sh(
echo "started with $*" >&2
while read -r line; do
  id=${line#*\"id\":} key=${line#*\"key\":\"} value=${line#*\"value\":}
  id=${id%%,*} file=$1/${key%%\"*}
  case $line in
    *write*) echo writing >&2; echo "${value%\}}" > "$file"; echo "{\"id\":$id,\"status\":\"ok\"}" ;;
    *) if [ -d "$file" ]; then echo "{\"id\":$id,\"status\":\"fail\"}"
       else echo "{\"id\":$id,\"status\":\"ok\",\"value\":$(cat "$file" 2>/dev/null || echo null)}"; fi ;;
  esac
done
)sh";

class RecordSafety : public testing::Test {
 protected:
  RecordSafety() { std::filesystem::create_directory(folder_ / "store"); }

  static std::string content_of(const std::filesystem::path& path) {
    std::ifstream file(path, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  [[nodiscard]] Said record(const std::string& arguments_of_client, const std::vector<std::string>& more = {}) const {
    std::vector<std::string> arguments{"record", "--client", client_ + arguments_of_client, "-o", folder_ / "run.jsonl"};
    for (const char* word : {"--clients", "1", "--keys", "1", "--ops", "4", "--read-ratio", "0", "--settle", "0", "--deadline", "30000000"})
      arguments.emplace_back(word);
    arguments.insert(arguments.end(), more.begin(), more.end());
    return run_clio(arguments);
  }
  [[nodiscard]] Said gate(const std::string& subjects) const {
    const std::string configuration = R"({"clio_gate": 1, "seeds": {"count": 1}, "keep": {"failing": 1, "sampled": 1},
        "workloads": {"small": {"ops": 10, "clients": 1, "keys": 1, "settle": 0, "deadline": 30000000}}, "subjects": [)";
    // A gate starts its own program for each run, so it cannot run inside the test's.
    const std::string command = shell_quoted(clio_program()) + " gate " +
                                shell_quoted(folder_.write("gate.json", configuration + subjects + "]}")) + " --out " +
                                shell_quoted(folder_ / "evidence") + " >" + shell_quoted(folder_ / "said") + " 2>&1";
    const int status = std::system(command.c_str());
    return {.status = WEXITSTATUS(status), .text = content_of(folder_ / "said")};
  }

  TemporaryFolder folder_;
  const std::string client_ = "sh " + folder_.write("client.sh", kFolderClient) + " " + (folder_ / "store");
};

TEST_F(RecordSafety, WithAnEmptyPrefixWarnsBeforeItOverwritesAForeignValue) {
  (void)folder_.write("store/k0", "\"Alice\"");
  const Said said = record("", {"--key-prefix", ""});
  EXPECT_EQ(said.status, 0) << said.text;
  EXPECT_LT(said.text.find("warning: this run overwrites values that Clio did not write: k0 (\"Alice\")"), said.text.find("writing"))
      << said.text;
  const Said again = record("", {"--key-prefix", ""});
  EXPECT_EQ(again.text.find("warning"), std::string::npos) << again.text;
  EXPECT_NE(again.text.find("that an earlier run probably wrote: k0"), std::string::npos) << again.text;
}

TEST_F(RecordSafety, WarnsOfAKeyThatCannotBeRead) {
  std::filesystem::create_directory(folder_ / "store/k0");
  const Said said = record("", {"--final-reads", "no", "--key-prefix", ""});
  EXPECT_LT(said.text.find("warning: this run overwrites keys that could not be read: k0"), said.text.find("writing")) << said.text;
}

TEST_F(RecordSafety, APrefixLeavesOtherKeysAlone) {
  const std::string mine = folder_.write("store/k0", "\"Alice\"");
  const Said said = record("", {"--key-prefix", "test-"});
  EXPECT_EQ(said.status, 0) << said.text;
  EXPECT_EQ(said.text.find("overwrites"), std::string::npos) << said.text;
  EXPECT_EQ(content_of(mine), "\"Alice\"");
  EXPECT_NE(content_of(folder_ / "run.jsonl").find(R"("key":"test-k0-)"), std::string::npos);
}

TEST_F(RecordSafety, APasswordIsInNoHistoryAndNoMessage) {
  const Said said = record(" --password hunter2");
  EXPECT_EQ(said.status, 0) << said.text;
  EXPECT_NE(said.text.find("started with"), std::string::npos) << said.text;
  EXPECT_NE(content_of(folder_ / "run.jsonl").find("--password ***"), std::string::npos);
  std::string all = said.text + content_of(folder_ / "run.jsonl");
  for (std::vector<std::string> wrong :
       std::vector<std::vector<std::string>>{{"--system", "postgres://me:hunter2@db", "--launch"},
                                             {"--system", "redis", "--at", "me:hunter2@127.0.0.1:x"},
                                             {"--system", "postgres", "--connection", "password=hunter2"}}) {
    wrong.insert(wrong.begin(), {"record", "-o", "-"});
    const Said refused = run_clio(wrong);
    EXPECT_EQ(refused.status, 2) << refused.text;
    all += refused.text;
  }
  EXPECT_EQ(all.find("hunter2"), std::string::npos) << all;
}

TEST_F(RecordSafety, APasswordIsNowhereInAGatesEvidence) {
  const Said said = gate(R"({"name": "client", "keeps": ["linearizable"], "Client": ")" + client_ + R"( 'password=hunter2'"},
      {"name": "command", "keeps": ["linearizable"], "command": "echo --token \"hunter2\" {out}; exit 1"})");
  std::string all = said.text + run_clio({"gate", "--recheck", folder_ / "evidence/latest"}).text;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_ / "evidence")) {
    if (entry.is_regular_file()) all += content_of(entry.path());
  }
  EXPECT_NE(all.find(R"("hides_password": true)"), std::string::npos) << said.text;
  EXPECT_EQ(all.find("hunter2"), std::string::npos) << all.substr(all.find("hunter2") - 100, 200);
}

TEST_F(RecordSafety, AGateOverwritesKeysOnlyWithAnEmptyPrefixAndReportsThat) {
  const std::string mine = folder_.write("store/k0", "\"Alice\"");
  const std::string subject = R"({"name": "client", "keeps": ["linearizable"], "client": ")" + client_ + "\"";
  EXPECT_EQ(gate(subject + "}").status, 0);
  EXPECT_EQ(content_of(mine), "\"Alice\"");
  const Said said = gate(subject + R"(, "key_prefix": ""})");
  EXPECT_NE(said.text.find("(\"Alice\")"), std::string::npos) << said.text;
}

}  // namespace
}  // namespace clio::test
