// The verdicts on the workloads without transactions.
#include "tests/testing/maelstrom/written_run.hpp"

namespace clio::maelstrom {
namespace {

WrittenRun two_broadcasts() { return WrittenRun(Workload::broadcast).ok(0, "broadcast", "0").ok(1, "broadcast", "1"); }
WrittenRun two_counter_adds() { return WrittenRun(Workload::pn_counter).ok(0, "add", "4").ok(1, "add", "-1"); }
WrittenRun swapped_register() {
  return WrittenRun(Workload::lin_kv).ok(0, "write", "[0 1]").ok(1, "cas", "[0 [1 2]]").ok(2, "read", "[0 nil]", "[0 2]");
}

TEST(EchoVerdict, EveryRequestMustComeBackWithItsPayload) {
  const WrittenRun good = WrittenRun(Workload::echo).ok(0, "echo", R"("a")", R"({:type "echo_ok", :echo "a"})");
  EXPECT_EQ(good.verdict(), "valid");
  WrittenRun wrong = good;
  EXPECT_EQ(wrong.ok(1, "echo", R"("b")", R"({:echo "a"})").verdict(), "wrong-echo");
  EXPECT_TRUE(has_part(wrong.results(), R"(:errors (["Expected a message with :echo" "b" "But received" {:echo "a"}]))"));
  WrittenRun silent = good;
  EXPECT_EQ(silent.time_out(1, "echo", R"("b")").verdict(), "no-echo");
}

TEST(EchoVerdict, OnlyAnOutageExcusesATimeoutAndNothingExcusesAnError) {
  const auto after = [](const std::string& fault) {
    WrittenRun written(Workload::echo);
    written.test.nemeses = {Fault::Kind::crash, Fault::Kind::pause};
    return written.ok(0, "echo", R"("a")", R"({:echo "a"})").nemesis(fault);
  };
  const auto unanswered_for = [](WrittenRun written, std::int64_t milliseconds) {
    return written.invoke(1, "echo", R"("b")").wait(milliseconds).complete(1, "info").verdict();
  };
  EXPECT_EQ(unanswered_for(after("kill"), 5000), "valid");
  EXPECT_EQ(unanswered_for(after("pause").nemesis("kill").nemesis("start").wait(6000), 5000), "valid");
  EXPECT_EQ(unanswered_for(after("kill").nemesis("start").wait(4000), 5000), "valid");  // init may take 10 s
  EXPECT_EQ(unanswered_for(after("kill").nemesis("start").wait(6000), 5000), "no-echo");
  EXPECT_EQ(unanswered_for(after("kill"), 0), "no-echo");
}

TEST(WorkloadVerdict, AFloatIsNotTheIntegerThatAClientSent) {
  const auto read_back = [](const std::string& one) {
    const std::string set = "[" + one + "]";
    return WrittenRun(Workload::broadcast).ok(0, "broadcast", "1").final_reads(set, set).verdict() + " " +
           WrittenRun(Workload::lin_kv).ok(0, "write", "[0 1]").ok(1, "read", "[0 nil]", "[0 " + one + "]").verdict() + " " +
           WrittenRun(Workload::txn_list_append)
               .ok(0, "txn", "[[:append 0 1]]")
               .ok(1, "txn", "[[:r 0 nil]]", "[[:r 0 " + set + "]]")
               .verdict() +
           " " +
           WrittenRun(Workload::kafka)
               .ok(0, "send", R"([[:send "\"2.5" 1]])", R"([[:send "\"2.5" [0 1]]])")
               .ok(1, "poll", "[[:poll]]", R"([[:poll {"\"2.5" [[0 )" + one + "]]}]]")
               .verdict();
  };
  EXPECT_EQ(read_back("1"), "valid valid valid valid");
  for (const char* one : {"1.0", "1e0"})
    EXPECT_EQ(read_back(one), "float-for-integer float-for-integer float-for-integer float-for-integer") << one;
  EXPECT_EQ(WrittenRun(Workload::unique_ids).ok(0, "generate", "nil", "1.0").verdict(), "valid");
}

TEST(WorkloadVerdict, ARunWithoutWritesShowsNothing) {
  EXPECT_EQ(WrittenRun(Workload::g_counter).final_reads("0", "0").verdict(), "nothing-tested?!");
  EXPECT_EQ(WrittenRun(Workload::g_counter).final_reads("1", "1").verdict(), "wrong-sum");
  EXPECT_EQ(WrittenRun(Workload::kafka).ok(0, "poll", "[[:poll]]", "[[:poll {}]]").verdict(), "nothing-tested?!");
}

