// A gate goes on past known failures, and only past them.
#include "src/testing/gate/known/known.hpp"

#include "tests/testing/gate/gate_of_servers.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

class KnownFailures : public GateOfServers {
 protected:
  KnownFailures() { config_["limits"] = {{"shrink", 1}}; }
};

TEST_F(KnownFailures, ACrashDoesNotExcuseALostWrite) {
  set_flaws("exits forgets");
  config_["workloads"]["w"]["keys"] = 3;
  subject()["known"] = {{{"name", "#412"}, {"log", "/cannot write k[0-9]/"}}, {{"name", "#9"}, {"log", "listening"}}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::violated);
  EXPECT_TRUE(has_said("tiny / w: 1 new bug in 1 run, and 1 known failure (#412, in 1 run)")) << said();
  EXPECT_TRUE(has_said("the known failure \"#9\" matched no run")) << "another line of the log does not count";

  EXPECT_EQ(failure().entries.at(0).by, std::vector<std::string>()) << said();

  paste();
  ASSERT_EQ(gate(), 0) << said();
  const CaseResult one = result().cases.at(0);
  EXPECT_EQ(one.grades, (std::map<Grade, std::uint64_t>{{Grade::known, 1}}));
  ASSERT_EQ(one.known.size(), 2U);
  EXPECT_FALSE(std::filesystem::exists(latest() / one.known[0].folder / "smallest.json"));
  EXPECT_EQ(shell(shell_quoted((latest() / one.known[0].folder / "repro.sh").string())), 1) << said();
  EXPECT_NE(text_of(latest() / "junit.xml").find("<skipped message=\"known failure #412, in 1 of 1 run"), std::string::npos);
  const nlohmann::json sarif = nlohmann::json::parse(text_of(latest() / "results.sarif"))["runs"][0];
  EXPECT_TRUE(sarif.at("results").empty());
  EXPECT_EQ(sarif.at("properties").at("known").at("tiny / w").at("#412").at("runs"), 1);
  EXPECT_EQ(shell("\"$clio\" gate --recheck clio-gate/latest"), 0) << said();
}

TEST_F(KnownFailures, ALaterAssertionIsAFindingOfItsOwn) {
  set_flaws("");
  subject()["server"] = "(sleep 1; echo FATAL: old at 1; sleep 1; echo FATAL: new at 2) & " + subject()["server"].get<std::string>();
  subject().update({{"fail_on", {"FATAL"}}, {"known", {{{"name", "old"}, {"log", "FATAL: old"}}}}});
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(failure().what.ends_with("FATAL: new at 2")) << said();
  EXPECT_EQ(failure().entries.at(0).log, "/^FATAL: new at #$/");
  paste();
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(KnownFailures, HideNoOtherLine) {
  set_flaws("");
  const std::string store = subject()["server"].get<std::string>();
  const auto many_words = [](int count) { return "seq " + std::to_string(count) + " | tr 0-9 a-j | sed 's/^/FATAL: errno 28 in /'; "; };
  const auto many_numbers = [](int count) { return "seq -f 'FATAL: errno 28 at %g' " + std::to_string(count) + "; "; };
  const std::pair<std::string, std::string> scripts[] = {{"echo FATAL: errno 28; echo FATAL: at once", "FATAL: at once"},
                                                         {"echo FATAL: errno 28; sleep 1; echo FATAL: errno 5", "FATAL: errno 5"},
                                                         {many_words(30) + "echo FATAL: late", "FATAL: late"},
                                                         {many_words(130), "the rest is not kept"},
                                                         {many_numbers(300) + "echo FATAL: errno 5 at 1", "FATAL: errno 5 at 1"},
                                                         {many_numbers(1100) + "echo FATAL: errno 5 at 1", "the rest is not kept"}};
  subject().update({{"fail_on", {"FATAL"}}, {"known", {{{"name", "full"}, {"log", "errno 28"}}}}});
  for (const auto& [script, hidden] : scripts) {
    subject()["server"] = std::string("(").append(script).append(") & ").append(store);
    ASSERT_EQ(gate(), 1) << script << "\n" << said();
    EXPECT_TRUE(failure().what.ends_with(hidden)) << said();
  }
}

TEST_F(KnownFailures, HideNoExitBeyondThoseThatAreKept) {
  set_flaws("");
  const std::string store = subject()["server"].get<std::string>();
  subject()["known"] = {{{"name", "full"}, {"log", "errno 28"}}};
  const auto status_with_crashes = [&](int count) {
    subject()["server"] = "(for word in $(seq " + std::to_string(count) +
                          " | tr 0-9 a-j); do sh -c \"echo panic: errno 28 in $word; kill -SEGV \\$\\$\"; done) & " + store;
    return gate();
  };
  EXPECT_EQ(status_with_crashes(100), 0) << said();
  ASSERT_EQ(status_with_crashes(110), 1) << said();
  EXPECT_TRUE(failure().what.ends_with("the rest is not kept")) << said();
}

TEST_F(KnownFailures, HideNoExitWithAnotherNumber) {
  set_flaws("");
  subject()["server"] = "for n in 28 5; do mkdir {folder}/$n 2>/dev/null && { timeout 1 " +
                        subject()["server"].get<std::string>().substr(5) + "; echo errno $n; exit 1; }; done; " +
                        subject()["server"].get<std::string>();
  subject()["known"] = {{{"name", "full"}, {"log", "errno 28"}}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(failure().what.ends_with("errno 5")) << said();
}

TEST_F(KnownFailures, AnyLineCountsForARunThatDidNotRecover) {
  set_flaws("damaged");
  config_["workloads"]["w"].update({{"keys", 3}, {"ops", 40}, {"read-ratio", 0}, {"liveness", "2s"}});
  config_["faults"]["f"] = "crash,crash_every=1s,crash_for=100ms";
  subject()["known"] = {{{"name", "checksum"}, {"log", "bad checksum in #"}}};
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_said("because a known failure prevented the servers from recovering")) << said();
  subject()["keeps"] = {"eventual"};
  EXPECT_NE(gate(), 1) << said();  // it may have tested too little
  EXPECT_EQ(result().cases.at(0).grades, (std::map<Grade, std::uint64_t>{{Grade::known, 1}}));
  EXPECT_FALSE(has_said("could not be decided")) << said();
  subject()["known"][0]["as"] = {"exit"};
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_advised("also matches every other hang")) << said();
}

