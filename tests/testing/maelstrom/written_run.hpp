#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <sstream>
#include <string>

#include "src/testing/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// A run whose history the test builds by hand. Events are one millisecond apart. There are two nodes and four workers, so even-numbered
/// processes talk to n0.
class WrittenRun {
 public:
  explicit WrittenRun(Workload workload, const std::string& model = "strict-serializable") {
    test.workload = workload;
    test.nodes = {"n0", "n1"};
    test.concurrency = 4;
    test.consistency_models = {model};
  }

  WrittenRun& invoke(int process, const std::string& f, const std::string& value, const std::string& more = {}) {
    open_[process] = {f, value};
    return event(process, "invoke", value, more);
  }
  /// Adds a completion. If `value` is empty, the completion repeats the value of the invocation.
  WrittenRun& complete(int process, const std::string& type, const std::string& value = {}, const std::string& more = {}) {
    return event(process, type, value.empty() ? open_[process].value : value, more);
  }
  WrittenRun& ok(int process, const std::string& f, const std::string& value, const std::string& answer = {}) {
    return invoke(process, f, value).complete(process, "ok", answer);
  }
  WrittenRun& fail(int process, const std::string& f, const std::string& value, const std::string& error = "abort") {
    return invoke(process, f, value).complete(process, "fail", {}, ", :error [:" + error + " nil]");
  }
  WrittenRun& time_out(int process, const std::string& f, const std::string& value) {
    return invoke(process, f, value).complete(process, "info", {}, ", :error :net-timeout");
  }
  WrittenRun& nemesis(const std::string& f) {
    for (int i = 0; i < 2; ++i) {
      run.history += "{:index " + std::to_string(events_++) + ", :time " + std::to_string(now_ * 1'000'000) +
                     ", :type :info, :process :nemesis, :f :" + f + ", :value [\"n1\"]}\n";
    }
    return *this;
  }
  WrittenRun& wait(std::int64_t milliseconds) {
    now_ += milliseconds;
    return *this;
  }
  /// Adds two overlapping final reads: process 0 reads `first`, and process 1, which starts later, reads `second`. If a result is an empty
  /// string, that read times out instead.
  WrittenRun& final_reads(const std::string& first, const std::string& second) {
    const std::string mark = test.workload == Workload::g_set ? "" : ", :final? true";
    wait(10'000).invoke(0, "read", "nil", mark).invoke(1, "read", "nil", mark);
    return complete(0, first.empty() ? "fail" : "ok", first, mark).complete(1, second.empty() ? "fail" : "ok", second, mark);
  }

  [[nodiscard]] Analysis analysis() const { return analyze(test, run, Depth::everything); }
  /// Returns the kinds of the findings, separated by spaces, or "valid" if there are none. The suffix "?" marks a finding whose validity is
  /// unknown. The suffix "!" marks a finding that Maelstrom's own checker would not report. Also checks that the quick analysis
  /// (Depth::findings) agrees with the full one.
  [[nodiscard]] std::string verdict() const {
    const Analysis full = analysis(), quick = analyze(test, run, Depth::findings);
    std::string text, kinds, quick_kinds;
    for (const Finding& finding : full.findings) {
      text.append(text.empty() ? "" : " ").append(finding.kind).append(finding.validity == Validity::unknown ? "?" : "");
      text.append(finding.stricter.empty() ? "" : "!");
      kinds += finding.kind;
    }
    for (const Finding& finding : quick.findings) quick_kinds += finding.kind;
    EXPECT_EQ(kinds, quick_kinds);
    EXPECT_EQ(full.validity, quick.validity);
    EXPECT_EQ(full.findings.empty(), full.validity == Validity::valid);
    return text.empty() ? "valid" : text;
  }
  /// printed() returns the output of print_findings(), and results() returns results.edn. Both collapse whitespace to single spaces.
  [[nodiscard]] std::string printed() const {
    std::ostringstream out;
    print_findings(out, analysis(), run, false);
    return in_one_line(out.str());
  }
  [[nodiscard]] std::string results() const { return in_one_line(analysis().results_edn); }

  Test test;
  Run run;

 private:
  static std::string in_one_line(const std::string& text) {
    std::istringstream words(text);
    std::string line;
    for (std::string word; words >> word;) line.append(word).append(" ");
    return line;
  }
  WrittenRun& event(int process, const std::string& type, const std::string& value, const std::string& more) {
    run.history += "{:index " + std::to_string(events_++) + ", :time " + std::to_string(++now_ * 1'000'000) + ", :type :" + type +
                   ", :process " + std::to_string(process) + ", :f :" + open_[process].f + ", :value " + value + more + "}\n";
    return *this;
  }

  struct Open {
    std::string f, value;
  };
  std::map<int, Open> open_;
  std::int64_t now_ = 0, events_ = 0;
};

inline testing::AssertionResult has_part(const std::string& text, const std::string& part) {
  if (text.contains(part)) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "no \"" << part << "\" in:\n" << text;
}

}  // namespace clio::maelstrom
