// The figures and the layout of the results, and the parts beside the workload.
#include <nlohmann/json.hpp>

#include "src/testing/maelstrom/analysis/results_text.hpp"
#include "tests/testing/maelstrom/written_run.hpp"

namespace clio::maelstrom {
namespace {

WrittenRun two_of_three_ids() {
  return WrittenRun(Workload::unique_ids).ok(0, "generate", "nil", "1").ok(1, "generate", "nil", "2").fail(0, "generate", "nil");
}

TEST(MaelstromResults, HaveMaelstromsKeysAndLayout) {
  WrittenRun ids = two_of_three_ids();
  ids.run.traffic = Traffic{.clients = {.sent = 10, .received = 10}, .servers = {.sent = 7, .received = 5}};
  EXPECT_EQ(ids.analysis().results_edn, R"({:perf {:latency-graph {:valid? true},
        :rate-graph {:valid? true},
        :valid? true},
 :timeline {:valid? true},
 :exceptions {:valid? true},
 :stats {:valid? true,
         :count 3,
         :ok-count 2,
         :fail-count 1,
         :info-count 0,
         :by-f {:generate {:valid? true,
                           :count 3,
                           :ok-count 2,
                           :fail-count 1,
                           :info-count 0}}},
 :availability {:valid? true, :ok-fraction 0.6666667},
 :net {:all {:send-count 17,
             :recv-count 15,
             :msg-count 17,
             :msgs-per-op 5.6666665},
       :clients {:send-count 10, :recv-count 10, :msg-count 10},
       :servers {:send-count 7,
                 :recv-count 5,
                 :msg-count 7,
                 :msgs-per-op 2.3333333},
       :valid? true},
 :workload {:valid? true,
            :attempted-count 3,
            :acknowledged-count 2,
            :duplicated-count 0,
            :duplicated {},
            :range [1 2]},
 :valid? true}
)");
}

TEST(MaelstromResults, PrintFloatsAsClojureDoes) {
  EXPECT_EQ(judging::float_edn(0, 5), "0.0");
  EXPECT_EQ(judging::float_edn(60, 2), "30.0");
  EXPECT_EQ(judging::float_edn(32426, 16212), "2.0001233");
  EXPECT_EQ(judging::float_edn(1, 1000), "0.001");
  EXPECT_EQ(judging::float_edn(1, 2000), "5.0E-4");
  EXPECT_EQ(judging::float_edn(12'500'000, 1), "1.25E7");
}

TEST(MaelstromResults, MeasureLatenciesFromWhenAnElementIsKnownToTheLastReadOnTheOtherSide) {
  WrittenRun set(Workload::broadcast);
  set.ok(0, "broadcast", "0").ok(0, "broadcast", "1").ok(0, "broadcast", "2").time_out(2, "broadcast", "3");  // known at 2, 4 and 6 ms
  set.wait(91).ok(1, "read", "nil", "[0 2]").final_reads("[0 1]", "[0 1]");                                   // invoked at 100 ms
  EXPECT_TRUE(has_part(set.results(),
                       ":lost-count 1, :lost (2), :stable-count 2, :stale-count 1, :stale (1), :never-read-count 1, "
                       ":stable-latencies {0 0, 0.5 96, 0.95 96, 0.99 96, 1 96}, :attempt-count 4, "
                       ":lost-latencies {0 94, 0.5 94, 0.95 94, 0.99 94, 1 94}, :never-read (3), :duplicated {}"));
  EXPECT_TRUE(has_part(set.results(),
                       ":worst-stale ({:element 1, :outcome :stable, :stable-latency 96, :lost-latency nil, :known "
                       "#jepsen.history.Op{:index 3, :time 4000000, :type :ok, :process 0, :f :add, :value 1}, :last-absent "
                       "#jepsen.history.Op{:index 8, :time 100000000, :type :invoke, :process 1, :f :read, :value nil}})"));
  EXPECT_EQ(nlohmann::json::parse(set.analysis().results_json)["workload"]["stable-latencies"]["0.5"], 96);
}

TEST(MaelstromResults, ListTheAcceptableSumsOfACounter) {
  WrittenRun counter(Workload::pn_counter);
  counter.ok(0, "add", "3").time_out(2, "add", "1").time_out(3, "add", "-5").fail(0, "add", "2").final_reads("4", "4");
  EXPECT_TRUE(has_part(counter.results(), ":workload {:valid? true, :errors nil, :final-reads (4 4), :acceptable ([-2 -1] [3 4])}"));
}

TEST(MaelstromResults, FillTheLinesOfLongLists) {
  std::vector<std::string> numbers;
  for (int i = 100; i < 120; ++i) numbers.push_back(std::to_string(i));
  EXPECT_EQ(judging::laid_out("{:stale " + judging::list_edn(numbers) + "}"),
            "{:stale (100 101 102 103 104 105 106 107 108 109 110 111 112 113 114\n         115 116 117 118 119)}\n");
}