TEST_F(KnownFailures, NeedTheirFaults) {
  set_flaws("no-fsync");
  config_.update({{"faults", {{"f", "crash,disk,kills=0,torn=0,crash_every=1s,crash_for=100ms"}}}, {"limits", {{"shrink", 60}}}});
  subject()["known"] = {{{"name", "other"}, {"by", {"pause"}}}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("the failure needs power failures") && !has_advised("also matches other bugs")) << said();
  EXPECT_EQ(failure().entries.at(0).by, (std::vector<std::string>{"crash", "power failure"}));
  const std::string smallest = shell_quoted((latest() / failure().folder / "smallest.json").string());
  paste();
  EXPECT_EQ(shell("\"$clio\" record --scenario " + smallest + " --server " + shell_quoted(subject()["server"].get<std::string>()) +
                  " --client " + shell_quoted(subject()["client"].get<std::string>())),
            1);
  EXPECT_TRUE(has_said("violated   FAILED: the scenario requires 'satisfied'")) << said();
  EXPECT_EQ(gate(), 0) << said();
  subject()["known"] = {{{"name", "among others"}, {"by", {"power failure"}}}};
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(KnownFailures, TellOneAnomalyApartByItsFaults) {
  config_["faults"]["f"] = "crash,disk,pause,kills=0,torn=0,crash_every=1s,crash_for=100ms,pause_every=1s,pause_for=50ms";
  config_["seeds"]["count"] = 2;
  config_["limits"]["shrink"] = 120;  // on a busy machine, a second is not enough to find the faults of an entry
  for (const auto& [first, second] : {std::pair{"no-fsync", "forgets"}, {"forgets", "no-fsync"}}) {
    subject().erase("known");
    set_flaws(first);
    ASSERT_EQ(gate(), 1) << said();
    const std::string bug = failure().bug;
    EXPECT_TRUE(has_said("clio: found in tiny")) << said();
    paste();
    EXPECT_EQ(gate(), 0) << said();
    set_flaws(second);
    ASSERT_EQ(gate(), 1) << said();
    EXPECT_EQ(failure().bug, bug);
    EXPECT_TRUE(result().cases.at(0).known.empty());
  }
}

TEST_F(KnownFailures, AreProposedForASecondExitAndListWhatTheyExcuse) {
  const std::string store = "/usr/bin/python3 -S tiny_store.py server {port} {folder}";
  const std::string command = "for cause in gap {second}; do mkdir {folder}/$cause 2>/dev/null && { timeout 1 " + store +
                              "; echo fatal: $cause in {segment}; exit 1; }; done; exec " + store;
  const nlohmann::json choices{{"second", {"gap", "overlap"}},
                               {"segment", {"3f2a9c1e-4711-4b7d-a0c2-9e1f", "b81d22f4-face-49a1-8f5b-0d6e"}}};
  root_.write("a project/servers.json", nlohmann::json{{"choices", choices}, {"processes", {{{"command", command}}}}}.dump());
  subject()["server_file"] = "servers.json";
  config_["seeds"]["count"] = 2;
  for (const std::string shard : {"1/2", "2/2"}) (void)gate("gate.json --out shards --shard " + shard);
  ASSERT_EQ(gate("--merge shards"), 1) << said();
  EXPECT_TRUE(has_said("2 bugs in 2 runs") && has_said(" ms: fatal: overlap in ")) << said();
  paste();
  EXPECT_EQ(subject()["known"].size(), 2U);
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_FALSE(has_said("several different failures")) << said();

  subject()["known"] = {{{"name", "#1"}, {"log", "fatal"}}};
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_said("#1, in 2 runs: server exited with status 1: fatal: gap in #")) << said();
  EXPECT_TRUE(has_said("#1, in 1 run: server exited with status 1: fatal: overlap in #")) << said();
  EXPECT_EQ(result().cases.at(0).known.at(0).excused.size(), 2U);
}

