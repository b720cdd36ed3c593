// The small text formats of checkers of objects and memories.
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "adapters/formats/axe/axe.hpp"
#include "adapters/formats/fastlin/fastlin.hpp"
#include "adapters/formats/limo/limo.hpp"
#include "checker/check.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

using test::history_of;
using test::written_native;
TEST(Limo, ReadsCallsAndReturnsInOrderOfTime) {
  EXPECT_EQ(written_native(history_of(read_limo, test::corpus_file("limo/stack.hist"))), R"({"clio":1,"object":"stack"}
{"process":1,"op":"push","value":1,"call":4,"return":5}
{"process":2,"op":"pop","value":1,"call":6,"return":8}
{"process":1,"op":"pop","value":null,"call":7,"return":9}
{"process":1,"op":"push","value":"a","call":10,"return":null}
{"process":3,"op":"pop","value":"a","call":11,"return":12}
)");
}

TEST(Limo, ReadsAQueueByTheSameWords) {
  EXPECT_EQ(written_native(history_of(read_limo, test::corpus_file("limo/queue.hist"))), R"({"clio":1,"object":"queue"}
{"process":1,"op":"enqueue","value":1,"call":2,"return":null}
{"process":2,"op":"dequeue","value":1,"call":3,"return":4}
{"process":3,"op":"dequeue","value":null,"call":5,"return":6}
)");
}

TEST(Limo, LeavesACallUnknownWhoseProcessCallsAgain) {
  const History h = history_of(read_limo, "# @object atomic-stack\n[1] call pop\n[1] call push 1\n[1] return\n");
  EXPECT_EQ(h.status(id_at<OpId>(0)), Status::unknown);
  EXPECT_EQ(h.status(id_at<OpId>(1)), Status::ok);
}

TEST(Axe, ReadsThreadsAndPutsFinalValuesBehindThem) {
  EXPECT_EQ(written_native(history_of(read_axe, test::corpus_file("axe/documented.axe"))), R"({"clio":1,"initial":0}
{"process":0,"op":"write","key":0,"value":1}
{"process":0,"op":"read","key":1,"value":0}
{"process":1,"op":"write","key":1,"value":1}
{"process":1,"op":"cas","key":0,"expected":0,"value":2,"success":true}
{"process":0,"op":"read","key":0,"value":2}
{"process":1,"op":"read","key":0,"value":2}
{"process":0,"op":"read","key":7,"value":0}
)");
}

TEST(Limo, ReadsTheNamesThatItsOwnHistoriesHave) {
  EXPECT_EQ(written_native(history_of(read_limo, "# @object queue\n[1] call add(8)\n[1] return\n[2]\tcall\tremove\n[2] return (8)\n[2] call Deq\n[2] return Empty\n")), R"({"clio":1,"object":"queue"}
{"process":1,"op":"enqueue","value":8,"call":2,"return":3}
{"process":2,"op":"dequeue","value":8,"call":4,"return":5}
{"process":2,"op":"dequeue","value":null,"call":6,"return":7}
)");
}

TEST(Limo, LeavesCallsUnknownAtACrashAndSaysSo) {
  const History h = history_of(read_limo, "# @object stack\n[1] call push 1\ncrash\n[1] call pop\n[1] return 1\n");
  EXPECT_EQ(h.status(id_at<OpId>(0)), Status::unknown);
  ASSERT_EQ(h.header().notes.size(), 1u);
  EXPECT_TRUE(h.header().notes.front().text.starts_with("the crash in line 3 leaves calls pending: "));
}

TEST(Axe, TakesLineBreaksAndCommentsForBlanks) {
  const History h = history_of(read_axe, "0: M[ # the flag\n 1 ] := 1 # set\n1: sync @ 12:\n0: < v1 == 1; v1 := 2 > @ 3 : 7 1: M[1] == 2 @:9\ncheck # the end");
  EXPECT_EQ(written_native(h), R"({"clio":1,"initial":0}
{"process":0,"op":"write","key":1,"value":1}
{"process":0,"op":"cas","key":1,"expected":1,"value":2,"success":true}
{"process":1,"op":"read","key":1,"value":2}
)");
  EXPECT_EQ(h.line(id_at<OpId>(2)), 4u);
  EXPECT_EQ(h.header().notes.size(), 1u);
}

TEST(Axe, JudgesFinalValuesAsTheLastOnes) {
  const auto sequential = [](const char* text) { return check(history_of(read_axe, text), kSequential).answer; };
  EXPECT_EQ(sequential("0: M[0] := 1\n1: M[0] := 2\nfinal M[0] == 1\n"), Answer::satisfied);
  EXPECT_EQ(sequential("0: M[0] := 1\n0: M[0] := 2\nfinal M[0] == 1\n"), Answer::violated);
  EXPECT_EQ(sequential("0: M[0] := 1\n1: M[0] := 2\nfinal M[0] == 3\n"), Answer::violated);
  EXPECT_EQ(sequential("0: M[1] := 1\nfinal M[0] == 0\n"), Answer::satisfied);
  EXPECT_EQ(sequential("0: M[0] := 2\n0: M[1] := 1\n1: M[1] := 2\n1: M[0] := 1\nfinal M[0] == 2\nfinal M[1] == 2\n"), Answer::violated);
}

TEST(Axe, TakesAFileOfTestsApart) {
  const auto tests = axe_tests("# a\n0: M[1] := 1\ncheck\n# b\ncheck\n\n1: sync");
  ASSERT_EQ(tests.size(), 3u);
  EXPECT_EQ(tests[0], "# a\n0: M[1] := 1\ncheck\n");
  EXPECT_EQ(tests[1], "# b\ncheck\n");
  EXPECT_EQ(tests[2], "\n1: sync");
}