TEST(MaelstromResults, EachKindOfOperationMustSucceedOnce) {
  const WrittenRun kv = WrittenRun(Workload::lin_kv).ok(0, "write", "[0 1]").fail(1, "cas", "[0 [2 3]]", "precondition-failed");
  EXPECT_EQ(kv.verdict(), "never-succeeded");
  EXPECT_TRUE(
      has_part(kv.results(), ":stats {:valid? false, :count 2, :ok-count 1, :fail-count 1, :info-count 0, :by-f {:cas {:valid? false"));
  EXPECT_TRUE(has_part(kv.results(), ":workload {:valid? true"));
}

TEST(MaelstromResults, QuoteTheErrorsOfRequestsThatDidNotSucceed) {
  const auto ended = [](const std::string& more) {
    return WrittenRun(Workload::echo).invoke(0, "echo", R"("a")").complete(0, "info", {}, more).analysis().findings.at(0).text;
  };
  EXPECT_EQ(ended(", :error :net-timeout"), R"(n0 did not echo "a" (line 2). The request ended with a timeout.)");
  EXPECT_TRUE(has_part(ended(R"(, :error [:crash "no [x]"])"), R"(with error 13 (crash): "no [x]".)"));
  EXPECT_TRUE(has_part(ended(", :error [:unknown nil]"), "with an error whose code Maelstrom does not define."));
  EXPECT_TRUE(has_part(ended(R"(, :exception {:data {:type :malformed-rpc-response}}, :error "x")"), "with a malformed reply."));
  EXPECT_TRUE(has_part(ended(""), "with an error."));

  WrittenRun kv = WrittenRun(Workload::lin_kv).ok(0, "write", "[0 1]").time_out(1, "read", "[0 nil]");
  kv.fail(2, "read", "[0 nil]", "not-supported").fail(2, "read", "[0 nil]", "not-supported");
  EXPECT_TRUE(has_part(kv.printed(), "2 of them ended with error 10 (not-supported)."));
}

TEST(MaelstromResults, ShowTheLogOnceForNodesThatEndedAlike) {
  const auto ended = [](const std::string& node, const std::string& why) {
    return Mistake{.kind = "exited", .node = node, .text = "exited.\nIts standard error ends with:\n  I am " + node + "\n  " + why};
  };
  const std::vector<std::string> told = sentences_of({ended("x", "panic at 0xc0a"), ended("y", "panic at 0xc1f"), ended("z", "no key")});
  EXPECT_TRUE(has_part(told[0], "panic at 0xc0a"));
  EXPECT_EQ(told[1], "y exited.\nIts standard error ends like that of x; see node-logs/y.log.");
  EXPECT_TRUE(has_part(told[2], "no key"));
}

TEST(MaelstromResults, NameTheSameIdAndLinesAsTheExplanation) {
  WrittenRun ids(Workload::unique_ids);
  for (const char* id : {"7", "8", "8", "7"}) ids.ok(0, "generate", "nil", id);
  const std::string printed = ids.printed();
  const bool seven = has_part(printed, "The id 7 was given out by n0 (line 1) and again by n0 (line 7).");
  EXPECT_TRUE(seven || has_part(printed, "The id 8 was given out by n0 (line 3) and again by n0 (line 5).")) << printed;
  EXPECT_TRUE(has_part(printed, seven ? "generate(7) (line 7)" : "generate(8) (line 5)"));
  EXPECT_TRUE(has_part(printed, "succeeded, but that id was already taken."));
}

TEST(MaelstromResults, TellAPartitionInWords) {
  const auto told = [](const std::string& grudge) {
    WrittenRun ids(Workload::unique_ids);
    ids.run.history = "{:time 0, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {" + grudge + "}]}\n";
    return ids.ok(0, "generate", "nil", "7").ok(1, "generate", "nil", "7").printed();
  };
  EXPECT_TRUE(has_part(told(R"("n0" #{"n1"}, "n1" #{"n0" "n2"}, "n2" #{"n1"})"), "meanwhile: partition n0 n2 | n1, "));
  EXPECT_TRUE(has_part(told(R"("n0" #{"n1"})"), "meanwhile: partition into overlapping groups, "));
  EXPECT_TRUE(has_part(told(""), "meanwhile: partition that disconnects no node, "));
}

TEST(MaelstromResults, AvailabilityIsALowerBound) {
  WrittenRun ids = two_of_three_ids().ok(0, "generate", "nil", "3");
  ids.test.availability = 0.75;
  EXPECT_EQ(ids.verdict(), "valid");
  ids.test.availability = 1;
  EXPECT_EQ(ids.verdict(), "unavailable");
  EXPECT_TRUE(has_part(ids.results(), ":availability {:valid? false, :ok-fraction 0.75}"));
  const nlohmann::json json = nlohmann::json::parse(ids.analysis().results_json);
  EXPECT_EQ(json["findings"], nlohmann::json::parse(R"([{"part": "availability", "kind": "unavailable", "valid": false, "stricter": null,
                                                        "text": "3 of 4 operations succeeded, but --availability asks for all."}])"));
  EXPECT_EQ(json["valid?"], false);
  EXPECT_EQ(json["seed"], 1);
  EXPECT_EQ(json["runtime"], "sim");
}