TEST_F(KnownFailures, NameALineOnlyIfNothingElseTellsTwoApart) {
  set_flaws("");
  subject()["server"] = "echo log.c:10: FATAL; echo log.c:20: FATAL; echo net.c:30: FATAL; " + subject()["server"].get<std::string>();
  subject()["fail_on"] = {"FATAL"};
  ASSERT_EQ(gate(), 1) << said();
  std::vector<std::string> logs;
  for (const Failure kept = failure(); const KnownFailure& entry : kept.entries) logs.push_back(entry.log);
  EXPECT_EQ(logs, (std::vector<std::string>{"/^log.c:10: FATAL$/", "/^log.c:20: FATAL$/", "/^net.c:#: FATAL$/"}));
  EXPECT_TRUE(has_advised("the entry may stop matching if you edit the server's code") &&
              has_advised("from any other line of the same source file"))
      << said();
  EXPECT_EQ(failure().also.size(), 2U);
}

TEST_F(KnownFailures, AreCountedAlikeInShards) {
  set_flaws("exits");
  config_["seeds"]["count"] = 2;
  subject()["known"] = {{{"name", "#412"}, {"log", "cannot write"}}};
  ASSERT_EQ(gate(), 0) << said();
  const std::string alone = findings();
  for (const std::string shard : {"1/2", "2/2"}) ASSERT_EQ(gate("gate.json --out shards --shard " + shard), 0) << said();
  ASSERT_EQ(gate("--merge shards"), 0) << said();
  EXPECT_EQ(findings(), alone);
}

TEST_F(KnownFailures, OfAnExitKeepItsStatusAndItsLatestCause) {
  const auto gate_with = [&](const std::string& ending) {
    subject()["server"] =
        "mkdir {folder}/up || exec /usr/bin/python3 -S tiny_store.py server {port} {folder}; "
        "/usr/bin/python3 -S tiny_store.py server {port} {folder} & sleep 1; /usr/bin/python3 -S -c 1/0; sleep 1; " +
        ending;
    return gate();
  };
  ASSERT_EQ(gate_with("echo fatal: sha256 mismatch in 0x1f; exit 3"), 1) << said();
  EXPECT_EQ(failure().entries.at(0).log, "/^exited with status 3, reason: fatal: # mismatch in #$/");
  paste();
  EXPECT_EQ(gate_with("echo fatal: sha256 mismatch in 0xa0; exit 3"), 0) << said();
  EXPECT_EQ(gate_with("echo fatal: sha256 mismatch in 0xa0; exit 4"), 1) << said();
}

