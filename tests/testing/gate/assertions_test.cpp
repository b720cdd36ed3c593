// Servers that say themselves that something is wrong.
#include "src/simulator/servers/assertions.hpp"

#include "src/simulator/runtime/line_patterns.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

TEST(LinePatterns, AreTextOrExpressionsBetweenSlashes) {
  const LinePatterns patterns = LinePatterns::of({"[ERROR]", "/panic|FATAL [0-9]+/"}).value();
  EXPECT_EQ(patterns.match("12:00 [ERROR] lost"), "[ERROR] lost");
  EXPECT_EQ(patterns.match("a FATAL 7"), "FATAL 7");
  EXPECT_EQ(patterns.match("\x1b[31mFATAL\x1b[0m 7"), "FATAL 7");
  EXPECT_EQ(patterns.match("ERROR, FATAL x"), std::nullopt);
}

TEST(LinePatterns, RefuseWhatWouldSilentlyMatchNothing) {
  for (const char* pattern : {"", "panic|fatal", "assert.*failed", "^panic", "*failed*", "/panic/gi", "/a(/", "/term \\d+/", "a\nb"})
    EXPECT_FALSE(LinePatterns::of({pattern})) << pattern;
}

std::string code_of_log(const std::vector<std::string>& lines) {
  Assertions assertions({"ssert", "panicked"}, {}, "", "", [] { return std::nullopt; });
  for (const std::string& line : lines) assertions.logged("server", line, line);
  return assertions.failed().at(0).code;
}

TEST(Assertions, DifferByTheirPlacesButNotByTheirNumbers) {
  const std::string padding(400, '.');
  const std::function<std::vector<std::string>(const std::string&, const std::string&)> forms[] = {
      [](auto& place, auto& n) { return std::vector{"src/store.c:" + place + ": assertion failed: term " + n + " at db.local:" + n}; },
      [](auto& place, auto& n) { return std::vector{"log.go:9] assertion failed: " + n + " (raft.go:" + place + ")"}; },
      [](auto& place, auto& n) { return std::vector{"store.cpp(" + place + "): assert: deadline " + n}; },
      [](auto& place, auto& n) { return std::vector{"assertion " + n + " > 0 failed, file store.c, line " + place + "."}; },
      [](auto& place, auto& n) { return std::vector{"assertion failure " + n + " store.tcc " + place}; },
      [](auto& place, auto& n) { return std::vector{"java.lang.AssertionError: " + n, "\tat a.B.c(B.java:" + place + ")"}; },
      [](auto& place, auto& n) {
        return std::vector<std::string>{"panic: assertion " + n, "goroutine 1 [running]:", "main.f()",
                                        "\t/src/raft.go:" + place + " +0x1d"};
      },
      [](auto& place, auto& n) { return std::vector{"assertion failed at line " + place + ": " + n}; },
      [&](auto& place, auto& n) { return std::vector{"store.c:" + place + " " + padding + " assertion failed " + n}; },
      [](auto& place, auto& n) {
        return std::vector<std::string>{"Traceback (most recent call last):", "  File \"a.py\", line " + place + ", in f",
                                        "AssertionError: " + n};
      },
      [](auto& place, auto& n) { return std::vector{"thread 'main' (" + n + ") panicked at a.rs:" + place + ":5:", "no leader " + n}; }};
  for (const auto& form : forms) {
    EXPECT_EQ(code_of_log(form("120", "1")), code_of_log(form("120", "77")));
    EXPECT_NE(code_of_log(form("120", "1")), code_of_log(form("388", "1")));
  }
  EXPECT_EQ(code_of_log({"thread 'main' panicked at a.rs:4:5:", "no leader"}), "panic: no leader (a.rs:4)");
}

class AssertingServers : public GateOfServers {
 protected:
  /// Beside the store, a shell runs `script` two seconds after the start.
  void say_later(const std::string& script) {
    subject()["server"] = "(sleep 2; " + script + "; exec sleep 1000) & exec /usr/bin/python3 -S tiny_store.py server {port} {folder}";
  }
  /// A command that writes an assertion as the Antithesis SDK does.
  static std::string sdk(const std::string& message, const std::string& type, bool hit, bool condition, bool must_hit = true) {
    const nlohmann::json said{{"message", message},     {"assert_type", type},  {"hit", hit},
                              {"condition", condition}, {"must_hit", must_hit}, {"location", {{"file", "/a/raft.go"}, {"begin_line", 7}}}};
    return "echo " + shell_quoted(nlohmann::json{{"antithesis_assert", said}}.dump()) + " >>$ANTITHESIS_SDK_LOCAL_OUTPUT";
  }
};

