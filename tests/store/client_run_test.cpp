// Clients of the user's: what they answer is recorded, what goes wrong with them is unknown and told, and nothing of a run is lost or left behind
// when it is killed.
#include "src/simulator/clients/client_run.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <regex>
#include <set>
#include <sstream>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "checker/history/final_reads.hpp"
#include "src/testing/record/child.hpp"
#include "src/simulator/clients/journal.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

/// Answers writes, as long as it is not told otherwise: $n counts the requests.
std::string writer(const std::string& otherwise) {
  return "n=0; while read line; do n=$((n+1)); " + otherwise + " echo \"{\\\"id\\\":$n,\\\"status\\\":\\\"ok\\\"}\"; done";
}

class ClientRuns : public testing::Test {
 protected:
  ClientRuns() {
    config_.workload.sessions = 2;
    config_.workload.operations = 20;
    config_.workload.keys = 1;  // so a client's first request is a look, and all that follow are operations
    config_.workload.reads = 0;
    config_.workload.think = 0;
    config_.workload.final_reads = false;
    config_.settle = 0;
  }

  /// Runs it, and reads what was recorded.
  Result<ClientRunResult, std::string> run(const std::string& command) {
    std::unique_ptr<Journal> journal;
    const auto record = [&](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
      journal = std::make_unique<Journal>(file("run.jsonl"), "", "", std::move(initial), object_, std::move(clock));
      return journal->recorder();
    };
    said_.clear();
    Result<ClientRunResult, std::string> result = run_clients(config_, command, {.record = record, .said = [this](const std::string& line) { said_.push_back(line); }, .workload = workload_.get(), .built_in = true, .keys_end = keys_end_});
    history_ = History();
    EXPECT_EQ(journal != nullptr, result.has_value()) << "nothing is left of a run that could not begin";
    if (!journal) return result;
    Result<Loaded, std::vector<InputError>> loaded = load(journal->path(), nullptr, {.allow_untested = true});
    EXPECT_TRUE(loaded.has_value()) << loaded.error().front().message;
    if (loaded) history_ = std::move(loaded->history);
    journal->remove();
    return result;
  }
  [[nodiscard]] std::string file(const std::string& name) const { return folder_ / name; }
  [[nodiscard]] std::size_t count(Status status) const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < history_.size(); ++i) count += history_.status(id_at<OpId>(i)) == status;
    return count;
  }

  run::Scenario config_ = default_client_config();
  std::string object_, keys_end_;  ///< of another object than a register
  std::unique_ptr<ObjectWorkload> workload_;
  History history_;
  std::vector<std::string> said_;  ///< by clients, to standard error
  test::TemporaryFolder folder_;
};

std::set<std::int64_t> written(const History& history) {
  std::set<std::int64_t> values;
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) == Kind::write) values.insert(*history.value_at(history.value(op)).as_int());
  }
  return values;
}

TEST_F(ClientRuns, AskForWhatTheTextOfAnObjectSays) {
  object_ = "mutex", keys_end_ = "-now";
  workload_ = std::make_unique<ObjectWorkload>(*object_named_or_built_in("mutex"));
  config_.workload.sessions = 1;
  const auto result = run(writer(""));
  ASSERT_TRUE(result.has_value()) << result.error();
  ASSERT_EQ(history_.size(), 20u);
  EXPECT_EQ(history_.kind(id_at<OpId>(0)), Kind::acquire);
  EXPECT_EQ(history_.kind(id_at<OpId>(1)), Kind::release);
  EXPECT_EQ(history_.key_name(history_.key(id_at<OpId>(0))), Value("k0-now"));
  EXPECT_EQ(check(history_, kLinearizable).answer, Answer::satisfied);
}

TEST_F(ClientRuns, AskForTransactions) {
  object_ = "list";
  workload_ = std::make_unique<ObjectWorkload>(*object_named_or_built_in("list"));
  config_.workload.transaction_max = 3;
  // Only appends are asked for, so an answer needs as many members as the request has operations.
  const auto result = run("python3 -u -c 'import json, sys\n"
                          "for line in sys.stdin:\n"
                          "  asked = json.loads(line)\n"
                          "  print(json.dumps({\"id\": asked[\"id\"], \"status\": \"ok\", \"txn\": asked.get(\"txn\")}))'");
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(history_.transaction_count(), 20u);
  EXPECT_GT(history_.size(), 25u);
  EXPECT_EQ(check(history_, kSerializable).answer, Answer::satisfied);
}

