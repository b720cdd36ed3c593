// A run from a snapshot has the bytes of the plain run, whatever language the servers are written in. At night, CLIO_COUNT asks for more
// branches, and adds ZooKeeper.
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <ostream>

#include "base/text/shell_word.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/second_run.hpp"
#include "src/testing/search/when.hpp"
#include "src/testing/subjects/servers.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::run {
namespace {

struct BranchedStore {
  std::string language, program;  ///< without a program, it is ZooKeeper
  std::string faults = "all";
};
std::ostream& operator<<(std::ostream& out, const BranchedStore& store) { return out << store.language; }

std::vector<BranchedStore> branched_stores() {
  const std::string built = std::filesystem::path(test::clio_program()).parent_path() / "clio-small-store-";
  std::vector<BranchedStore> all{
      {"Python", "/usr/bin/python3 " + shell_quoted(test::source_dir() + "/tests/simulator/servers/stores/store.py")},
      {"Go", shell_quoted(built + "go")},
      {"Cpp", shell_quoted(built + "cpp")},
      {"GoWithHeldThreads", shell_quoted(built + "go"), "all,threads"},
      {"CppWithHeldThreads", shell_quoted(built + "cpp"), "all,threads"}};
  if (std::getenv("CLIO_COUNT") != nullptr) all.push_back({"Java", ""});
  return all;
}

class Branches : public testing::TestWithParam<BranchedStore> {
 protected:
  void SetUp() override {
    if (const std::string& why = test::why_no_simulator(); !why.empty()) GTEST_SKIP() << why;
    const std::string& program = GetParam().program;
    if (!program.empty() && std::system(("command -v " + program + " >/dev/null").c_str()) != 0) GTEST_SKIP() << program << " is missing";
    setenv("CLIO_SNAPSHOTS", "always", 1);
    folder_.write("clio", "#!/bin/sh\nprintf x >>\"$0.starts\"\nexec " + shell_quoted(test::clio_program()) + " \"$@\"\n");
    std::filesystem::permissions(folder_ / "clio", std::filesystem::perms::owner_all);

    ServersToRun servers{.system = program.empty() ? "zookeeper" : ""};
    if (!program.empty()) {
      servers.server = "exec " + program + " {id} {folder} {ports}";
      servers.client =
          "exec /usr/bin/python3 " + shell_quoted(test::source_dir() + "/tests/simulator/servers/stores/client.py") + " {ports}";
    }
    TestDescription test = description_of(servers, RuntimeKind::sim);
    Scenario& config = test.scenario;
    config.nodes = program.empty() ? 3 : 2;
    config.workload.sessions = 2, config.workload.operations = 40, config.workload.think = 100 * kMillisecond;
    config.faults =
        faults_of_servers(GetParam().faults + ",crash_every=700ms,crash_for=300ms,pause_for=200ms,partition_for=300ms", RuntimeKind::sim)
            .value();
    subject_.emplace(test);
    snapshots_ = subject_->snapshots(1);
  }
  void TearDown() override { unsetenv("CLIO_SNAPSHOTS"); }

  RunRecord run(const Scenario& scenario, const std::string& name, std::optional<Time> branch_before = {}) {
    std::filesystem::remove_all(folder_ / name), std::filesystem::create_directory(folder_ / name);
    if (!branch_before) return subject_->run(scenario, {.folder = folder_ / name, .program = test::clio_program()});
    return subject_->run(
        scenario, {.folder = folder_ / name, .program = folder_ / "clio", .snapshots = snapshots_.get(), .shared_until = *branch_before});
  }
  void expect_like_plain(const Scenario& scenario, Time branch_before) {
    ASSERT_EQ(run(scenario, "branch", branch_before).why_unfinished(), nullptr) << file_text(folder_.path() / "branch" / kOutputFile);
    EXPECT_EQ(first_difference(folder_ / "plain", folder_ / "branch", {}), "") << "seed " << scenario.seed << " before " << branch_before;
  }
  [[nodiscard]] std::size_t starts() const { return file_text(folder_ / "clio.starts").size(); }