TEST(UniqueIdsVerdict, NoIdOfAnyTypeMayBeGivenTwice) {
  const auto given = [](const std::string& a, const std::string& b) {
    return WrittenRun(Workload::unique_ids).ok(0, "generate", "nil", a).ok(1, "generate", "nil", b);
  };
  for (const char* id : {"7", R"("x")", "nil", "true", "[1 2]", "1.5", "123456789012345678901234567890N"})
    EXPECT_EQ(given(id, id).verdict(), "duplicate-id") << id;
  EXPECT_EQ(given("{:a 1, :b 2}", "{:b 2, :a 1}").verdict(), "duplicate-id");
  EXPECT_EQ(given("1", R"("1")").verdict(), "valid");
  EXPECT_EQ(given("[0 1]", "[1 1]").verdict(), "valid");
  EXPECT_EQ(given("123456789012345678901234567890N", "123456789012345678901234567891N").verdict(), "valid");
  EXPECT_TRUE(has_part(given("7", "7").ok(0, "generate", "nil", "9").time_out(2, "generate", "nil").results(),
                       ":attempted-count 4, :acknowledged-count 3, :duplicated-count 1, :duplicated {7 2}, :range [7 9]"));
}

TEST(SetVerdict, EarlierReadsMayBeStale) {
  EXPECT_EQ(two_broadcasts().ok(0, "read", "nil", "[0 1]").ok(0, "read", "nil", "[]").final_reads("[1 0]", "[0 1]").verdict(), "valid");
}

