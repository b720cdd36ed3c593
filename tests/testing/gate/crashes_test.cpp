// A crash is reported by its reason, and runs are grouped by that.
#include <algorithm>

#include "src/testing/subjects/servers.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

constexpr const char* kCrashingProgram = R"(#include <stdio.h>
#include <stdlib.h>
#include <sys/random.h>
#include <unistd.h>
static int read_entry(const int* entry) { return *entry; }
static void give_up(void) { fputs("the log is damaged\n", stderr); abort(); }
int main(void) {
  unsigned char coin = 0;
  sleep(3);
  if (getrandom(&coin, 1, 0) == 1 && coin % 2 == 0) give_up();
  return read_entry(NULL);
}
)";

TEST_F(GateOfServers, GroupsCrashesByTheirSignalsAndFrames) {
  root_.write("a project/crash.c", kCrashingProgram);
  ASSERT_EQ(shell("cc -g -o crash crash.c"), 0) << said();
  set_flaws("& exec ./crash");
  // The coin depends on how many random bytes the system's programs have taken before. So all seeds may agree by chance, unless they are
  // many.
  config_.update({{"seeds", {{"count", 24}}}, {"faults", {{"f", "none"}}}, {"limits", {{"shrink", 5}}}});
  ASSERT_EQ(gate(), 1) << said();

  const CaseResult one = result().cases.at(0);
  ASSERT_EQ(one.bugs.size(), 2U) << said();
  EXPECT_EQ(one.grades.at(Grade::server_exited), 24U);
  EXPECT_GE(one.bugs[0].runs + one.bugs[1].runs, 24U) << "after its restart, a run may have the other crash too";
  ASSERT_EQ(one.failures.size(), 2U) << "one run is kept for each reason";
  const bool aborts_first = one.failures[0].ending->number == SIGABRT;
  const Failure &aborted = one.failures[aborts_first ? 0 : 1], &faulted = one.failures[aborts_first ? 1 : 0];
  EXPECT_TRUE(aborted.what.ends_with(": the log is damaged in give_up (crash.c:6)")) << aborted.what;
  EXPECT_NE(aborted.output.find("the log is damaged\n"), std::string::npos) << aborted.output;
  EXPECT_TRUE(faulted.what.ends_with(": Segmentation fault in read_entry (crash.c:5)")) << faulted.what;
  EXPECT_NE(faulted.output.find("at main (crash.c:11)"), std::string::npos) << faulted.output;
}

TEST_F(GateOfServers, FindsTheLinesOfAProgramWithoutAnIndexOfAddresses) {
  root_.write("a project/crash.c", "#include <unistd.h>\nint main(void) {\n  sleep(3);\n  return *(volatile int*)0;\n}\n");
  ASSERT_EQ(shell("cc -g -o crash crash.c && objcopy -R .debug_aranges crash"), 0) << said();
  set_flaws("& exec ./crash");
  config_["limits"] = {{"shrink", 1}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(failure().what.ends_with("Segmentation fault in main (crash.c:4)")) << failure().what;
}

constexpr const char* kCatchingProgram = R"(#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <unistd.h>
static sigjmp_buf back;
static char way;
static void survive(int) { siglongjmp(back, 1); }
static void on_signal(int number) {
  fprintf(stderr, "kv crashed by signal: %d\n", number);
  if (way == 'x') _exit(3);
  signal(number, SIG_DFL);
  abort();
}
static void die(const char* why) { fprintf(stderr, "%s\n", why); abort(); }
static int load(const int* entry) { return *entry; }
static int apply(const int* entry) { return *entry; }
int main(int, char** words) {
  signal(SIGSEGV, survive);
  if (sigsetjmp(back, 1) == 0) load(nullptr);
  signal(SIGSEGV, on_signal), signal(SIGABRT, on_signal);
  sleep(3);
  way = words[1][0];
  if (way == 'd') die(words[2]);
  if (way == 't') throw std::runtime_error(words[2]);
  return words[2][0] == 'l' ? load(nullptr) : apply(nullptr);
}
)";

TEST_F(GateOfServers, ProposesEntriesThatExcuseOneCrashAndSurviveAComment) {
  root_.write("a project/crash.cpp", kCatchingProgram);
  ASSERT_EQ(shell("c++ -g -o before crash.cpp && sed -i '1i // a comment' crash.cpp && c++ -g -o after crash.cpp"), 0) << said();
  config_["limits"] = {{"shrink", 1}};
  const auto gate_with = [&](const std::string& program) { return set_flaws("& exec ./" + program), gate(); };
  const std::pair<std::string, std::string> crashes[] = {{"segv", "Segmentation fault in load (crash.cpp:17)"},
                                                         {"x", "Segmentation fault in load (crash.cpp:17)"},
                                                         {"die", ": lost in die (crash.cpp:16)"},
                                                         {"throw", "'std::runtime_error': lost in main (crash.cpp:26)"}};
  for (const auto& [way, name] : crashes) {
    ASSERT_EQ(gate_with("before " + way + " lost"), 1) << said();
    EXPECT_TRUE(failure().what.ends_with(name)) << failure().what;
    paste();
    EXPECT_EQ(gate_with("after " + way + " lost"), 0) << said();
    EXPECT_EQ(gate_with("before " + way + " another"), 1) << said();
  }
  // Version 0.5.0 named the crash by its handler.
  subject()["known"] = {{{"name", "old"}, {"log", "/^was killed by signal 6: kv crashed by signal: [0-9]+ .crash.cpp:14.$/"}}};
  EXPECT_EQ(gate_with("before segv lost"), 0) << said();
}