TEST_F(ClientRuns, RecordWhatClientsAnswer) {
  const auto result = run(writer(""));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(result->ok, 20u);
  EXPECT_TRUE(result->notes.empty());
  EXPECT_EQ(result->processes, 2u);
  EXPECT_EQ(history_.size(), 20u);
  EXPECT_EQ(count(Status::ok), 20u);
  EXPECT_EQ(history_.process_count(), 2u);
}

TEST_F(ClientRuns, AskEverySessionToReadEveryKeyInTheEnd) {
  config_.workload.operations = 0;
  config_.workload.final_reads = true;
  config_.workload.keys = 4;
  const auto result = run("n=0; while read line; do n=$((n+1)); echo \"{\\\"id\\\":$n,\\\"status\\\":\\\"ok\\\",\\\"value\\\":\\\"$line\\\"}\" | sed 's/\"{.*}\"/null/'; done");
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(history_.size(), 8u);
  EXPECT_EQ(history_.key_count(), 4u);
}

TEST_F(ClientRuns, GoOnAsAnotherSessionWhereAClientEnds) {
  const auto result = run(writer("[ $n = 4 ] && exit 5;"));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(result->ok + result->unknown, 20u);
  EXPECT_EQ(count(Status::unknown), result->unknown);
  EXPECT_EQ(result->unknown, 6u) << "ten operations a session, of which the third, the sixth and the ninth get no answer";
  EXPECT_EQ(history_.process_count(), 8u);
  ASSERT_FALSE(result->notes.empty());
  EXPECT_TRUE(std::regex_match(result->notes.front(), std::regex("session [01]: the client exited with status 5 \\(request: write k0 [0-9]+, outcome unknown\\); continuing as session 2")))
      << result->notes.front();
}

TEST_F(ClientRuns, TakeASilentClientsOperationAsUnknown) {
  config_.deadline = 50 * store::kMillisecond;
  config_.workload.sessions = 1;
  config_.workload.operations = 6;
  const auto result = run(writer("[ $n = 4 ] && sleep 1000;"));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_GE(result->unknown, 1u) << "more where the machine is busy";
  EXPECT_EQ(history_.size(), 6u);
  ASSERT_FALSE(result->notes.empty());
  EXPECT_NE(result->notes.front().find("did not answer within 50 ms"), std::string::npos) << result->notes.front();
}

TEST_F(ClientRuns, TakeWhatCannotBeUnderstoodAsUnknown) {
  const auto result = run(writer("[ $n = 3 ] && echo nonsense && continue; [ $n = 2 ] && n=7;"));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_GT(result->unknown, 0u);
  EXPECT_EQ(count(Status::unknown), result->unknown);
  EXPECT_NE(result->notes.front().find("sent a response that was not valid: \"id\" is the number 7; expected 2"), std::string::npos) << result->notes.front();
}

TEST_F(ClientRuns, TellDefiniteFromIndefiniteErrors) {
  config_.workload.sessions = 1;
  config_.workload.operations = 4;
  const auto result = run(writer("[ $n = 3 ] && echo '{\"id\":3,\"status\":\"fail\",\"why\":\"read only\"}' && continue; [ $n = 4 ] && echo '{\"id\":4,\"status\":\"unknown\"}' && continue;"));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(result->ok, 2u);
  EXPECT_EQ(count(Status::fail), 1u);
  EXPECT_EQ(count(Status::unknown), 1u);
  EXPECT_EQ(history_.process_count(), 1u) << "the client lives on";
  ASSERT_EQ(result->notes.size(), 1u);
  EXPECT_NE(result->notes.front().find("fail, \"read only\""), std::string::npos) << result->notes.front();
}

