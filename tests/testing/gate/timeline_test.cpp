// The first lines of a failure: who did what, where and when.
#include "src/testing/gate/reports/timeline.hpp"

#include <gtest/gtest.h>

#include "adapters/formats/native/native.hpp"

namespace clio::gate {
namespace {

using Lines = std::vector<std::string>;

class TimelineOfFailure : public testing::Test {
 protected:
  Lines timeline(const std::string& operations, const std::string& unit = "us") {
    const std::string text = R"({"clio":1,"time_unit":")" + unit + "\"}\n" + operations, padded = text + std::string(kPaddingBytes, '\0');
    const History history = read_native(std::string_view(padded).substr(0, text.size())).value();
    return timeline_of(history, std::vector{OpId{0}, OpId{1}}, course_, "h.jsonl");
  }
  static run::Contacts served_by(std::size_t node) {
    const run::NodeSet only = run::NodeSet().with(run::node_at(node));
    return {.asked = only, .heard = only, .last_heard = run::node_at(node)};
  }
  static run::Fault crash_at(run::Time at) {
    return {.kind = run::Fault::Kind::crash, .at = at, .until = at + 100 * run::kMillisecond, .nodes = {run::node_at(0)}};
  }

  Course course_{.contacts = {served_by(0), served_by(1)}};
  const std::string stale_ = R"({"process":0,"op":"write","key":"k0","value":35,"call":1000000,"return":1002000}
{"process":1,"op":"read","key":"k0","value":null,"call":12000000,"return":12001000}
)";
};

TEST_F(TimelineOfFailure, NamesTimesClientsNodesAndLines) {
  course_.faults = {crash_at(2 * run::kSecond)};
  EXPECT_EQ(timeline(stale_), (Lines{" 1.000 to  1.002 s  client 0 at n0  wrote 35        h.jsonl:2",  //
                                     " 2.000 to  2.100 s  crash of n0",                                //
                                     "12.000 to 12.001 s  client 1 at n1  found no value  h.jsonl:3"}));
}

TEST_F(TimelineOfFailure, TellsAPowerFailureFromAKill) {
  course_.has_power_failures = true;
  course_.faults = {crash_at(2 * run::kSecond), crash_at(3 * run::kSecond)};
  course_.faults.back().kill = true;
  EXPECT_TRUE(timeline(stale_).at(1).ends_with("power failure of n0"));
  EXPECT_FALSE(timeline(stale_).at(2).ends_with("(power failure)"));
}

TEST_F(TimelineOfFailure, ShowsMicrosecondsIfMillisecondsHideTheOrder) {
  const Lines lines = timeline(R"({"process":0,"op":"write","key":"k0","value":35,"call":1000000,"return":1000100}
{"process":1,"op":"read","key":"k0","value":null,"call":1000200,"return":1000300}
)");
  EXPECT_TRUE(lines.at(0).starts_with("1.000000 to 1.000100 s")) << lines.at(0);
}

TEST_F(TimelineOfFailure, ConvertsOtherUnits) { EXPECT_TRUE(timeline(stale_, "ms").at(1).starts_with("12000.000 to 12001.000 s")); }

TEST_F(TimelineOfFailure, ClaimsNoResponseOfANodeThatWasOnlyAsked) {
  course_.contacts[0].heard.clear();
  const Lines lines = timeline(R"({"process":0,"op":"write","key":"k0","value":35,"call":1000000,"return":null}
{"process":1,"op":"read","key":"k0","value":35,"call":2000000,"return":2001000}
)");
  EXPECT_NE(lines.at(0).find("client 0 to n0  may have written 35"), std::string::npos) << lines.at(0);
}

TEST_F(TimelineOfFailure, ShowsOnlyTheNearFaultsIfThereAreMany) {
  for (run::Time second = 11; second < 30; ++second) course_.faults.push_back(crash_at(second * run::kSecond));
  EXPECT_EQ(timeline(stale_).size(), 4U);
  for (run::Time second = 2; second < 11; ++second) course_.faults.push_back(crash_at(second * run::kSecond));
  EXPECT_EQ(timeline(stale_).at(1), " 2.000 s            11 faults occur in this interval, starting here; see the report");
}

TEST(WordsOfFailure, SayClientAndFileButLeaveValuesAlone) {
  const std::string text = R"x(Process 3 read "process 1 (line 9)" (line 6) after process 12 had written (line 5).)x";
  EXPECT_EQ(with_file(with_clients(text), "h.jsonl"),
            R"x(Client 3 read "process 1 (line 9)" (h.jsonl:6) after client 12 had written (h.jsonl:5).)x");
  EXPECT_EQ(with_file("It read 1 (line 6).", ""), "It read 1.");
}

}  // namespace
}  // namespace clio::gate