TEST_F(GateOfServers, ExcusesAnExitOnlyWhileTheDiskIsBroken) {
  root_.write("a project/damage.json", R"({"settings": {"nodes": 1, "clients": 1, "ops": 30, "think": 200000},
                                           "schedule": [{"fault": "corrupt", "node": 0, "at": 1000, "until": 2000}]})");
  const auto status_with = [&](const std::string& rewriting, const std::string& end) {
    const std::string server = "[ -e {folder}/pid ] && again=1; [ $again ] && " + rewriting + " || echo $$ >{folder}/pid; " +
                               "/usr/bin/python3 -S tiny_store.py server {port} {folder} forgets & sleep 3; [ $again ] && mkdir ended && " +
                               end + "; wait";
    return shell("rm -rf ended; \"$clio\" record --scenario damage.json -o run.jsonl --server " + shell_quoted(server) + " --client " +
                 shell_quoted(subject()["client"].get<std::string>()));
  };
  EXPECT_EQ(status_with("true", "exit 1"), 0) << said();
  EXPECT_NE(said().find("a server exited because of an injected disk fault"), std::string::npos) << said();
  EXPECT_EQ(status_with("true", "kill -SEGV $$"), 1) << said();
  EXPECT_EQ(status_with("false", "exit 1"), 1) << said();
}

TEST_F(GateOfServers, NamesAllKeysThatStayUnreadable) {
  set_flaws("damaged");
  config_["workloads"]["w"].update({{"keys", 3}, {"ops", 40}, {"read-ratio", 0}, {"liveness", "2s"}});
  config_.update({{"faults", {{"f", "crash,crash_every=1s,crash_for=100ms"}}}, {"limits", {{"shrink", 1}}}});
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::not_available);
  // The report describes the smallest run, which may have fewer keys.
  const std::string whole_run = text_of(latest() / failure().folder / "output.txt");
  for (const char* line : {"k1 and k2 could not be read", "the last read of k1 and k2: unknown", "error: bad checksum in k2"})
    EXPECT_NE(whole_run.find(line), std::string::npos) << whole_run;
  EXPECT_NE(failure().output.find("the last error of the server of n0: error: bad checksum in k"), std::string::npos) << said();
  EXPECT_NE(said().find("--liveness"), std::string::npos) << said();
}

TEST_F(GateOfServers, OffersMoreTimeToServersThatAnswerNothing) {
  root_.write("a project/late.json", R"({"settings": {"nodes": 1, "clients": 1, "keys": 1, "liveness": 2000000},
                                         "plan": [{"session": 0, "op": "write", "key": 0, "value": 1, "at": 1000}],
                                         "schedule": [{"fault": "crash", "node": 0, "at": 100000, "until": 200000}]})");
  (void)shell(
      "\"$clio\" record --scenario late.json -o run.jsonl --server '/usr/bin/python3 -S tiny_store.py server {port} {folder} slow' "
      "--client " +
      shell_quoted(subject()["client"].get<std::string>()));
  EXPECT_NE(said().find("k0 could not be read for 2000 ms after the faults had healed; if the servers need more time"), std::string::npos)
      << said();
}

TEST_F(GateOfServers, StopsANodeThatSendsToItselfForEver) {
  root_.write("a project/loop.py",
              "from socket import *\ns = socket(type=SOCK_DGRAM); s.bind(('127.0.0.1', 9000))\n"
              "while s.sendto(b'again', s.getsockname()): s.recv(9)\n");
  EXPECT_EQ(shell("CLIO_MESSAGE_LIMIT=2000 \"$clio\" record --nodes 1 --server '/usr/bin/python3 -S loop.py' --client true -o run.jsonl"),
            2);
  EXPECT_NE(said().find("n0 sends to itself (5 bytes: again)"), std::string::npos) << said();
}

TEST_F(GateOfServers, StopsARunAtTheCrashWhileItShrinks) {
  const std::string program = "/usr/bin/python3 -S " + shell_quoted((project_ / "tiny_store.py").string());
  TestDescription test =
      description_of({.server = program + " server {port} {folder} exits", .client = program + " client {ports}"}, RuntimeKind::sim);
  test.scenario.nodes = 1;
  test.scenario.workload = {.sessions = 1, .operations = 40, .keys = 2};
  const run::ServersSubject servers(test);
  const auto operations_for = [&](const run::Finding* wanted) {
    const run::Site site{.folder = project_, .keep = run::Site::Keep::nothing, .program = clio::test::clio_program(), .wanted = wanted};
    const run::RunRecord record = servers.run(test.scenario, site);
    EXPECT_NE(record.find(Grade::server_exited), nullptr);
    return record.figures.operations;
  };
  const run::Finding exit{.grade = Grade::server_exited};
  EXPECT_GT(operations_for(nullptr), 40U);
  EXPECT_LT(operations_for(&exit), 20U);
}

}  // namespace
}  // namespace clio::gate
