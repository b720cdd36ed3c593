// One seed gives the same bytes, whatever language the servers are written in. The small stores log clocks, random numbers, process ids,
// addresses and file times, so a leak of the simulator shows here. scripts/replay.py makes many more runs at night.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <ostream>
#include <string>

#include "base/text/shell_word.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

struct SmallStore {
  std::string language, program, arguments;
};
std::ostream& operator<<(std::ostream& out, const SmallStore& store) { return out << store.language; }

class Replay : public testing::TestWithParam<SmallStore> {
 protected:
  using Files = std::map<std::string, std::string>;

  void SetUp() override {
    if (const std::string& why = why_no_simulator(); !why.empty()) GTEST_SKIP() << why;
    if (shell("command -v " + GetParam().program) != 0) GTEST_SKIP() << GetParam().language << " is not installed";
  }

  /// Records a run from a new copy of the stores' folder, and returns the history, the trace and the logs.
  Files record(const std::string& copy, int seed) {
    const std::filesystem::path place = folder_ / copy, results = folder_ / (copy + "-results");
    std::filesystem::create_directories(place);
    std::filesystem::create_directories(results);
    std::filesystem::copy(source_dir() + "/tests/simulator/servers/stores", place);
    const int status =
        shell("cd " + shell_quoted(place.string()) + " && clio record --server '" + GetParam().program + GetParam().arguments +
              " {id} {folder} {ports}' --client 'python3 client.py {ports}' --nodes 2 --clients 2 --ops 40 --think 100000" +
              " --faults all,crash_every=500000,crash_for=300000,pause_for=200000,partition_for=300000 --seed " + std::to_string(seed) +
              " -o " + shell_quoted((results / "history").string()) + " --trace " + shell_quoted((results / "trace").string()) +
              " --folder " + shell_quoted((results / "run").string()));
    EXPECT_EQ(status, 0) << content_of(folder_ / "output");
    Files files;
    for (const char* name : {"history", "trace", "run/logs/n0-server.log", "run/logs/n1-server.log"}) {
      files[name] = content_of(results / name);
      EXPECT_FALSE(files[name].empty()) << name;
    }
    return files;
  }

 private:
  int shell(const std::string& command) {
    const std::string programs = std::filesystem::path(clio_program()).parent_path().string();
    const std::string line =
        "PATH=" + shell_quoted(programs) + ":/usr/bin:$PATH; { " + command + "; } >" + shell_quoted(folder_ / "output");
    const int status = std::system((line + " 2>&1").c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }
  static std::string content_of(const std::filesystem::path& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  TemporaryFolder folder_;
};

TEST_P(Replay, OneSeedGivesTheSameBytesFromAnyFolderAndAnotherSeedDoesNot) {
  const Files first = record("a", 7);
  EXPECT_NE(first.at("trace").find("\"stopped\""), std::string::npos) << "no server crashed";
  for (const char* copy : {"b", "a/much/longer path/than the first"}) {
    for (const auto& [name, content] : record(copy, 7)) EXPECT_EQ(content, first.at(name)) << name << " from " << copy;
  }
  for (const auto& [name, content] : record("c", 8)) EXPECT_NE(content, first.at(name)) << name;
}

INSTANTIATE_TEST_SUITE_P(SmallStores, Replay,
                         testing::Values(SmallStore{"Python", "python3", " store.py"}, SmallStore{"Go", "clio-small-store-go", ""},
                                         SmallStore{"Node", "node", " store.mjs"}, SmallStore{"Cpp", "clio-small-store-cpp", ""}),
                         [](const auto& store) { return store.param.language; });

}  // namespace
}  // namespace clio::test