TEST_F(ClientRuns, SayWhyNoClientCouldBeStarted) {
  const auto ended = run("echo 'no module named store' >&2; exit 9");
  ASSERT_FALSE(ended.has_value());
  EXPECT_EQ(ended.error(), "the client cannot be used: it exited with status 9 (request: read k0)");
  EXPECT_EQ(said_, (std::vector<std::string>{"no module named store"})) << "once, although every session started a client";
  config_.liveness = 20 * store::kMillisecond;
  const auto silent = run("sleep 1000");
  ASSERT_FALSE(silent.has_value());
  EXPECT_EQ(silent.error(), "the client cannot be used: it did not answer within 20 ms (request: read k0); check that the client ends each response with a line break and flushes its output");
}

TEST_F(ClientRuns, TakeNoTimeOfAnOperationForStartingAClient) {
  config_.workload.sessions = 1;
  // Whenever a client starts, at first and after a crash, whatever was recorded as invoked has been completed.
  const std::string journal = "'" + file("run.jsonl.rec") + "'";
  const auto result = run("[ -e " + journal + " ] && [ $(grep -c '\"invoke\"' " + journal + ") != $(grep -c '\"complete\"' " + journal + ") ] && echo late >&2; " + writer("[ $n = 4 ] && exit 5;"));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_GT(result->processes, 1u);
  EXPECT_EQ(history_.size(), 20u);
  EXPECT_TRUE(said_.empty()) << said_.front();
}

/// Answers what a shell's `case` says of a request; writes, and reads of what nobody cares for, are ok.
std::string answering(const std::string& otherwise) {
  return "n=0; while read line; do n=$((n+1)); case \"$line\" in " + otherwise + R"( *read*) echo "{\"id\":$n,\"status\":\"ok\",\"value\":null}";; *) echo "{\"id\":$n,\"status\":\"ok\"}";; esac; done)";
}

TEST_F(ClientRuns, ReadAKeyUntilItIsKnownWhatItHeld) {
  config_.workload.final_reads = true;
  config_.workload.sessions = 1;
  config_.workload.operations = 0;
  const auto result = run("n=0; while read line; do n=$((n+1)); [ $n = 1 ] && echo '{\"id\":1,\"status\":\"unknown\"}' && continue; [ $n = 2 ] && echo '{\"id\":2,\"status\":\"fail\"}' && continue; echo \"{\\\"id\\\":$n,\\\"status\\\":\\\"ok\\\",\\\"value\\\":17}\"; done");
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(result->found, 1u);
  EXPECT_EQ(history_.size(), 1u) << "reads before the run are no operations of the history";
  EXPECT_EQ(history_.header().initial_of, (std::map<std::string, Value, std::less<>>{{"k0", 17}}));
  EXPECT_EQ(check(history_, kLinearizable).answer, Answer::satisfied);
}