TEST(Axe, TakesAFileApartAtChecksThatAreNoComments) {
  const auto tests = axe_tests("0: M[1] := 1 # check\ncheck 1: sync check # two\n");
  ASSERT_EQ(tests.size(), 3u);
  EXPECT_EQ(tests[0], "0: M[1] := 1 # check\ncheck");
  EXPECT_EQ(tests[1], " 1: sync check");
}

TEST(Fastlin, LetsAnEndComeBeforeAStartAtTheSameTimeAndMakesProcesses) {
  EXPECT_EQ(written_native(history_of(read_fastlin, test::corpus_file("fastlin/queue.fastlin"))), R"({"clio":1,"object":"queue"}
{"process":0,"op":"enqueue","value":2,"call":2,"return":3}
{"process":0,"op":"enqueue","value":1,"call":5,"return":6}
{"process":0,"op":"dequeue","value":2,"call":8,"return":9}
{"process":0,"op":"dequeue","value":null,"call":17,"return":27}
{"process":0,"op":"dequeue","value":1,"call":11,"return":12}
)");
  const History stack = history_of(read_fastlin, test::corpus_file("fastlin/stack.fastlin"));
  EXPECT_EQ(stack.object(), Object::stack);
  EXPECT_NE(stack.process(id_at<OpId>(0)), stack.process(id_at<OpId>(1)));  // they overlap
}

TEST(Fptlin, ReadsAReadModifyWriteAsACas) {
  EXPECT_EQ(written_native(history_of(read_fptlin, test::corpus_file("fptlin/documented.fptlin"))), R"({"clio":1,"initial":0}
{"process":0,"op":"cas","expected":0,"value":2,"success":true,"call":1,"return":10}
{"process":1,"op":"write","value":-7,"call":2,"return":12}
{"process":0,"op":"read","value":2,"call":11,"return":14}
)");
}

TEST(Fptlin, PutsWhatTakesNoTimeBetweenEndsAndStarts) {
  EXPECT_EQ(written_native(history_of(read_fptlin, "# queue\n0 2 4 ENQ 3\n1 4 4 DEQ 3\n1 4 4 PEEK -1\n2 4 6 DEQ -1\n")), R"({"clio":1,"object":"queue"}
{"process":0,"op":"enqueue","value":3,"call":8,"return":12}
{"process":1,"op":"dequeue","value":3,"call":13,"return":13}
{"process":1,"op":"dequeue","value":null,"call":13,"return":13}
{"process":2,"op":"dequeue","value":null,"call":14,"return":18}
)");
}

TEST(Fptlin, ReadsASetAsARegisterForEachElement) {
  const History h = history_of(read_fptlin, "# set\n0 1 2 INSERT 5 1\n0 3 4 INSERT 5 0\n0 5 6 REMOVE 5 1\n0 7 8 REMOVE 5 0\n1 9 10 CONTAINS 6 0\n");
  EXPECT_EQ(written_native(h), R"({"clio":1,"initial":false}
{"process":0,"op":"cas","key":5,"expected":false,"value":true,"success":true,"call":1,"return":2}
{"process":0,"op":"read","key":5,"value":true,"call":3,"return":4}
{"process":0,"op":"cas","key":5,"expected":true,"value":false,"success":true,"call":5,"return":6}
{"process":0,"op":"read","key":5,"value":false,"call":7,"return":8}
{"process":1,"op":"read","key":6,"value":false,"call":9,"return":10}
)");
  EXPECT_EQ(h.header().notes.size(), 1u);
}

TEST(Fptlin, ReadsASemaphoreAsAQueueOfItsPermits) {
  const auto linearizable = [](const char* text) { return check(history_of(read_fptlin, text), kLinearizable).answer; };
  EXPECT_EQ(linearizable("# semaphore\n0 1 2 INCR 1\n1 3 4 DECR 1\n0 5 6 DECR 0\n"), Answer::satisfied);
  EXPECT_EQ(linearizable("# semaphore\n0 1 2 INCR 1\n1 3 4 DECR 1\n0 5 6 DECR 1\n"), Answer::violated);
  EXPECT_EQ(linearizable("# semaphore\n0 1 2 INCR 1\n1 3 4 DECR 0\n"), Answer::violated);
}

TEST(ObjectTexts, AreRecognisedByTheirContent) {
  for (const auto& [name, format] : {std::pair{"limo/stack.hist", "limo"}, {"limo/queue.hist", "limo"}, {"axe/documented.axe", "axe"},
                                     {"fastlin/queue.fastlin", "fastlin"}, {"fptlin/documented.fptlin", "fptlin"}}) {
    EXPECT_EQ(recognise("", test::corpus_file(name)), format_named(format)) << name;
  }
  EXPECT_EQ(recognise("", "# queue\n# by hand\n0 1 2 ENQ 3"), format_named("fptlin"));
  EXPECT_EQ(recognise("", "# priorityqueue\ninsert 3 1 2"), format_named("fastlin"));
  for (const char* text : {"# a comment", "# queues", "# stack\n\nA stack is last in, first out.", "0: W(x)1", "[1] push", "0: x"}) {
    for (const char* format : {"limo", "axe", "fastlin", "fptlin"}) EXPECT_NE(recognise("", text), format_named(format)) << text;
  }
}

}  // namespace
}  // namespace clio
