#include "src/simulator/runtime/crash_reason.hpp"

#include <gtest/gtest.h>

#include <array>
#include <csignal>

#include "src/simulator/runtime/server_log.hpp"

namespace clio {
namespace {

std::optional<CrashReason> reason_in(const std::string& output) {
  ServerLog log;
  log.take("started\n" + output);
  return log.last_words().report();
}

std::string go_panic(const std::string& index, const std::string& place) {
  std::string text = "panic: runtime error: index out of range [" + index + "]\n\ngoroutine 7 [running]:\npanic({0x4a, 0xc0})\n" +
                     "\t/usr/lib/go/src/runtime/panic.go:884 +0x212\nmain.apply(...)\n\t/src/" + place + " +0x1d\n";
  for (int other = 0; other < 1000; ++other) text += "goroutine 9 [select]:\nmain.wait()\n\t/src/wait.go:3 +0x1\n";
  return text;
}

TEST(CrashReason, IsThePanicAndNotTheEndOfTheDump) {
  const CrashReason reason = reason_in(go_panic("3", "raft.go:212")).value();
  EXPECT_EQ(reason.text(), "panic: runtime error: index out of range [3] (raft.go:212)");
  EXPECT_EQ(reason.lines.size(), 10U);
  EXPECT_EQ(reason.lines.at(4), "main.apply(...)");
}

TEST(CrashReason, IsTheSameForOtherNumbersButNotForAnotherPlace) {
  const std::string code = reason_in(go_panic("3", "raft.go:212"))->code();
  EXPECT_EQ(reason_in(go_panic("41", "raft.go:212"))->code(), code);
  EXPECT_NE(reason_in(go_panic("3", "raft.go:300"))->code(), code);
}

TEST(CrashReason, IsFoundInWhatOtherLanguagesWrite) {
  const std::pair<const char*, const char*> cases[] = {
      {"Traceback (most recent call last):\n  File \"/a/node.py\", line 9, in <module>\n    main()\n  File \"/a/log.py\", line 4, in "
       "main\n    d[k]\nKeyError: 'k1'\n",
       "KeyError: 'k1' (log.py:4)"},
      {"Exception in thread \"main\" java.lang.IllegalStateException: no leader\n\tat a.Node.run(Node.java:17)\n",
       "Exception in thread \"main\" java.lang.IllegalStateException: no leader (Node.java:17)"},
      {"TypeError: x is not a function\n    at apply (file:///a/store.mjs:3:9)\n\nNode.js v18.19.0\n",
       "TypeError: x is not a function (store.mjs:3)"},
      {"thread 'main' panicked at src/main.rs:4:5:\nno leader\n", "panic: no leader (main.rs:4)"},
      {"thread 'main' (71) panicked at src/runtime/log.rs:4:5:\nno leader\nnote: run with\n", "panic: no leader (log.rs:4)"},
      {"thread 'main' panicked at 'no leader at db.local:80', src/main.rs:4:5\n", "panic: no leader at db.local:80 (main.rs:4)"},
      {"thread 'a' panicked at 'not equal\n  left: `1`,\n right: `2`', src/main.rs:4:5\n", "panic: not equal (main.rs:4)"},
      {"store.c:120: assertion failed\nAborted in die\n    at die (util.c:3)\n", "store.c:120: assertion failed"},
      {"store.c:120: assertion failed\n", "store.c:120: assertion failed"},
      {"store: log.c:12: append: Assertion `n > 0' failed.\nmysqld got signal 6 ;\n",
       "store: log.c:12: append: Assertion `n > 0' failed."}};
  for (const auto& [output, text] : cases) EXPECT_EQ(reason_in(output).value_or(CrashReason()).text(), text);
}

TEST(CrashReason, IsInTheUsersCodeWhereALibraryRaises) {
  const auto raised = [](const std::string& key) {
    std::string text = "Traceback (most recent call last):\n  File \"/a/node.py\", line 9, in load\n    json.load(f)\n";
    for (int frame = 0; frame < 9; ++frame) text += "  File \"/usr/lib/python3.11/json/decoder.py\", line 3, in decode\n    go()\n";
    return reason_in(text + "KeyError: '" + key + "'\n").value();
  };
  EXPECT_EQ(raised("a").text(), "KeyError: 'a' (node.py:9)");
  EXPECT_EQ(raised("a").lines.size(), 4U);
  EXPECT_EQ(raised("a").code(), raised("b").code());
}

TEST(CrashReason, IsNoExceptionThatTheProgramHasSurvived) {
  EXPECT_FALSE(reason_in("listening on 127.0.0.1:80\nout of memory\n"));
  EXPECT_FALSE(reason_in("java.io.IOException: reset\n\tat a.B.c(B.java:1)\none\ntwo\nthree\nfour\nfive\n"));
}

TEST(CrashReason, HasTheFirstFramesOfItsOwnThread) {
  const std::pair<std::string, const char*> cases[] = {
      {go_panic("3", "raft.go:212"), "panic: runtime error: index out of range [#] in main.apply (raft.go:212)"},
      {"Traceback (most recent call last):\n  File \"a.py\", line 9, in load\n    check()\n  File \"a.py\", line 4, in check\n    assert "
       "x\nAssertionError\n",
       "AssertionError in check (a.py:4), from load (a.py:9)"},
      {"java.lang.Error: late\n\tat a.B.run(B.java:1)\nCaused by: a.Gap: 7\n\tat java.base/java.util.List.of(List.java:9)\n\tat "
       "a.Log.get(Log.java:3)\n\t... 1 more\n",
       "Caused by: a.Gap: # in a.Log.get (Log.java:3)"},
      {"thread 'main' panicked at a.rs:4:5:\ngap\nstack backtrace:\n   0: core::panic\n        at /rustc/1/p.rs:8:1\n   1: kv::load\n      "
       "  at ./a.rs:4:5\n",
       "panic: gap in kv::load (a.rs:4)"}};
  for (const auto& [output, code] : cases) EXPECT_EQ(reason_in(output).value_or(CrashReason()).code(), code);
}

TEST(LastWords, AreNoLineThatTheProgramHasSurvived) {
  for (const std::string harmless :
       {"worker 17 ended (signal 11), starting another", "Health Check failed: retrying", "panic: recovered"}) {
    for (const std::string fatal : {"panic: a gap", "kv: a.c:1: f: Assertion `x' failed.", "the log has a gap", ""}) {
      ServerLog log;
      log.take(harmless + "\n", 1);
      if (!fatal.contains(':')) log.last_words().survived(2);
      log.take(fatal + "\n", 50 * run::kMillisecond);
      EXPECT_EQ(log.last_words().reason({.number = 1}, 50 * run::kMillisecond).value_or(CrashReason()).line, fatal) << harmless;
    }
  }
}

TEST(LastWords, AreTheCauseAmongSeveralReports) {
  const std::string caught = "Traceback (most recent call last):\n  File \"kv\", line 9, in send\nOSError: reset\n";
  const std::string panic = "thread 'a' panicked at a.rs:4:5:\n";
  const std::array<std::string, 3> cases[] = {{caught, "FATAL a gap\n", "OSError: reset ... FATAL a gap in send (kv:9)"},
                                              {caught, "The above exception was the direct cause of the following exception:\n" + caught,
                                               "OSError: reset, after OSError: reset in send (kv:9)"},
                                              {panic + "a gap\n", panic + "called unwrap: PoisonError { .. }\n", "panic: a gap (a.rs:4)"},
                                              {"", "Exception in thread main: a gap\nreport it\n\tat B.c(B.java:1)\n",
                                               "Exception in thread main: a gap ... report it in B.c (B.java:1)"}};
  for (const auto& [first, later, code] : cases) {
    ServerLog log;
    log.take(first, 1);
    log.take(later, 50 * run::kMillisecond);
    EXPECT_EQ(log.last_words().reason({.number = 1}, 50 * run::kMillisecond).value_or(CrashReason()).code(), code);
  }
}

/// Each piece of the output has its time in milliseconds. The program exits with the last one.
CrashReason exit_after(const std::vector<std::pair<run::Time, std::string>>& output, run::Time served_until_ms = 0) {
  ServerLog log;
  log.last_words().survived(served_until_ms * run::kMillisecond);
  for (const auto& [ms, text] : output) log.take(text, ms * run::kMillisecond);
  return log.last_words().reason({.number = 1}, output.back().first * run::kMillisecond).value_or(CrashReason());
}

/// What Node.js 20 prints for an uncaught error with these properties.
CrashReason node_exit(const std::string& properties) {
  return exit_after({{1, "Error: failed\n    at save (/a/kv.js:3:25)\n    at node:internal/main/run_main_module:28:49 {\n" + properties +
                             "}\n\nNode.js v20.20.2\n"}});
}

TEST(LastWords, IncludeTheNestedErrorsOfNodeJs) {
  const std::pair<const char*, const char*> cases[] = {
      {"  [cause]: TypeError: no x\n      at load (/a/kv.js:9:1)\n", "TypeError: no x"},
      {"  [cause]: [Error: ENOENT: no file] {\n    code: 'ENOENT'\n  }\n", "[Error: ENOENT: no file]"},
      {"  [cause]: 'disk full'\n", "'disk full'"},
      {"  [cause]: {\n    code: 'E_FULL',\n    free: 0\n  }\n", "code: 'E_FULL',"},
      {"  code: 7,\n  inner: RangeError: too far\n      at seek (/a/kv.js:9:1)\n", "RangeError: too far"},
      {"  [errors]: [\n    Error: a\n        at f (/a/kv.js:9:1),\n    Error: a\n        at f (/a/kv.js:9:1)\n  ]\n", "Error: a"},
      {"  [cause]: Error: a\n      at f (/a/kv.js:9:1) {\n    [cause]: Error: b\n  }\n", "Error: a ... caused by: Error: b"}};
  const std::string without_cause = node_exit("  code: 'E_FULL'\n").fatal_line();
  for (const auto& [properties, cause] : cases) EXPECT_EQ(node_exit(properties).fatal_line(), without_cause + " ... caused by: " + cause);
  EXPECT_NE(node_exit("  [cause]: Error: a\n      at f (/a/kv.js:9:1)\n").code(),
            node_exit("  [cause]: Error: a\n      at g (/a/kv.js:12:1)\n").code());
}

TEST(LastWords, AreAllFinalErrorLines) {
  const std::string gap = "ERROR a gap at 7\n", closing = "ERROR Aborting\n", both = "ERROR a gap at # ... ERROR Aborting";
  EXPECT_EQ(exit_after({{1, gap + closing}}).code(), both);
  EXPECT_EQ(exit_after({{1, gap}, {700, "flushing\n" + gap}, {1500, closing}}).code(), both);
  EXPECT_EQ(exit_after({{1, gap + closing}, {3000, ""}}).code(), both) << "it waits for its threads";
  EXPECT_EQ(exit_after({{1, gap}, {500, "bye\n"}}).code(), "ERROR a gap at # ... bye");
  EXPECT_EQ(exit_after({{1, "ready\nthe log has a gap\n" + closing}}).code(), "the log has a gap ... ERROR Aborting");
  EXPECT_EQ(exit_after({{1, gap + go_panic("3", "raft.go:2")}}).fatal_line(),
            "ERROR a gap at 7 ... panic: runtime error: index out of range [3]");
  EXPECT_EQ(exit_after({{1, gap + closing}}).whole_line(), "ERROR Aborting") << "released entries match that";
}

TEST(LastWords, IncludeCausesThatDoNotSoundLikeErrors) {
  const auto has_gap = [](const std::vector<std::pair<run::Time, std::string>>& output) {
    return exit_after(output).code().contains("a gap");
  };
  const std::string exception = "Traceback (most recent call last):\n  File \"kv.py\", line 9, in main\nRuntimeError: broken\n";
  EXPECT_TRUE(
      has_gap({{1, "E1114 22:13:20.123 kv.cc:41] a gap\nI1114 22:13:20.124 kv.cc:20] closing\nF1114 22:13:20.125 kv.cc:30] Aborting\n"}}));
  EXPECT_TRUE(has_gap({{1, "Error: cannot open\nCaused by:\n    0: a gap\n    1: invalid data\n"}}));
  EXPECT_TRUE(has_gap({{1, exception + "a gap\n"}}));
  EXPECT_TRUE(has_gap({{1, "ERROR a gap\n"}, {50, exception}}));
}

TEST(LastWords, DifferEvenAfterALongBeginning) {
  const std::string beginning = "ERROR " + std::string(400, 'x');
  EXPECT_NE(exit_after({{1, beginning + " gap\n"}}).code(), exit_after({{1, beginning + " overlap\n"}}).code());
  EXPECT_EQ(exit_after({{1, beginning + " gap 1\n"}}).code(), exit_after({{1, beginning + " gap 22\n"}}).code());
}

TEST(LastWords, AreNoUnrelatedErrors) {
  const std::string noise = "cannot reach n2\n", fatal = "FATAL a gap\n";
  EXPECT_EQ(exit_after({{1, noise}, {5000, fatal}}).code(), "FATAL a gap");
  EXPECT_EQ(exit_after({{1, noise}, {100, fatal}}, 50).code(), "FATAL a gap") << "it has served since";
  EXPECT_EQ(exit_after({{1, noise}, {4900, noise}, {5000, fatal}}).code(), "FATAL a gap") << "it has survived that line before";
  const std::string panic = go_panic("3", "raft.go:2") + "main.handleError()\n\t/src/a.go:1 +0x1\n";
  EXPECT_EQ(exit_after({{1, noise}, {200, panic}}).code(), reason_in(go_panic("3", "raft.go:2"))->code());
}

std::string python_frame(const std::string& path, const std::string& function) {
  return "  File \"" + path + "\", line 7, in " + function + "\n    raise_error()\n";
}

TEST(LastWords, HaveTheFramesOfEachInstalledPackage) {
  for (const std::string folder : {"/usr/lib/python3/dist-packages/", "/v/lib/python3.12/site-packages/", "/opt/lib/python/"}) {
    std::string text = "Traceback (most recent call last):\n" + python_frame("/usr/bin/kv", "<module>") +
                       python_frame(folder + "kv/log.py", "compact") + python_frame("/usr/lib/python3.12/json/decoder.py", "decode");
    for (const char* function : {"d", "c", "b", "a"}) text += python_frame(folder + "db/io.py", function);
    const CrashReason reason = exit_after({{1, text + "AssertionError\n"}});
    EXPECT_EQ(reason.code(),
              "AssertionError in <module> (kv:7), from a (io.py:7), from b (io.py:7), from c (io.py:7), from compact (log.py:7)");
    EXPECT_EQ(reason.headline(), "AssertionError in a (io.py:7)");
    EXPECT_EQ(reason.text(), "AssertionError") << "entries of version 0.5 match that";
  }
}

constexpr const char* kExceptionGroup = R"(  + Exception Group Traceback (most recent call last):
  |   File "kv.py", line 9, in main
  |     async with TaskGroup():
  | ExceptionGroup: tasks (1 sub-exception)
  +-+---------------- 1 ----------------
    | ExceptionGroup: inner (1 sub-exception)
    +-+---------------- 1 ----------------
      | Traceback (most recent call last):
      |   File "kv.py", line 4, in compact
      |     assert not error
      | kv.Gap
      +------------------------------------
)";

TEST(LastWords, HaveTheFramesInsideAnExceptionGroup) {
  const std::string code = exit_after({{1, kExceptionGroup}}).code();
  EXPECT_EQ(code, "ExceptionGroup: tasks ... ExceptionGroup: inner ... kv.Gap in compact (kv.py:4), from main (kv.py:9)");
}

TEST(LastWords, TellACrashFromAnExitThatWasAskedFor) {
  const auto is_crash = [](const std::string& output, int status) {
    ServerLog log;
    log.take(output, 2);
    return log.last_words().is_crash({.number = status}, 1, 3);
  };
  const std::string caught = "java.lang.InterruptedException\n\tat a.B.c(B.java:1)\n";
  EXPECT_FALSE(is_crash("main got signal terminated\n", 1));
  EXPECT_FALSE(is_crash("a worker ended (signal 11)\n", 1));
  EXPECT_FALSE(is_crash(caught, 128 + SIGTERM));
  EXPECT_TRUE(is_crash("main got signal 15\n" + caught, 1));
  EXPECT_TRUE(is_crash("Exception in thread \"hook\" " + caught + caught, 128 + SIGTERM));
  const std::string further_lines = "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n";
  EXPECT_TRUE(is_crash("Traceback (most recent call last):\n" + python_frame("kv.py", "close") + "Invalid:\na\nb\nc\nd\ne\nf\n", 1));
  EXPECT_FALSE(is_crash(caught + further_lines, 1));
  EXPECT_FALSE(is_crash("Traceback (most recent call last):\n" + python_frame("kv.py", "close") + "OSError\n" + further_lines, 1));
  EXPECT_TRUE(is_crash("Exception in thread \"hook\" " + caught + further_lines, 1));
  EXPECT_TRUE(is_crash("store.c:120: assertion failed\n" + further_lines, 1));
  EXPECT_TRUE(is_crash(kExceptionGroup, 1));
  EXPECT_TRUE(is_crash("panic: closed twice after SIGTERM\n", 2));
}

}  // namespace
}  // namespace clio