TEST_F(AssertingServers, FailOnALineOfTheirLog) {
  say_later("echo \"assertion failed: $(od -An -N1 -tu1 /dev/urandom | awk '{print $1 % 2 ? \"term\" : \"index\", $1}')\"");
  config_["seeds"]["count"] = 8;
  ASSERT_EQ(gate(), 0) << said();
  subject()["fail_on"] = {"assertion failed"};
  config_["keep"]["failing"] = 4;
  ASSERT_EQ(gate("gate.json --verbose"), 1) << said();

  const CaseResult one = result().cases.at(0);
  ASSERT_EQ(one.bugs.size(), 2U) << said();
  EXPECT_EQ(one.bugs[0].runs + one.bugs[1].runs, 8U);
  EXPECT_NE(said().find("assertion failed: term #; in "), std::string::npos) << said();
  EXPECT_EQ(std::ranges::count_if(one.failures, [](const Failure& kept) { return kept.operations_before > 0; }), 2)
      << "each is shrunk once";
  EXPECT_EQ(failure().grade, Grade::assertion_failed);
  EXPECT_LT(failure().operations_after, 3U);
  EXPECT_EQ(shell(failure().command), 1) << said();
  EXPECT_EQ(shell("\"$clio\" gate --recheck clio-gate/latest"), 1) << said();
}

TEST_F(AssertingServers, CatchACanary) {
  say_later("echo assertion failed");
  subject().update({{"fail_on", {"assertion failed"}}, {"canary", true}, {"invariants", "broken"}});
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_EQ(shell("sh \"$(dirname clio-gate/latest/runs/*/*/smallest.json)\"/repro.sh"), 1) << said();
  EXPECT_EQ(shell("\"$clio\" gate --recheck clio-gate/latest"), 0) << said();
  subject()["fail_on"] = {"panic"};
  EXPECT_EQ(gate(), 1) << said();
}

TEST_F(AssertingServers, AreHeardHoweverTheyWriteIt) {
  subject()["fail_on"] = {"/assertion failed/"};
  config_["limits"]["shrink"] = 1;
  for (const char* script : {"printf 'assertion failed'", "echo authorization: assertion failed", "printf '%4090s assertion failed\\n' x",
                             "printf 'a\\0 assertion failed\\n'"}) {
    say_later(script);
    EXPECT_EQ(gate(), 1) << script << "\n" << said();
  }
}

TEST_F(AssertingServers, MustGoOnAssertingWhatTheirBaseDid) {
  say_later("true");
  subject()["fail_on"] = {"panic", "assertion failed"};
  ASSERT_EQ(gate("gate.json --out base"), 0) << said();
  subject()["fail_on"] = {"panic"};
  EXPECT_EQ(gate("gate.json --base base"), 1) << said();
  EXPECT_TRUE(has_said("no longer has to avoid log lines that match the fail_on pattern \"assertion failed\"")) << said();
}

TEST_F(AssertingServers, BreakAnAlwaysOfTheSdk) {
  say_later(sdk("one leader", "always", true, true) + "; " + sdk("logs match", "always", true, false));
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(failure().what.ends_with(": logs match (raft.go:7)")) << failure().what;
  EXPECT_EQ(shell(failure().command), 1) << said();

  say_later(sdk("a", "always", true, true) + "; sleep 1; : >$ANTITHESIS_SDK_LOCAL_OUTPUT; " +
            sdk("of a second process", "always", true, false));
  ASSERT_EQ(gate(), 1) << said();

  say_later(sdk("never here", "reachability", true, false, false) + "; kill -9 $$");
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(result().cases.at(0).bugs.at(0).reason, "never here (raft.go:7)") << "it came before the exit";
}

TEST_F(AssertingServers, ListWhatNoRunHasMet) {
  say_later(sdk("a snapshot is sent", "reachability", false, false) + "; " + sdk("logs differ", "sometimes", true, false) + "; " +
            sdk("a vote is refused", "sometimes", true, true) + "; " + sdk("never here", "reachability", false, false, false));
  ASSERT_EQ(gate(), 0) << said();
  const run::Coverage::ByName<std::uint64_t> goals{{"a snapshot is sent", 0}, {"a vote is refused", 1}, {"logs differ", 0}};
  EXPECT_EQ(result().cases.at(0).coverage.goals, goals);
  EXPECT_TRUE(has_said("not tested: no run reached the situation described by 2 assertions")) << said();
}

TEST(Bug, NeedsMoreCleanRunsTheRarerAndTheLessKnownItIs) {
  EXPECT_EQ((Bug{.reason = "", .starts = 1}.clean_starts(1)), 13U);  // 2 / ((m + 1)(m + 2)) <= 0.01
  EXPECT_NEAR(static_cast<double>(Bug{.reason = "", .starts = 1}.clean_starts(100)), 905, 5);
  EXPECT_NEAR(static_cast<double>(Bug{.reason = "", .starts = 1000}.clean_starts(100'000)), 458, 3);  // 0.99 ^ 458 = 0.01
}

}  // namespace
}  // namespace clio::gate