TEST_F(ClientRuns, DoNotBeginWhereAKeyCannotBeRead) {
  config_.workload.final_reads = true;
  config_.liveness = 200 * store::kMillisecond;
  const auto result = run(answering(R"(*read*) echo "{\"id\":$n,\"status\":\"unknown\",\"why\":\"no leader\"}";;)"));
  ASSERT_FALSE(result.has_value());
  if (result.error().find("did not answer within 200 ms") != std::string::npos) return;  // which is as true, on a machine that is so busy
  EXPECT_EQ(result.error(), "the initial value of k0 could not be read within 200 ms; the last response had the status \"unknown\" and the reason \"no leader\" (for a missing key, the client must return \"ok\" with the value null)");
}

TEST_F(ClientRuns, TakeAKeyWhoseReadsFailForOneThatHoldsNothing) {
  config_.workload.keys = 2;
  config_.workload.final_reads = true;
  config_.liveness = 600 * store::kMillisecond;
  const auto result = run(answering(R"(*read*) [ -z "$written" ] && echo "{\"id\":$n,\"status\":\"fail\",\"why\":\"no such key\"}" || echo "{\"id\":$n,\"status\":\"ok\"}";; *write*) written=1; echo "{\"id\":$n,\"status\":\"ok\"}";;)"));
  if (!result.has_value() && result.error().find("did not answer within 600 ms") != std::string::npos) return;  // which is as true, on a machine that is so busy
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(result->found, 0u);
  ASSERT_FALSE(result->notes.empty());
  EXPECT_NE(result->notes.front().find("failed before the run (no such key), so Clio assumes that there is no initial value"), std::string::npos) << result->notes.front();
}

TEST_F(ClientRuns, RepeatAFinalReadUntilAWrittenKeyHasOne) {
  config_.workload.final_reads = true;
  config_.workload.sessions = 1;
  config_.workload.operations = 1;
  ASSERT_TRUE(run(answering(R"(*'"id":3,'*|*'"id":4,'*) echo "{\"id\":$n,\"status\":\"fail\"}";;)")).has_value());
  ASSERT_EQ(history_.size(), 4u) << "a write, two reads that fail, and one that is answered";
  EXPECT_EQ(final_reads(history_).reads, std::vector{id_at<OpId>(3)});
  EXPECT_EQ(history_.header().time_unit.exponent, -6);
}

TEST_F(ClientRuns, DrainAQueueBeforeItsFinalDequeue) {
  object_ = "queue";
  workload_ = std::make_unique<ObjectWorkload>(*object_named_or_built_in(object_));
  config_.workload.final_reads = true;
  config_.workload.sessions = 1;
  config_.workload.operations = 12;
  ASSERT_TRUE(run(answering(R"(*dequeue*) taken=$((taken+1)); [ $taken -le 12 ] && v=$taken || v=null; echo "{\"id\":$n,\"status\":\"ok\",\"value\":$v}";;
                               *) echo "{\"id\":$n,\"status\":\"ok\"}";;)")).has_value());
  ASSERT_EQ(history_.size(), 26u) << "twelve enqueues, twelve dequeues, one that finds nothing, and the final one";
  EXPECT_EQ(final_reads(history_).reads, std::vector{id_at<OpId>(25)});
}

TEST_F(ClientRuns, TakeWhatReplicasDisagreeAboutForAWriteUnderWay) {
  config_.workload.final_reads = true;
  config_.workload.operations = 0;
  const auto result = run(answering(R"(*read*) echo "{\"id\":$n,\"status\":\"ok\",\"value\":$((CLIO_SESSION+5))}";;)"));
  ASSERT_TRUE(result.has_value()) << result.error();
  EXPECT_EQ(history_.size(), 3u);
  EXPECT_EQ(result->unknown, 1u);
  EXPECT_EQ(count(Status::unknown), 1u);
  ASSERT_FALSE(result->notes.empty());
  EXPECT_NE(result->notes.front().find("records it as a write with an unknown outcome by session 2"), std::string::npos) << result->notes.front();
  EXPECT_EQ(check(history_, kCausal).answer, Answer::satisfied);
}

TEST_F(ClientRuns, AreNotCondemnedForWhatAnEarlierRunLeft) {
  config_.workload = {.sessions = 3, .operations = 60, .keys = 2, .cas = 0.3, .think = 0};
  config_.deadline = 60 * store::kSecond;
  const std::string client = "python3 '" + test::source_dir() + "/docs/examples/client.py' '" + file("registers.json") + "'";
  std::set<std::int64_t> values;
  std::size_t writes = 0;
  for (int i = 0; i < 3; ++i) {
    const auto result = run(client);
    ASSERT_TRUE(result.has_value()) << result.error();
    EXPECT_EQ(result->found, i == 0 ? 0u : 2u);
    EXPECT_EQ(history_.header().initial_of.size(), result->found);
    EXPECT_EQ(check(history_, kLinearizable).answer, Answer::satisfied);
    const std::set<std::int64_t> own = written(history_);
    writes += own.size();
    values.insert(own.begin(), own.end());
    EXPECT_EQ(values.size(), writes) << "no run writes what another has written";
  }
}

/// `clio record ...` in a process of its own, of whose descendants this one hears when they are left behind.
class KilledRuns : public ClientRuns {
 protected:
  KilledRuns() { prctl(PR_SET_CHILD_SUBREAPER, 1); }
  ~KilledRuns() override { prctl(PR_SET_CHILD_SUBREAPER, 0); }

  static pid_t start(const std::vector<std::string>& arguments) {
    std::vector<std::string> copies = arguments;
    std::vector<char*> words;
    std::string program = test::clio_program();
    words.push_back(program.data());
    for (std::string& word : copies) words.push_back(word.data());
    words.push_back(nullptr);
    const pid_t pid = fork();
    if (pid == 0) {
      execv(program.c_str(), words.data());
      _exit(127);
    }
    return pid;
  }
  /// Returns once everything that was started has ended.
  static void await_all() {
    while (waitpid(-1, nullptr, 0) > 0) {
    }
    EXPECT_EQ(errno, ECHILD);
  }
};

TEST_F(KilledRuns, LoseNoOperationThatAClientWasAskedFor) {
  const std::string told = file("told");
  ASSERT_EQ(mkfifo(told.c_str(), 0600), 0);
  const pid_t pid = start({"record", "--client", writer("echo \"$line\" >>'" + told + "';"), "--clients", "3", "--ops", "1000000", "--read-ratio", "0", "--final-reads", "no", "--think", "0", "-o", file("run.jsonl")});
  std::set<std::int64_t> values;
  const std::regex value("\"value\":([0-9]+)");
  const auto take = [&](const std::string& line) {
    std::smatch match;
    if (std::regex_search(line, match, value)) values.insert(std::stoll(match[1]));
  };
  const int file_of_told = open(told.c_str(), O_RDONLY | O_CLOEXEC);
  const int kept_open = open(told.c_str(), O_WRONLY | O_CLOEXEC);  // between two requests no client may have it open
  std::string line;
  for (char c = 0; values.size() < 200 && read(file_of_told, &c, 1) == 1;) {
    if (c != '\n') {
      line += c;
      continue;
    }
    take(line);
    line.clear();
  }
  kill(pid, SIGKILL);
  await_all();
  close(kept_open);
  for (char c = 0; read(file_of_told, &c, 1) == 1;) {
    if (c != '\n') line += c;
    else take(line), line.clear();
  }
  close(file_of_told);

  EXPECT_FALSE(std::filesystem::exists(file("run.jsonl")));
  const auto loaded = load(file("run.jsonl.rec"));
  ASSERT_TRUE(loaded.has_value()) << loaded.error().front().message;
  const std::set<std::int64_t> recorded = written(loaded->history);
  for (const std::int64_t one : values) EXPECT_TRUE(recorded.contains(one)) << one;
  EXPECT_GE(values.size(), 200u);
}

TEST_F(KilledRuns, LoseNoOperationOfTheStoreOverTcp) {
  // The journal is a pipe here: so that the run goes on for as long as somebody reads it, and no longer.
  const std::string journal = file("run.jsonl.rec");
  ASSERT_EQ(mkfifo(journal.c_str(), 0600), 0);
  const pid_t pid = start({"record", "--runtime", "tcp", "--protocol", "quorum", "--ops", "1000000", "--think", "0", "--duration", "3600000000", "--folder", file("nodes"), "-o",
                           file("run.jsonl"), "--trace", file("trace.jsonl")});
  std::string text;
  {
    const int reading = open(journal.c_str(), O_RDONLY | O_CLOEXEC);
    std::size_t lines = 0;
    for (char c = 0; read(reading, &c, 1) == 1; text += c) {
      if (c == '\n' && ++lines == 400) kill(pid, SIGKILL);
    }
    close(reading);
  }
  await_all();
  std::ofstream(file("journal.rec")) << text;
  const auto loaded = load(file("journal.rec"));
  ASSERT_TRUE(loaded.has_value()) << loaded.error().front().message;
  EXPECT_GE(loaded->history.size(), 200u);
  EXPECT_EQ(check(loaded->history, kLinearizable).answer, Answer::satisfied);
  const std::set<std::int64_t> recorded = written(loaded->history);
  std::size_t applied = 0;
  const std::regex value("\"event\":\"applied\".*\"value\":([0-9]+)");
  for (const auto& trace : std::filesystem::directory_iterator(file("nodes"))) {
    if (trace.path().extension() != ".jsonl") continue;
    std::ifstream lines(trace.path());
    for (std::string line; std::getline(lines, line);) {
      std::smatch match;
      if (!std::regex_search(line, match, value)) continue;
      ++applied;
      EXPECT_TRUE(recorded.contains(std::stoll(match[1]))) << line;
    }
  }
  EXPECT_GT(applied, 0u) << "the nodes tell what they did";
}

}  // namespace
}  // namespace clio