TEST_F(KnownFailures, OfAnExitNameAllItsFinalErrors) {
  const auto gate_with = [&](const std::string& cause) {
    subject()["server"] =
        "mkdir {folder}/up || exec /usr/bin/python3 -S tiny_store.py server {port} {folder}; "
        "/usr/bin/python3 -S tiny_store.py server {port} {folder} & sleep 1; echo " +
        cause + "; echo ERROR Aborting; exit 1";
    return gate();
  };
  ASSERT_EQ(gate_with(""), 1) << said();
  paste();
  ASSERT_EQ(gate_with("ERROR gap at 7"), 1) << "the closing line alone is another bug";
  EXPECT_TRUE(has_said("ERROR gap at 7 ... ERROR Aborting") && has_advised("has no stack or source location")) << said();
  paste();
  EXPECT_EQ(gate_with("ERROR gap at 12"), 0) << said();
  EXPECT_EQ(gate_with("ERROR bad checksum"), 1) << said();
  // Versions 0.5 and 0.6 printed this entry.
  subject()["known"] = {{{"name", "old"}, {"as", {"exit"}}, {"log", "/^exited with status 1: ERROR Aborting$/"}}};
  EXPECT_EQ(gate_with("ERROR bad checksum"), 0) << said();
}

TEST(KnownFailuresOfTheBase, MustNotBecomeClearlyMoreFrequent) {
  const auto gate_with = [](std::uint64_t runs, bool is_listed) {
    CaseResult one = test::made_case();
    if (is_listed) one.expect.known = {{.name = "#412", .log = "gap"}};
    if (runs > 0) one.known = {{"#412", runs, 1}}, one.grades = {{Grade::passed, 100 - runs}, {Grade::known, runs}};
    return GateResult{.cases = {one}};
  };
  const auto weakenings = [](GateResult now, const GateResult& base) { return compare_to_base(now, base), now.weakenings; };
  EXPECT_TRUE(weakenings(gate_with(14, true), gate_with(8, true)).empty());
  EXPECT_EQ(weakenings(gate_with(30, true), gate_with(8, true)),
            std::vector<std::string>{
                "quorum / mixed / all: the known failure \"#412\" occurred in 8 of 100 runs before, in 30 of 100 now; see seed 1"});
  EXPECT_EQ(weakenings(gate_with(30, true), gate_with(0, false)).size(), 1U);
}

TEST(KnownFailuresOfTheBase, MustNotBeWidened) {
  KnownFailure before{.name = "#1", .log = "a gap", .as = {"exit"}, .by = {"crash"}, .only = true, .stack = {"die", "load"}};
  const auto compared = [&](void (*edit)(KnownFailure&)) {
    GateResult base{.cases = {test::made_case()}};
    base.cases[0].expect.known = {before};
    GateResult now = base;
    edit(now.cases[0].expect.known[0]);
    compare_to_base(now, base);
    return std::string(!now.weakenings.empty() ? "wider" : !now.changes.empty() ? "changed" : "");
  };
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.log.clear(); }), "wider");
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.log = "gap"; }), "wider");
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.as.emplace_back("no-recovery"); }), "wider");
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.only = false; }), "wider");
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.stack.pop_back(); }), "wider");
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.log = "/gap|hole/"; }), "changed");
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.log = "a gap in the log"; }), "");
  before.log = "/^exited with status 1: gap #$/";
  EXPECT_EQ(compared([](KnownFailure& entry) { entry.log = "/.*/"; }), "wider");
}

TEST(KnownFailuresInACase, MakeUpForAQuietRunUnlessTheyEndedTheirs) {
  CaseResult one;
  one.grades = {{Grade::known, 1}, {Grade::nothing_done, 1}};
  one.coverage.quiet_runs = one.ended_early = 1;
  EXPECT_FALSE(excuse_quiet_runs(one));
  one.ended_early = 0;
  EXPECT_TRUE(excuse_quiet_runs(one));
}

TEST(KnownFailuresInAConfiguration, AreRefusedIfTheyCannotBeMeant) {
  const std::pair<std::string, std::string> mistakes[] = {{R"({"name": "a"})", "would match every failure"},
                                                          {R"({"log": "gap"})", "known[0].name is missing"},
                                                          {R"({"name": "a", "log": "gap.*"})", "between slashes"},
                                                          {R"({"name": "a", "as": ["lost wirte"]})", "lost write"},
                                                          {R"({"name": "a", "log": "gap", "as": ["lost write"]})", "can never match"}};
  for (const auto& [entries, message] : mistakes) {
    const auto config = read_config(R"({"clio_gate": 1, "subjects": [{"name": "s", "protocol": "quorum", "known": [)" + entries + "]}]}");
    ASSERT_FALSE(config) << entries;
    EXPECT_NE(config.error().find(message), std::string::npos) << config.error();
  }
}

}  // namespace
}  // namespace clio::gate
