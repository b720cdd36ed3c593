// The first wrong answer and what it could have been, against brute force on small random histories; then its wording and its cost.

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "adapters/objects/shipped.hpp"
#include "checker/diagnose/right_answers.hpp"
#include "checker/explain/answer_story.hpp"
#include "checker/objects/small.hpp"
#include "checker/schedule/schedule.hpp"
#include "tests/adapters/objects/script_verdict.hpp"
#include "tests/adapters/objects/text_object.hpp"
#include "tests/checker/evidence/brute.hpp"
#include "tests/checker/evidence/random_transactions.hpp"
#include "tests/oracle/reference_evaluator.hpp"

namespace clio::test {
namespace {

/// Tries all orders of a user's operations. The `checked` ones must take effect with their answers; the others may, with any answer.
class AllOrders {
 public:
  AllOrders(const History& history, const Model& model, std::vector<OpId> checked)
      : history_(history), model_(model), checked_(std::move(checked)), server_(history.header().user->serve()) {}

  /// Every answer that the last checked operation has in some order.
  std::set<Value> answers_of_last() {
    place(0, server_->initial(Value(), Value()), Value());
    return found_;
  }

 private:
  void place(unsigned placed, const std::string& state, const Value& answer) {
    const auto is_placed = [&](OpId op) { return (placed >> index(op) & 1U) != 0; };
    if (std::ranges::all_of(checked_, is_placed)) {
      found_.insert(answer);
      return;
    }
    for (const OpId op : participants_of(history_)) {
      const auto comes_first = [&](OpId other) { return !is_placed(other) && certainly_before(history_, model_, other, op); };
      if (is_placed(op) || std::ranges::any_of(checked_, comes_first)) continue;
      Value number;
      UserObject::Call call = call_of(history_, op, number);
      const bool fixed = op != checked_.back() && std::count(checked_.begin(), checked_.end(), op) != 0;
      for (const Value& given : fixed ? std::vector<Value>(1, *call.answer) : server_->answers(state, call)) {
        const UserObject::Call answered{.request = call.request, .process = call.process, .answer = &given};
        std::vector<std::string> after;
        server_->step(state, answered, after);
        for (const std::string& next : after) place(placed | 1U << index(op), next, op == checked_.back() ? given : answer);
      }
    }
  }