TEST(SetVerdict, EveryNodeMustGetEveryBroadcast) {
  const WrittenRun missed = two_broadcasts().final_reads("[0]", "[0 1]");
  EXPECT_EQ(missed.verdict(), "lost-element!");
  EXPECT_TRUE(has_part(missed.printed(),
                       "The final read from node n0 (line 5) lacks 1, although n1 had acknowledged 1 (line 3). Clio is stricter"));
  EXPECT_TRUE(has_part(missed.printed(), "eventual is violated"));
  EXPECT_FALSE(has_part(missed.printed(), "--proof"));
  EXPECT_EQ(missed.analysis().findings.front().operations, (std::vector<std::size_t>{1, 2}));
  EXPECT_EQ(missed.analysis().findings.front().at, 10'007 * kMillisecond);
  EXPECT_EQ(two_broadcasts().final_reads("[0 1]", "[0]").verdict(), "lost-element");  // Maelstrom looks at this read
}

TEST(SetVerdict, AnElementThatTimedOutIsEverywhereOrNowhere) {
  const auto timed_out = [] { return two_broadcasts().time_out(2, "broadcast", "2"); };
  EXPECT_EQ(timed_out().final_reads("[0 1]", "[0 1]").verdict(), "valid");
  EXPECT_EQ(timed_out().final_reads("[0 1 2]", "[0 1 2]").verdict(), "valid");
  EXPECT_EQ(timed_out().final_reads("[0 1]", "[0 1 2]").verdict(), "final-reads-disagree!");
  EXPECT_EQ(timed_out().ok(0, "read", "nil", "[2]").final_reads("[0 1]", "[0 1]").verdict(), "lost-element");
}

TEST(SetVerdict, AReadHoldsOnlyWhatWasAddedAndEachOnce) {
  const auto after = [](const std::string& answer) {
    return two_broadcasts()
        .fail(2, "broadcast", "2")
        .ok(0, "read", "nil", answer)
        .ok(0, "broadcast", "3")
        .final_reads("[0 1 3]", "[0 1 3]");
  };
  EXPECT_EQ(after("[0 9]").verdict(), "foreign-element!");
  EXPECT_EQ(after("[{:a 1} nil]").verdict(), "foreign-element!");
  EXPECT_EQ(after("[0 1 0]").verdict(), "duplicate-element!");
  EXPECT_EQ(after("[2]").verdict(), "refused-element");  // to Maelstrom it is lost
  EXPECT_EQ(after("[3]").verdict(), "eventual!");        // before it was broadcast
}

TEST(SetVerdict, IsUnknownWithoutEvidence) {
  EXPECT_EQ(two_broadcasts().final_reads("", "[0 1]").verdict(), "no-final-read?!");
  EXPECT_EQ(two_broadcasts().ok(0, "read", "nil", "[0]").final_reads("", "").verdict(), "no-final-read?");
  EXPECT_EQ(WrittenRun(Workload::broadcast).final_reads("[]", "[]").verdict(), "nothing-tested?");
}

TEST(SetVerdict, TheUnmarkedReadsOfGSetAreFinalAfterTheLastPause) {
  const auto slow = [] { return WrittenRun(Workload::g_set).ok(0, "add", "0").wait(20'000).ok(1, "read", "nil", "[]"); };
  EXPECT_EQ(slow().final_reads("[0]", "[0]").verdict(), "valid");
  EXPECT_EQ(slow().final_reads("[]", "[0]").verdict(), "lost-element!");
}

TEST(CounterVerdict, FinalReadsMustBeAPossibleSumAndAgree) {
  EXPECT_EQ(two_counter_adds().ok(0, "read", "nil", "-1").final_reads("3", "3").verdict(), "valid");
  EXPECT_EQ(two_counter_adds().final_reads("3", "4").verdict(), "wrong-sum");
  EXPECT_EQ(two_counter_adds().time_out(2, "add", "2").final_reads("5", "5").verdict(), "valid");
  EXPECT_EQ(two_counter_adds().time_out(2, "add", "2").final_reads("4", "4").verdict(), "wrong-sum");
  EXPECT_EQ(two_counter_adds().time_out(2, "add", "2").final_reads("3", "5").verdict(), "final-reads-disagree!");
  EXPECT_EQ(two_counter_adds().fail(2, "add", "2").final_reads("5", "5").verdict(), "wrong-sum");
  EXPECT_EQ(two_counter_adds().ok(0, "read", "nil", "99").final_reads("3", "3").verdict(), "eventual!");
  EXPECT_EQ(two_counter_adds().final_reads("3", "").verdict(), "no-final-read?!");
}

TEST(LinKvVerdict, AStaleReadFailsItsKey) {
  EXPECT_EQ(swapped_register().time_out(3, "write", "[0 4]").ok(0, "read", "[0 nil]", "[0 4]").verdict(), "valid");
  const WrittenRun stale = swapped_register().ok(0, "write", "[1 1]").ok(3, "read", "[0 nil]", "[0 1]");
  EXPECT_EQ(stale.verdict(), "linearizable");
  EXPECT_TRUE(has_part(stale.printed(), "linearizable is violated: stale read"));
  EXPECT_TRUE(has_part(stale.results(), "1 {:linearizable {:valid? true}, :timeline {:valid? true}, :valid? true}}, :failures [0]"));
}

TEST(LinKvVerdict, AFindingPointsAtWhatItsExplanationNames) {
  WrittenRun run(Workload::lin_kv);
  run.ok(0, "write", "[0 0]");
  for (int value = 0; value < 20; ++value) run.ok(0, "cas", "[0 [" + std::to_string(value) + " " + std::to_string(value + 1) + "]]");
  const Analysis analysis = run.ok(1, "read", "[0 nil]", "[0 3]").wait(30'000).ok(0, "write", "[0 4]").analysis();
  ASSERT_EQ(analysis.findings.size(), 1U);
  const Finding& finding = analysis.findings.front();
  EXPECT_EQ(finding.model, "linearizable");
  EXPECT_EQ(finding.operations.size(), analysis.judgement->verdicts.at(0).counterexample->shown.size());
  EXPECT_EQ(finding.operations.back(), 21U);
  EXPECT_EQ(finding.at, 44 * kMillisecond);
}

TEST(LinKvVerdict, TheErrors20And22AreObservations) {
  EXPECT_EQ(swapped_register().fail(0, "cas", "[0 [1 3]]", "precondition-failed").verdict(), "valid");
  EXPECT_EQ(swapped_register().fail(0, "cas", "[1 [1 3]]", "key-does-not-exist").fail(0, "read", "[1 nil]", "key-does-not-exist").verdict(),
            "valid");
  EXPECT_EQ(swapped_register().fail(0, "cas", "[0 [2 3]]", "temporarily-unavailable").verdict(), "valid");
  EXPECT_EQ(swapped_register().fail(0, "cas", "[0 [2 3]]", "precondition-failed").verdict(), "linearizable!");
  EXPECT_EQ(swapped_register().fail(0, "read", "[0 nil]", "key-does-not-exist").verdict(), "linearizable!");
  EXPECT_EQ(swapped_register().fail(0, "cas", "[0 [1 3]]", "key-does-not-exist").verdict(), "linearizable!");
}

TEST(LinKvVerdict, AKeyThatNobodyWroteHoldsNothing) {
  for (const char* answer : {"[0 0]", "[0 []]"})
    EXPECT_EQ(WrittenRun(Workload::lin_kv).ok(0, "read", "[0 nil]", answer).verdict(), "linearizable") << answer;
}

TEST(LinKvVerdict, AnAnswerOfAnotherTypeIsAWrongAnswer) {
  for (const char* answer : {R"([0 "1"])", "[0 [1]]", "[0 {:value 1}]"}) {
    const WrittenRun odd = WrittenRun(Workload::lin_kv).ok(0, "write", "[0 1]").ok(1, "read", "[0 nil]", answer);
    EXPECT_EQ(odd.verdict(), "linearizable") << odd.printed();
  }
}

}  // namespace
}  // namespace clio::maelstrom