TEST(MaelstromResults, CountMalformedRepliesAsExceptions) {
  WrittenRun ids = two_of_three_ids().invoke(2, "generate", "nil").complete(2, "info", {}, ", :exception {:via []}");
  EXPECT_TRUE(has_part(ids.results(), ":exceptions {:valid? true, :exceptions ({:count 1, :example #jepsen.history.Op{:index 7"));
}

TEST(MaelstromResults, OnlyGraveMistakesMakeARunInvalid) {
  WrittenRun ids = two_of_three_ids();
  ids.run.mistakes = {{.kind = "late", .node = "n0", .text = "answered late.", .count = 3}};
  ids.run.hints = {"seq-kv may be stale."};
  EXPECT_EQ(ids.verdict(), "valid");
  EXPECT_TRUE(has_part(ids.printed(), "n0 answered late."));
  EXPECT_FALSE(has_part(ids.printed(), "seq-kv may be stale."));
  ids.run.mistakes.push_back(
      {.kind = "exited", .weight = Mistake::Weight::crash, .node = "n1", .text = "said \"\033[2J\\\".\n  /tmp/x.py"});
  EXPECT_EQ(ids.verdict(), "exited");
  EXPECT_TRUE(has_part(ids.printed(), "seq-kv may be stale."));
  EXPECT_TRUE(has_part(ids.results(), ":nodes {:valid? false, :problems (\"n1"));
  EXPECT_FALSE(has_part(ids.results(), "/tmp"));
  EXPECT_TRUE(has_part(ids.printed(), "/tmp/x.py"));
  EXPECT_FALSE(has_part(ids.printed(), "\033"));
  EXPECT_EQ(nlohmann::json::parse(ids.analysis().results_json)["findings"][0]["part"], "nodes");
}

TEST(MaelstromResults, ARunThatEndedEarlyIsUnknownUnlessItShowsAViolation) {
  WrittenRun set = WrittenRun(Workload::broadcast).time_out(2, "broadcast", "0").invoke(0, "read", "nil");
  set.run.abandoned = "a signal came.";
  EXPECT_EQ(set.verdict(), "abandoned?");
  EXPECT_EQ(set.complete(0, "ok", "[7]").verdict(), "foreign-element abandoned?");
}

TEST(MaelstromResults, AnEmptyOrUnreadableHistoryIsUnknown) {
  for (std::size_t i = 0; i < std::size(kWorkloadNames); ++i) {
    WrittenRun written(static_cast<Workload>(i));
    EXPECT_EQ(written.verdict(), "nothing-tested?");
    EXPECT_TRUE(has_part(written.results(), ":availability {:valid? true, :ok-fraction 1}"));
    written.run.history = "{:index 0, :type :invoke";
    EXPECT_EQ(written.verdict(), "unreadable?");
    EXPECT_EQ(nlohmann::json::parse(written.analysis().results_json)["valid?"], "unknown");
  }
}

TEST(MaelstromResults, AHistoryOfAnotherWorkloadIsNeverValid) {
  const std::string echo = WrittenRun(Workload::echo).ok(0, "echo", R"("a")", R"({:echo "a"})").run.history;
  for (std::size_t i = 1; i < std::size(kWorkloadNames); ++i) {
    WrittenRun written(static_cast<Workload>(i));
    written.run.history = echo;
    EXPECT_EQ(written.verdict(), "unreadable?") << kWorkloadNames[i];
  }
  WrittenRun kafka(Workload::kafka);
  kafka.run.history = WrittenRun(Workload::lin_kv).ok(0, "write", "[0 1]").run.history;
  EXPECT_EQ(kafka.verdict(), "unreadable?");
}

TEST(MaelstromMistakes, KeepEachDifferentExitOfANode) {
  Mistakes mistakes;
  for (const char* reason : {"a gap", "a bad checksum", "a gap"})
    mistakes.add({.kind = "exited", .weight = Mistake::Weight::crash, .node = "n0", .text = "", .ending = run::Ending(), .reason = reason});
  ASSERT_EQ(mistakes.all().size(), 2U);
  EXPECT_EQ(mistakes.all().front().count, 2U);
}

TEST(MaelstromMistakes, KeepDifferentAssertionsUpToALimitThatIsAFailureToo) {
  Mistakes mistakes;
  for (std::size_t length = 1; length <= 500; ++length) {
    mistakes.add(
        {.kind = "assertion-failed", .weight = Mistake::Weight::invalid, .node = "n0", .text = "", .reason = std::string(length, 'a')});
  }
  ASSERT_EQ(mistakes.all().size(), 101U);
  EXPECT_EQ(mistakes.all().back().count, 400U);
  EXPECT_NE(mistakes.all().back().fatal_line.find("too many"), std::string::npos);
}

}  // namespace
}  // namespace clio::maelstrom
