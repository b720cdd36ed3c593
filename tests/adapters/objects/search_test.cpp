// How orders of long histories of users' objects are found: by the eager search, which guesses that answers grow, and by insertion.
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "adapters/formats/native/call_line.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/check.hpp"
#include "checker/engines/linearizable/attempt.hpp"
#include "checker/engines/linearizable/eager.hpp"
#include "checker/engines/linearizable/insertion.hpp"
#include "checker/engines/linearizable/methods.hpp"
#include "checker/engines/linearizable/object_problem.hpp"
#include "checker/engines/linearizable/own_order.hpp"
#include "checker/history/as_built_in.hpp"
#include "checker/history/user_object.hpp"
#include "checker/objects/object_state.hpp"
#include "checker/validate/validate.hpp"
#include "tests/checker/linearizable/random_histories.hpp"

namespace clio {
namespace {

History read_with_builtin_text(const std::string& object, const std::string& lines) {
  const std::string padded = lines + std::string(kPaddingBytes, '\0');
  HistoryOrErrors read =
      read_text(*format_named("native"), std::string_view(padded).substr(0, lines.size()), {.object = object_named_or_built_in(object)});
  if (read) return std::move(read).value();
  ADD_FAILURE() << read.error().front().message;
  return {};
}

std::string line(int process, const std::string& operation, const std::string& result, Time call, Time end) {
  return "{\"process\":" + std::to_string(process) + "," + operation + ",\"result\":" + result + ",\"call\":" + std::to_string(call) +
         ",\"return\":" + std::to_string(end) + "}\n";
}

// Sequential waits for this attempt, and each step of it calls the script many times.
TEST(AttemptOnAScript, EndsBeforeItHasTriedAllSubsetsOfSeventeenAdditions) {
  std::string lines;
  for (int i = 0; i < 17; ++i) lines += line(i, R"("op":"add","value":)" + std::to_string(1 << i), "null", 0, 1);
  lines += line(0, R"("op":"read")", "-1", 2, 3);
  const History history = read_with_builtin_text("counter", lines);
  Budget budget{Limits{}};
  EXPECT_EQ(attempt_linearizable(BaseRelations(history), budget, Effort::thorough).answer, Answer::unknown);
}

/// What clients saw of an object that works, each operation taking effect at some time between call and return.
std::string recorded(const std::string& object, int operations, int clients, unsigned seed, int values = 1 << 30) {
  std::minstd_rand dice(seed);
  const auto up_to = [&](Time most) { return static_cast<Time>(dice() % static_cast<unsigned>(most)); };
  struct Operation {
    Time effect, call, end;
    int client;
  };
  std::vector<Operation> all;
  std::vector<Time> free(static_cast<std::size_t>(clients));
  for (int i = 0; i < operations; ++i) {
    const auto client = std::ranges::min_element(free);
    const Time call = *client + 1 + up_to(40), end = call + 2 + up_to(400);
    *client = end;
    all.push_back({call + up_to(end - call + 1), call, end, static_cast<int>(client - free.begin())});
  }
  std::ranges::sort(all, [](const Operation& a, const Operation& b) { return a.effect < b.effect; });
  std::string lines;
  std::deque<int> items;
  int value = 0, sum = 0;
  for (const Operation& at : all) {
    const bool puts = dice() % 2 == 0;
    std::string result = "null";
    if (puts) {
      value = value % values + 1;
      items.push_back(value);
      sum += value;
    } else if (object == "counter") {
      result = std::to_string(sum);
    } else if (!items.empty()) {
      const bool last = object != "queue";
      result = std::to_string(last ? items.back() : items.front());
      if (object == "stack") items.pop_back();
      if (object == "queue") items.pop_front();
    }
    const char* const name = object == "queue"   ? puts ? "enqueue" : "dequeue"
                             : object == "stack" ? puts ? "push" : "pop"
                             : puts              ? object == "counter" ? "add" : "write"
                                                 : "read";
    lines += line(at.client, "\"op\":\"" + std::string(name) + "\"" + (puts ? ",\"value\":" + std::to_string(value) : ""), result, at.call,
                  at.end);
  }
  return lines;
}

/// Why this is no order of the operations; empty if it is one.
std::string wrong(const History& history, const std::vector<OpId>& order) {
  if (order.size() != history.size()) return std::to_string(order.size()) + " operations";
  UserStates states(history, KeyId{0});
  Time latest_call = 0;
  for (const OpId op : order) {
    if (history.response(op) < latest_call) return "real time, operation " + std::to_string(index(op));
    latest_call = std::max(latest_call, history.call(op));
    if (!states.apply(op)) return "the answer of operation " + std::to_string(index(op));
  }
  return {};
}

TEST(SharedSpaces, KeepTheirStatesWhenOneForgetsThem) {
  const History history = read_with_builtin_text("counter", recorded("counter", 60, 1, 1));
  const BaseRelations relations(history);
  ObjectSpace::Known known;
  const auto one = ObjectSpace::of(relations, KeyId{0}, &known), other = ObjectSpace::of(relations, KeyId{0}, &known);
  StateId state = one->initial(), same = other->initial();
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    const std::optional<StateId> after = one->step(state, op), after_too = other->step(same, op);
    ASSERT_TRUE(after && after_too) << "operation " << i;
    EXPECT_TRUE(i >= 30 || *after == *after_too);
    state = i == 29 ? one->compact(*after) : *after;
    same = *after_too;
  }
  EXPECT_NE(state, same);
  EXPECT_LT(one->bytes(), other->bytes());
}

class LongHistories : public testing::TestWithParam<std::string> {};

TEST_P(LongHistories, AreOrderedByInsertion) {
  for (unsigned seed = 1; seed <= 5; ++seed) {
    const History history = read_with_builtin_text(GetParam(), recorded(GetParam(), 400, 3, seed));
    const BaseRelations relations(history);
    Budget budget{Limits{}};
    const std::optional<std::vector<OpId>> order =
        linearizable::order_by_insertion(linearizable::object_problem(relations, KeyId{0}), budget);
    ASSERT_TRUE(order.has_value()) << "seed " << seed;
    EXPECT_EQ(wrong(history, *order), "") << "seed " << seed;
  }
}

INSTANTIATE_TEST_SUITE_P(Of, LongHistories, testing::Values("register", "queue", "stack", "counter"),
                         [](const auto& of) { return of.param; });

/// What the eager search says alone, in so many steps of the object. An order that it finds has to be right.
Search eagerly(const History& history, std::uint64_t steps) {
  const BaseRelations relations(history);
  const linearizable::ObjectProblem problem = linearizable::object_problem(relations, KeyId{0});
  const linearizable::Timeline times = linearizable::timeline_of(problem);
  Budget budget{Limits{}};
  linearizable::Eager<1> eager(problem, times, budget);
  const Search outcome = eager.run(steps);
  if (outcome == Search::found) {
    EXPECT_EQ(check_witness(history, kLinearizable, linearizable::order_of(problem, times, eager.choices()), {}, 1).wrong, "");
  }
  return outcome;
}

class EagerSearch : public testing::TestWithParam<Object> {};

/// Of the built-in object and of its text, which is asked as it is.
TEST_P(EagerSearch, AgreesWithTheEnginesOfBuiltInObjects) {
  const std::shared_ptr<const UserObject> object = object_named_or_built_in(name_of(GetParam()));
  int violated = 0, satisfied = 0;
  for (std::uint64_t seed = 0; seed < 2000 && !HasFailure(); ++seed) {
    const test::Recipe recipe{.object = GetParam(),
                              .operations_max = seed % 2 == 0 ? 8 : 18,
                              .processes_max = 6,
                              .values = static_cast<int>(seed % 3) + 1,
                              .time_max = 30,
                              .cas = GetParam() == Object::register_ ? 30 : 0,
                              .failed_cas = 30,
                              .unknown = 20,
                              .plausible = 90};
    const History built_in = test::random_history(recipe, seed);
    if (linearizable::own_order_matters(BaseRelations(built_in), KeyId{0})) continue;  // this search knows only real time
    const bool holds = check(built_in, kLinearizable, {.explain = false}).answer == Answer::satisfied;
    ++(holds ? satisfied : violated);
    const Search expected = holds ? Search::found : Search::exhausted;
    EXPECT_EQ(eagerly(built_in, 100'000'000), expected) << "seed " << seed;
    EXPECT_EQ(eagerly(native::as_calls(built_in, object).value(), 100'000'000), expected) << "as a text, seed " << seed;
  }
  EXPECT_GT(violated, 50);
  EXPECT_GT(satisfied, 50);
}

INSTANTIATE_TEST_SUITE_P(Of, EagerSearch,
                         testing::Values(Object::register_, Object::counter, Object::set, Object::queue, Object::stack, Object::list,
                                         Object::mutex, Object::text),
                         [](const auto& of) { return std::string(name_of(of.param)); });

/// The first dequeue may find nothing at once, and is still open when the unknown one has to take a value.
TEST(UnknownAnswers, AreNotTakenForNull) {
  const std::string dequeue = "\"op\":\"dequeue\"";
  const History history =
      read_with_builtin_text("queue", line(0, dequeue, "null", 0, 100) + "{\"process\":1," + dequeue + ",\"call\":0,\"return\":null}\n" +
                                          line(2, "\"op\":\"enqueue\",\"value\":1", "null", 10, 11) + line(2, dequeue, "null", 20, 21));
  const BaseRelations relations(history);
  for (const Path path : {Path::automatic, Path::complete}) {
    Budget budget{Limits{}};
    EXPECT_EQ(linearizable::decide_key(relations, KeyId{0}, budget, path).answer, Answer::satisfied);
  }
}

TEST(GrowingAnswers, LeadTheWay) {
  const History history = read_with_builtin_text("counter", recorded("counter", 1000, 10, 1));
  EXPECT_EQ(eagerly(history, 60'000), Search::found);
}

/// Each layer lists the reads that are open, and none of them is a choice.
TEST(ManyOpenReads, TakeNoMoreMemoryThanIsAllowed) {
  std::string lines;
  for (int i = 0; i < 3000; ++i) lines += line(std::min(i, 60), "\"op\":\"read\"", "0", 2 * Time{i}, i < 60 ? 10'000 : 2 * Time{i} + 1);
  const History history = read_with_builtin_text("counter", lines);
  const BaseRelations relations(history);
  const linearizable::ObjectProblem problem = linearizable::object_problem(relations, KeyId{0});
  const linearizable::Timeline times = linearizable::timeline_of(problem);
  Budget budget{Limits{.memory_bytes = std::size_t{1} << 20}};
  linearizable::Eager<1> eager(problem, times, budget);
  EXPECT_EQ(eager.run(1'000'000), Search::paused);
  EXPECT_TRUE(eager.gave_up());
  EXPECT_FALSE(budget.spent()) << "other searches may go on";
}

TEST(FewValues, OfAStackWithManyClientsAreOrderedInTime) {
  for (unsigned seed = 1; seed <= 3; ++seed) {
    const History history = read_with_builtin_text("stack", recorded("stack", 600, 16, seed, 5));
    const History stack = as_built_in(history).value();
    Budget budget{Limits{}};
    Budget turn(budget, std::uint64_t{1} << 20);
    EXPECT_EQ(linearizable::decide_key(BaseRelations(stack), KeyId{0}, turn, Path::automatic).answer, Answer::satisfied) << "seed " << seed;
  }
}

TEST(GrowingAnswers, AreOnlyAGuess) {
  std::string lines;
  Time now = 0;
  const auto next = [&](const std::string& operation, const std::string& result) {
    lines += line(0, operation, result, now, now + 1);
    now += 2;
  };
  for (int sum = 1; sum <= 40; ++sum) next("\"op\":\"add\",\"value\":1", "null"), next("\"op\":\"read\"", std::to_string(sum));
  next("\"op\":\"add\",\"value\":-3", "null");
  for (const bool right : {true, false}) {
    const History history = read_with_builtin_text("counter", lines + line(0, "\"op\":\"read\"", right ? "37" : "38", now, now + 1));
    const BaseRelations relations(history);
    Budget budget{Limits{}};
    const linearizable::KeyFinding finding = linearizable::decide_key(relations, KeyId{0}, budget, Path::automatic);
    EXPECT_EQ(finding.method, "short eager search");
    EXPECT_EQ(finding.answer, right ? Answer::satisfied : Answer::violated);
  }
}

}  // namespace
}  // namespace clio
