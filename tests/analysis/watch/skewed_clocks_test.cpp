// Recordings of every object under clock uncertainty, with unknown outcomes: clio watch says what clio check says of the same lines.

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <deque>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "adapters/formats/recording/recording.hpp"
#include "src/analysis/watch/watch.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio::watch {
namespace {

/// A correct server for one key of any object, whose answers are sometimes made wrong.
class AnyObject {
 public:
  struct Exchange {
    std::string asked, answer{};
  };

  explicit AnyObject(std::string object) : object_(std::move(object)) {}

  Exchange change(int fresh) {
    const std::string value = std::to_string(fresh);
    held_.push_back(object_ == "text" ? value + "." : value);
    sum_ += fresh;
    if (object_ == "text") return {R"("op":"append","value":")" + held_.back() + "\""};
    const char* const name = object_ == "queue"                         ? "enqueue"
                             : object_ == "stack"                       ? "push"
                             : object_ == "list"                        ? "append"
                             : object_ == "set" || object_ == "counter" ? "add"
                                                                        : "write";
    return {std::string(R"("op":")") + name + R"(","value":)" + value};
  }

  /// Of a register with three values.
  Exchange compare_and_set(int expected, int value, bool wrong) {
    const bool fits = !held_.empty() && held_.back() == std::to_string(expected);
    if (fits) held_.push_back(std::to_string(value));
    return {R"("op":"cas","expected":)" + std::to_string(expected) + ",\"value\":" + std::to_string(value),
            fits != wrong ? ",\"success\":true" : ",\"success\":false"};
  }

  /// A wrong answer misses the last change.
  Exchange observe(bool wrong) {
    if (object_ == "counter") return {R"("op":"read")", ",\"value\":" + std::to_string(sum_ - (wrong ? 1 : 0))};
    std::deque<std::string> seen = held_;
    if (wrong && !seen.empty()) seen.pop_back();
    if (object_ == "register") return {R"("op":"read")", ",\"value\":" + (seen.empty() ? "null" : seen.back())};
    if (object_ == "queue" || object_ == "stack") {
      const std::string answer = seen.empty() ? "null" : object_ == "queue" ? seen.front() : seen.back();
      std::erase(held_, answer);
      return {object_ == "queue" ? R"("op":"dequeue")" : R"("op":"pop")", ",\"value\":" + answer};
    }
    std::string all;
    for (const std::string& item : seen) all += (all.empty() || object_ == "text" ? "" : ",") + item;
    return {R"("op":"read")", ",\"value\":" + (object_ == "text" ? "\"" + all + "\"" : "[" + all + "]")};
  }