  const History& history_;
  const Model& model_;
  std::vector<OpId> checked_;
  std::unique_ptr<UserObject::Server> server_;
  std::set<Value> found_;
};

constexpr const char* kStockScript = R"(
  reads = { "count" }
  initial = { n = 1 }
  function count(state) return state.n end
  function put(state) state.n = state.n + choose(1, 2) return state.n end
  function take(state) if state.n == 0 then return blocked end state.n = state.n - 1 return state.n end)";

std::string random_stock_lines(oracle::Dice& dice) {
  std::string lines;
  std::vector<std::int64_t> free(3, 0);
  for (std::int64_t left = dice.between(2, 6); left > 0; --left) {
    const std::size_t process = dice.below(free.size());
    const std::int64_t call = free[process] + dice.between(1, 6);
    free[process] = call + dice.between(0, 8);
    const std::string name = std::vector<std::string>{"count", "put", "take"}[dice.below(3)];
    const std::string end = dice.chance(15) ? "null" : std::to_string(free[process]) + R"(,"result":)" + std::to_string(dice.below(4));
    lines += R"({"process":)" + std::to_string(process) + R"(,"op":")" + name + R"(","call":)";
    lines += std::to_string(call) + R"(,"return":)" + end + "}\n";
  }
  return lines;
}

TEST(FirstWrongAnswer, OfAScriptIsTheOneThatAllOrdersShowWithTheSameRightAnswers) {
  const auto stock = object_of(kStockScript);
  oracle::Dice dice(random_seed(37));
  std::map<std::size_t, std::size_t> by_right_answers;
  for (std::size_t i = 0; i < random_count(400); ++i) {
    const std::string lines = random_stock_lines(dice);
    const History history = read_lines(stock, lines).value();
    for (const Model* model : {&kLinearizable, &kSequential}) {
      Budget budget(Limits{});
      const Finding finding = decide_by_schedule(history, *model, budget);
      if (finding.answer != Answer::violated) continue;
      SCOPED_TRACE(std::string(model->id) + "\n" + lines);
      const AnswerPrefixes prefixes(history, *model, participants_of(history));
      std::vector<OpId> checked;
      std::set<Value> right;
      for (const OpId op : prefixes.answers()) {
        ASSERT_TRUE(checked.empty() || history.response(checked.back()) <= history.response(op));
        checked.push_back(op);
        right = AllOrders(history, *model, checked).answers_of_last();
        if (!right.contains(answer_of(history, op))) break;
      }
      const FirstWrong first = find_first_wrong(prefixes, finding.first_wrong, decide_by_schedule, budget);
      ASSERT_TRUE(first.found());
      ASSERT_EQ(first.violated, checked.size());
      const RightAnswers offered = right_answers(prefixes, first.violated, checked.back(), decide_by_schedule, budget);
      ASSERT_TRUE(offered.complete);
      ASSERT_EQ(offered.fitting.size(), std::min(right.size(), kRightAnswersMax + 1));
      for (const Value& answer : offered.fitting) ASSERT_TRUE(right.contains(answer)) << answer.to_json();
      const Story story = story_of_first_wrong(prefixes, first, true, decide_by_schedule, budget);
      ASSERT_EQ(story.blamed, checked.back());
      ASSERT_EQ(story.explanation.contains("expected"), right.size() == 1) << story.explanation;
      ASSERT_EQ(story.explanation.contains("a result such as"), right.size() > kRightAnswersMax) << story.explanation;
      ++by_right_answers[std::min(right.size(), kRightAnswersMax + 1)];
    }
  }
  EXPECT_EQ(by_right_answers.size(), kRightAnswersMax + 2);
}

/// More answers than the operation can have: the values of the history, small numbers, or short sequences of what was put in.
std::set<Value> conceivable_answers(const History& history, OpId op) {
  std::set<Value> all;
  const Object object = history.object();
  if (history.kind(op) == Kind::cas || history.kind(op) == Kind::contains || object == Object::mutex) return all;
  for (int sum = -12; sum <= 20 && object == Object::counter; ++sum) all.insert(sum);
  if (object == Object::register_) all.insert(history.value_at(history.initial(history.key(op))));
  if (object == Object::queue || object == Object::stack) all.insert(Value());
  if (object == Object::set || object == Object::list) all.insert(Value::Array{});
  for (const OpId other : participants_of(history)) {
    if (history.kind(other) == history.kind(op) || object != Object::counter) {
      const Value value = history.value_at(history.value(other));
      const bool whole = object == Object::set || object == Object::list;
      if (!whole || history.kind(other) == Kind::read) all.insert(history.kind(other) == Kind::read ? answer_of(history, other) : value);
    }
  }
  return all;
}

/// `satisfies` is the oracle. Returns the number of answers that were offered.
std::size_t expect_first_wrong(const History& history, const Model& model, const std::function<bool(const History&)>& satisfies) {
  Budget budget(Limits{});
  const AnswerPrefixes prefixes(history, model, participants_of(history));
  const FirstWrong first = find_first_wrong(prefixes, kNoOp, decide_by_schedule, budget);
  if (!first.found()) return 0;  // the engines leave some lists with repeated values open
  for (std::size_t count = 1; count <= prefixes.answers().size(); ++count) {
    EXPECT_EQ(satisfies(prefixes.prefix(count, history.header()).history), count < first.violated) << count;
  }
  const OpId op = prefixes.answers()[first.fitting];
  const auto fits = [&](const Value& answer) {
    const auto edit = [&](OpId edited, Operation& row, HistoryBuilder& builder) {
      if (edited == op && answer.as_bool() != nullptr) row.success = *answer.as_bool();
      if (edited == op && answer.as_bool() == nullptr) row.value = builder.value(answer);
    };
    return satisfies(prefixes.prefix(first.violated, history.header(), edit).history);
  };
  const RightAnswers right = right_answers(prefixes, first.violated, op, decide_by_schedule, budget);
  for (const Value& answer : right.fitting) EXPECT_TRUE(fits(answer)) << answer.to_json();
  for (const Value& answer : right.complete ? conceivable_answers(history, op) : std::set<Value>()) {
    const bool listed = std::count(right.fitting.begin(), right.fitting.end(), answer) != 0 ||
                        std::count(right.undecided.begin(), right.undecided.end(), answer) != 0;
    EXPECT_TRUE(listed || !fits(answer)) << answer.to_json();
  }
  const Story story = story_of_first_wrong(prefixes, first, true, decide_by_schedule, budget);
  EXPECT_EQ(history.transaction(story.blamed), history.transaction(op));
  EXPECT_LE(story.shown.size(), kShownOperationsMax);
  return right.fitting.size();
}

TEST(FirstWrongAnswer, OfEveryBuiltInObjectAgreesWithTheOracle) {
  oracle::Dice dice(random_seed(38));
  for (const Object object : kObjects) {
    std::size_t offered = 0;
    for (std::size_t i = 0; i < random_count(80) && !HasFailure(); ++i) {
      const oracle::Plan plan = oracle::random_plan(dice, {.object = object, .steps_min = 4, .steps_max = 7});
      const History history = oracle::history_of(plan);
      const oracle::Reference reference(history);
      for (const Model* model : {&kLinearizable, &kSequential, &kCausal}) {
        if (!reference.applies(*model) || reference.satisfies(*model)) continue;
        SCOPED_TRACE(std::string(model->id) + "\n" + show(plan));
        offered += expect_first_wrong(history, *model, [&](const History& part) { return oracle::Reference(part).satisfies(*model); });
      }
    }
    EXPECT_EQ(offered > 0, object != Object::mutex) << name_of(object);
  }
}

TEST(FirstWrongAnswer, OfTransactionsAgreesWithTheOracle) {
  oracle::Dice dice(random_seed(39));
  std::size_t offered = 0;
  for (std::size_t i = 0; i < random_count(420) && !HasFailure(); ++i) {
    const History history = random_transactions(dice, {.object = kObjects[i % (std::size(kObjects) - 1)]});
    for (const Model* model : {&kStrictSerializable, &kSerializable, &kSnapshotIsolation, &kAdyaSerializable}) {
      const auto satisfies = [&](const History& part) { return oracle::TransactionReference(part).satisfies(*model); };
      if (!judged(history, *model) || satisfies(history)) continue;
      SCOPED_TRACE(std::string(model->id) + "\n" + show_transactions(history));
      offered += expect_first_wrong(history, *model, satisfies);
    }
  }
  EXPECT_GT(offered, 100U);
}

/// One client moves money back and forth and reads after each transfer. The read after transfer `wrong` shows `balances`.
History bank_with_wrong_read(int transfers, int wrong, const std::string& balances) {
  std::string lines = R"({"initial":{"a":100,"b":0}})";
  for (int i = 1; i <= transfers; ++i) {
    const bool there = i % 2 == 1;
    const auto at = [&](int offset) {
      return R"(,"call":)" + std::to_string(4 * i + offset) + R"(,"return":)" + std::to_string(4 * i + offset + 1);
    };
    lines +=
        "\n"
        R"({"process":0,"op":"transfer","value":{"amount":5,)";
    lines += std::string(there ? R"("from":"a","to":"b"})" : R"("from":"b","to":"a"})") + at(0) + "}\n";
    const std::string right = there ? R"({"a":95,"b":5})" : R"({"a":100,"b":0})";
    lines += R"({"process":0,"op":"read","result":)" + (i == wrong ? balances : right) + at(2) + "}";
  }
  return read_lines(shipped_object("bank"), lines + "\n").value();
}

TEST(FirstWrongAnswer, OfALongHistoryOfABankTakesOneSearchAndNoShrinking) {
  const History history = bank_with_wrong_read(1000, 400, R"({"a":100,"b":5})");
  Budget budget(Limits{});
  const Finding finding = decide_by_schedule(history, kLinearizable, budget);
  std::size_t decisions = 0;
  const Decide counted = [&](const History& part, const Model& model, Budget& own) {
    ++decisions;
    return decide_by_schedule(part, model, own);
  };
  const Counterexample found = explain(history, kLinearizable, finding.core, counted, {.explain_time = std::nullopt}, history,
                                       finding.first_wrong, std::chrono::hours(1));
  EXPECT_EQ(found.explanation, "Process 0's read() (line 801) got numbers that sum to 105, not 100.");
  EXPECT_EQ(found.shown, std::vector{OpId{799}});
  EXPECT_EQ(found.operations.size(), 800U);
  EXPECT_EQ(decide_by_schedule(sub_history(history, found.operations).history, kLinearizable, budget).answer, Answer::violated);
  EXPECT_LE(decisions, 3U);  // the last is about the picture
}

TEST(FirstWrongAnswer, WithTheUsualTotalShowsWhereItDiffers) {
  const Verdict verdict = check(bank_with_wrong_read(6, 4, R"({"a":90,"b":10})"), kLinearizable);
  ASSERT_TRUE(verdict.counterexample);
  EXPECT_EQ(verdict.counterexample->explanation, "Process 0's read() (line 9) got a 90 and b 10; expected 100 and 0.");
}

TEST(FirstWrongAnswer, NamesTheElementThatALongAnswerLacks) {
  const auto numbers = object_of("function all() local all = {} for i = 1, 12 do all[i] = i end return all end");
  const Verdict verdict =
      check(read_lines(numbers, R"({"process":0,"op":"all","result":[1,2,3,4,5,6,8,9,10,11,12]})").value(), kSequential);
  ASSERT_TRUE(verdict.counterexample);
  EXPECT_EQ(verdict.counterexample->explanation, "Process 0's all() (line 1) got no 7; apart from that, its result would be valid.");
}

TEST(FirstWrongAnswer, GoesByRealTimeAndSaysSoIfSessionOrderIsTooHard) {
  const History history = bank_with_wrong_read(300, 280, R"({"a":100,"b":5})");
  const Decide only_linearizable = [](const History& part, const Model& model, Budget& budget) {
    return model == kLinearizable ? decide_by_schedule(part, model, budget) : Finding::unknown("none", "too hard");
  };
  const Counterexample found = explain(history, kSequential, participants_of(history), only_linearizable, {.explain_time = std::nullopt},
                                       history, kNoOp, std::chrono::hours(1));
  EXPECT_EQ(found.explanation, "Process 0's read() (line 561) got numbers that sum to 105, not 100.");
  EXPECT_NE(found.proof.find("This explanation assumes real-time order"), std::string::npos);
}

TEST(FirstWrongAnswer, IsNotClaimedIfTheEngineGivesUp) {
  const History history = bank_with_wrong_read(3, 1, R"({"a":1,"b":1})");
  const Decide never = [](const History&, const Model&, Budget&) { return Finding::unknown("none", "too hard"); };
  const Counterexample found = explain(history, kSequential, participants_of(history), never, Limits{});
  EXPECT_EQ(found.blamed, OpId{5});
  EXPECT_NE(found.explanation.find("an earlier result may be the wrong one"), std::string::npos) << found.explanation;
}

}  // namespace
}  // namespace clio::test
