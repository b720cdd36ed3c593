// What every subject that repeats must do, tried on the included store, on servers and on Maelstrom's nodes.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "base/text/shell_word.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/record/description_json.hpp"
#include "src/testing/saved_runs/replay_command.hpp"
#include "src/testing/search/file_text.hpp"
#include "src/testing/search/second_run.hpp"
#include "src/testing/search/seeds.hpp"
#include "src/testing/subjects/included_store.hpp"
#include "src/testing/subjects/maelstrom_nodes.hpp"
#include "src/testing/subjects/servers.hpp"
#include "src/testing/subjects/shell_run.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/search/made_up_subject.hpp"

namespace clio::run {
namespace {

std::unique_ptr<Subject> subject_called(const std::string& name) {
  const std::string python = "/usr/bin/python3 -S " + shell_quoted(test::source_dir()) + "/tests/";
  if (name == "store") {
    store::RunConfig config = default_config(*store::protocol_named("quorum"));
    config.faults = *faults_named("all");
    return std::make_unique<IncludedStore>(config);
  }
  if (name == "nodes") {
    return std::make_unique<MaelstromNodes>(
        "-w txn-list-append --node-count 1 --time-limit 1 --rate 20 --nemesis pause --nemesis-interval 0.1 --bin /usr/bin/python3 -- -S " +
            shell_quoted(test::source_dir()) + "/tests/testing/maelstrom/nodes/node.py txn-list-append",
        RuntimeKind::sim, Reading());
  }
  TestDescription test =
      description_of({.server = python + "scripts/object_store.py server {port}" + (name == "registers" ? "" : " --collections"),
                      .client = python + "scripts/object_store.py client {ports}"},
                     RuntimeKind::sim);
  Scenario& config = test.scenario;
  config.nodes = 1;
  config.workload = {.sessions = 2, .operations = 20, .think = 50 * kMillisecond};
  if (name != "registers") config.workload.object = "list";
  if (name == "transactions") config.workload.transaction_max = 3;
  config.faults = faults_of_servers("pause,pause_every=100ms,pause_for=20ms", RuntimeKind::sim).value();
  if (name == "swarm") {
    config.faults = faults_of_servers("swarm,-crash,scale=100ms", RuntimeKind::sim).value();
    test.given = {.fixed = {"ops", "cas-ratio"}, .lists = {{"keys", {"2", "4"}}}, .seeds_per_start = 2};
    test.expect.fail_on = {"it's a /pattern/ with $HOME"};
  }
  return std::make_unique<ServersSubject>(test);
}

class EverySubject : public testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    if (GetParam() != "store" && !test::why_no_simulator().empty()) GTEST_SKIP() << test::why_no_simulator();
  }
  [[nodiscard]] Site site(const std::string& name) const {
    std::filesystem::create_directories(root_ / name);
    return {.folder = root_ / name, .keep = Site::Keep::everything, .program = test::clio_program()};
  }

  test::TemporaryFolder root_;
  std::unique_ptr<Subject> subject_ = subject_called(GetParam());
};

TEST_P(EverySubject, RepeatsASeedAndKeepsWhatItSays) {
  const RunRecord record = subject_->run(subject_->draw(3), site("first"));
  ASSERT_TRUE(record.findings.empty()) << record.findings.front().what << file_text(root_ / "first/output.txt");
  EXPECT_GT(record.figures.ok, 5U);
  EXPECT_EQ(run_again(*subject_, subject_->draw(3), site("first")).difference, "");
  EXPECT_NE(run_again(*subject_, subject_->draw(4), site("first")).difference, "");
  EXPECT_EQ(subject_->stored(site("first").folder / subject_->traits().files.history, {}).hash, record.hash);
}

TEST_P(EverySubject, MakesTheSameRunFromItsPrintedCommand) {
  const Scenario drawn = subject_->draw(4);
  const RunFiles& files = subject_->traits().files;
  for (const Scenario& scenario : {drawn, as_run(drawn, subject_->run(drawn, site("whole")))}) {
    const Site first = site(scenario.plan ? "planned" : "drawn"), again = site(scenario.plan ? "planned again" : "drawn again");
    ASSERT_TRUE(subject_->run(scenario, first).history);
    const std::string file = scenario.plan ? shell_quoted((first.folder / files.scenario).string()) : "";
    const TestDescription saved = description_in(description_json(subject_->test_of(scenario)));
    const std::string command = replay_command(saved, scenario.seed, file, shell_quoted(again.folder.string()));
    ASSERT_TRUE(run_shell(command, again));
    EXPECT_EQ(file_text(again.folder / files.history), file_text(first.folder / files.history)) << command;
    EXPECT_EQ(file_text(again.folder / files.trace), file_text(first.folder / files.trace)) << command;
  }
}

TEST_P(EverySubject, KnowsTheCallOfEachOperation) {
  const RunRecord record = subject_->run(subject_->draw(3), site("first"));
  ASSERT_TRUE(record.history);
  std::vector<std::size_t> operations(record.invoked.size());
  for (std::size_t i = 0; i < record.history->size(); ++i) ++operations.at(subject_->invocation_of(record, static_cast<OpId>(i)).value());
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Value::Array* const steps = record.invoked[i].call.steps();
    EXPECT_EQ(operations[i], steps == nullptr ? 1 : steps->size()) << i;
  }
}

TEST_P(EverySubject, SendsTheSameRequestsAfterOneIsLeftOut) {
  const RunRecord record = subject_->run(subject_->draw(3), site("first"));
  Scenario less = as_run(subject_->draw(3), record);
  ASSERT_GT(less.plan->size(), 5U);
  ASSERT_FALSE(less.schedule->empty());
  less.plan->erase(less.plan->begin());
  std::size_t planned = 0;
  for (const Invoked& one : subject_->run(less, site("less")).invoked) {
    if (!one.place) continue;
    ++planned;
    const Call& call = less.plan->at(*one.place);
    EXPECT_EQ(one.call.request.to_json(), call.request.to_json());
    EXPECT_TRUE(one.call.session == call.session && (!call.request.is_null() || one.call == call));
  }
  EXPECT_EQ(planned, less.plan->size());
}

INSTANTIATE_TEST_SUITE_P(All, EverySubject, testing::Values("store", "registers", "lists", "transactions", "swarm", "nodes"),
                         [](const auto& tested) { return tested.param; });

TEST(RecordFiles, AreNoRecordIfTheyAreMissingOrCutOff) {
  const test::TemporaryFolder folder;
  EXPECT_FALSE(read_record(folder / "record"));
  write_record(folder / "record", {.findings = {{.grade = Grade::server_exited, .ending = Ending{Ending::Kind::killed, 9}, .at = 0}}});
  EXPECT_EQ(read_record(folder / "record").value().findings.at(0).ending, (Ending{Ending::Kind::killed, 9}));
  std::filesystem::resize_file(folder / "record", 40);
  EXPECT_FALSE(read_record(folder / "record"));
}

TEST(TheLoopOverSeeds, GivesAllSubjectsASeedBeforeTheNextWithAnyNumberOfJobs) {
  const test::MadeUpSubject subject({});
  for (const unsigned jobs : {1U, 3U}) {
    std::string taken;
    for_each_seed<std::string>(
        {&subject, &subject}, {.from = 7, .count = 3}, jobs, [] { return true; },
        [](std::size_t which, const Scenario& scenario) { return std::to_string(scenario.seed) + "ab"[which]; },
        [&](const std::string& made) { taken += made; });
    EXPECT_EQ(taken, "7a7b8a8b9a9b");
  }
}

}  // namespace
}  // namespace clio::run