 private:
  std::string object_;
  std::deque<std::string> held_;
  int sum_ = 0;
};

/// Three clients whose clocks differ by up to the uncertainty. The lines stand in the order of their stamps, so an answer may stand above
/// the invocation that explains it.
std::string skewed_recording(const std::string& sort, int operations, std::mt19937& dice) {
  const std::string object = sort == "cas" ? "register" : sort;
  const auto roll = [&](int sides) { return static_cast<int>(dice() % static_cast<unsigned>(sides)); };
  const int uncertainty = 10 * roll(4);
  const std::array skew{0, roll(uncertainty + 1), uncertainty};
  std::vector<AnyObject> keys(2, AnyObject(object));
  std::vector<std::pair<int, std::string>> lines;
  for (int id = 0; id < operations; ++id) {
    const auto process = static_cast<std::size_t>(roll(3));
    const auto key = static_cast<std::size_t>(roll(2));
    const bool wrong = roll(operations) < 2, change = roll(2) == 0;
    const int expected = roll(3), value = sort == "cas" ? roll(3) : id + 1;
    const AnyObject::Exchange exchange = sort == "cas" && roll(2) == 0 ? keys[key].compare_and_set(expected, value, wrong)
                                         : change                      ? keys[key].change(value)
                                                                       : keys[key].observe(wrong);
    const int call = 10 * id + skew.at(process), response = call + 1 + roll(8);
    lines.emplace_back(call, "{\"invoke\":" + std::to_string(id) + ",\"process\":" + std::to_string(process) + "," + exchange.asked +
                                 ",\"key\":" + std::to_string(key));
    lines.emplace_back(
        response, "{\"complete\":" + std::to_string(id) + ",\"status\":" + (roll(20) == 0 ? "\"unknown\"" : "\"ok\"" + exchange.answer));
  }
  std::ranges::stable_sort(lines, [](const auto& a, const auto& b) { return a.first < b.first; });
  std::string text = R"({"clio_recording":1,"object":")" + object + R"(","clock":{"uncertainty":)" + std::to_string(uncertainty) + "}}\n";
  for (const auto& [time, line] : lines) text += line + ",\"time\":" + std::to_string(time) + "}\n";
  return text;
}

/// Judges after each random piece.
Answer watched_answer(const std::string& text, const Settings& settings, std::mt19937& dice) {
  Watch watch(settings);
  for (std::size_t at = 0, size = 0; watch.standings().front().violations == 0; at += size) {
    size = dice() % 600;
    const bool ended = at >= text.size();
    if (!ended) watch.feed(std::string_view(text).substr(at, size));
    const auto found = ended ? watch.finish() : watch.judge(dice() % 2 == 0 ? Backlog::some : Backlog::none);
    EXPECT_TRUE(found.has_value()) << found.error().message << '\n' << text;
    if (!found) return Answer::unknown;
    for (const Violation& violation : *found) EXPECT_TRUE(violation.judgement.verdicts.front().counterexample.has_value()) << text;
    if (ended) break;
  }
  return watch.standings().front().answer();
}

class WatchOfSkewedClocks : public testing::TestWithParam<const char*> {};

TEST_P(WatchOfSkewedClocks, SaysWhatCheckSaysOrUnknownWithoutRoom) {
  const char* const wanted = std::getenv("CLIO_RECORDINGS");
  const unsigned long seeds = wanted == nullptr ? 30 : std::strtoul(wanted, nullptr, 10) / 10;
  std::set<Answer> answers;
  for (unsigned seed = 0; seed < seeds; ++seed) {
    std::mt19937 dice(seed);
    const std::string text = skewed_recording(GetParam(), 30, dice);
    const Answer checked = check(test::history_of(read_recording, text), kLinearizable, {.explain = false}).answer;
    answers.insert(checked);
    Settings settings{.models = {&kLinearizable}, .late_operations = seed % 8};
    ASSERT_EQ(name_of(watched_answer(text, settings, dice)), name_of(checked)) << text;
    settings.text_max = 1'000 + dice() % 2'000;
    const Answer cramped = watched_answer(text, settings, dice);
    ASSERT_TRUE(cramped == checked || cramped == Answer::unknown) << settings.text_max << '\n' << text;
  }
  EXPECT_EQ(answers, (std::set{Answer::satisfied, Answer::violated}));
}

INSTANTIATE_TEST_SUITE_P(Objects, WatchOfSkewedClocks,
                         testing::Values("register", "cas", "counter", "set", "queue", "stack", "list", "text"));

TEST(WatchOfLaterLines, BlamesNoReadThatALaterLineExplains) {
  Watch watch({.models = {&kLinearizable}, .keep_going = true});
  watch.feed(R"({"clio_recording":1,"clock":{"uncertainty":20}}
{"invoke":0,"process":0,"op":"read","time":100}
{"complete":0,"status":"ok","value":"a","time":101}
{"invoke":1,"process":1,"op":"write","value":"a","time":110}
{"complete":1,"status":"ok","time":111}
{"invoke":2,"process":0,"op":"read","time":200}
{"complete":2,"status":"ok","value":null,"time":201}
)");
  const auto found = watch.finish();
  ASSERT_EQ(found->size(), 1u);
  EXPECT_EQ(found->front().line, 7u);
}

TEST(WatchOfLaterLines, JudgesOldAnswersWhileThatOfACompareAndSetIsOpen) {
  Watch watch({.models = {&kLinearizable}, .late_operations = 1});
  watch.feed(R"({"clio_recording":1,"initial":0}
{"invoke":0,"process":0,"op":"cas","expected":0,"value":1,"time":1}
{"complete":0,"status":"ok","success":false,"time":2}
{"invoke":1,"process":0,"op":"write","value":2,"time":3}
{"complete":1,"status":"ok","time":4}
{"invoke":2,"process":0,"op":"cas","expected":2,"value":3,"time":5}
{"complete":2,"status":"ok","success":true,"time":6}
{"invoke":3,"process":1,"op":"read","time":6}
)");
  const auto found = watch.judge();
  ASSERT_EQ(found->size(), 1u);
  EXPECT_EQ(found->front().line, 3u);
}

TEST(WatchOfLaterLines, WaitsForAClientWhoseClockIsBehind) {
  Watch watch({.models = {&kLinearizable}});
  watch.feed(R"({"clio_recording":1,"clock":{"uncertainty":10}}
{"invoke":0,"process":0,"op":"read","time":100}
{"complete":0,"status":"ok","value":"a","time":101}
{"invoke":1,"process":0,"op":"read","time":112}
)");
  EXPECT_TRUE(watch.judge()->empty());
  watch.feed("{\"invoke\":2,\"process\":1,\"op\":\"write\",\"value\":\"a\",\"time\":105}\n");
  EXPECT_TRUE(watch.finish()->empty());
}

TEST(WatchOfLaterLines, WaitsForALateInvocationInTheBacklog) {
  Watch watch({.models = {&kLinearizable}});
  watch.feed(R"({"clio_recording":1}
{"invoke":0,"process":0,"op":"read","time":100}
{"complete":0,"status":"ok","value":"a","time":101}
{"invoke":1,"process":0,"op":"read","time":102}
)");
  EXPECT_TRUE(watch.judge(Backlog::some)->empty());
  watch.feed("{\"invoke\":2,\"process\":1,\"op\":\"write\",\"value\":\"a\",\"time\":99}\n");
  EXPECT_TRUE(watch.finish()->empty());
}

}  // namespace
}  // namespace clio::watch