  test::TemporaryFolder folder_;
  std::optional<ServersSubject> subject_;
  std::unique_ptr<KeptSnapshots> snapshots_;
};

TEST_P(Branches, InTheMiddleOfFaultsEqualThePlainRun) {
  constexpr std::size_t kBranchesOfSeed = 4;
  const char* const count = std::getenv("CLIO_COUNT");
  const std::size_t cost = GetParam().program.empty() ? 5 : 1;  // ZooKeeper gets fewer branches
  const std::size_t seeds = count == nullptr ? 1 : std::max<std::size_t>(1, std::stoul(count) / kBranchesOfSeed / cost);
  for (std::uint64_t seed = 7, branched = 0; branched < seeds; ++seed) {
    ASSERT_LT(seed, 7 + 2 * seeds) << "most runs have no fault";
    const Scenario scenario = subject_->draw(seed);
    const std::vector<Fault> faults = run(scenario, "plain").schedule;
    if (faults.empty()) continue;
    ++branched;
    for (std::size_t i = 0; i < kBranchesOfSeed; ++i) {
      const Fault& fault = faults[i * faults.size() / kBranchesOfSeed];
      expect_like_plain(scenario, (fault.at + fault.until) / 2);
    }
  }
  EXPECT_EQ(starts(), seeds);
}

TEST_P(Branches, WithOtherEndingsEqualThePlainRunsOfTheirScenarios) {
  const Scenario whole = as_run(subject_->draw(7), run(subject_->draw(7), "plain"));
  Scenario fewer_calls = whole, fewer_faults = whole, other_seed = subject_->draw(8);
  fewer_calls.plan->erase(fewer_calls.plan->begin() + 30);
  fewer_faults.schedule->erase(fewer_faults.schedule->begin());
  other_seed.start_seed = 7;
  for (const Scenario& other : {fewer_calls, random_ending(whole, kSecond, Random(1)), fewer_faults, other_seed}) {
    run(other, "plain");
    expect_like_plain(other, same_until(whole, other));
  }
  EXPECT_EQ(starts(), 1U);
}

TEST_P(Branches, ComeFromAScenarioThatMakesTheDrawnRunAgain) {
  const char* const count = std::getenv("CLIO_COUNT");
  const auto operations = [this](const std::string& name) {
    const std::string history = file_text(folder_.path() / name / subject_->traits().files.history);
    return history.substr(history.find('\n'));  // the first line has the command
  };
  for (std::uint64_t seed = 7; seed <= 7 + (count == nullptr ? 0 : std::stoul(count) / 10); ++seed) {
    const Scenario scenario = subject_->draw(seed);
    const RunRecord drawn = run(scenario, "drawn"), again = run(as_run(scenario, drawn), "again");
    EXPECT_EQ(drawn.held.empty(), GetParam().faults == "all");
    EXPECT_EQ(again.held.size(), drawn.held.size());
    EXPECT_EQ(operations("again"), operations("drawn")) << "seed " << seed;
  }
}

INSTANTIATE_TEST_SUITE_P(Stores, Branches, testing::ValuesIn(branched_stores()), [](const auto& store) { return store.param.language; });

TEST(SamePast, EndsAtTheFirstCallOrFaultThatDiffers) {
  const Scenario one{.plan = Plan{{.at = 10}, {.at = 40}, {.at = 90}}, .schedule = std::vector<Fault>{{.at = 20, .until = 60}}};
  const auto until = [&](const std::function<void(Scenario&)>& change) {
    Scenario other = one;
    change(other);
    EXPECT_EQ(same_until(one, other), same_until(other, one));
    return same_start(one, other) ? same_until(one, other) : -1;
  };
  EXPECT_EQ(until([](Scenario&) {}), kAlways);
  EXPECT_EQ(until([](Scenario& other) { other.plan->at(1).key = 1; }), 40);
  EXPECT_EQ(until([](Scenario& other) { other.plan->pop_back(); }), 40) << "it heals after its last call";
  EXPECT_EQ(until([](Scenario& other) { other.schedule->clear(); }), 20);
  EXPECT_EQ(until([](Scenario& other) { other.schedule->front().until = 50; }), 50);
  EXPECT_EQ(until([](Scenario& other) { other.reseed = {30, 5}; }), 30);
  EXPECT_EQ(until([](Scenario& other) { other.faults.loss = 0.5; }), 0);
  EXPECT_EQ(until([](Scenario& other) { other.seed = 2, other.start_seed = 1; }), 0);
  EXPECT_EQ(until([](Scenario& other) { other.seed = 2; }), -1);
  EXPECT_EQ(until([](Scenario& other) { other.nodes = 5; }), -1);
  EXPECT_EQ(until([](Scenario& other) { other.workload.scans = true; }), -1);
  EXPECT_EQ(until([](Scenario& other) { other.faults.skew_max = 1; }), -1);
  EXPECT_EQ(until([](Scenario& other) { other.faults.pause_every = 1; }), 0);
}

}  // namespace
}  // namespace clio::run
