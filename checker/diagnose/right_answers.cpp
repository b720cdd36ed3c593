// Finds what an operation could have answered: lists candidates, and asks `decide` about each, the likeliest first.
//
// The candidates of a built-in object follow from the updates of the key. They include every right answer, except for counters with many
// open additions, and for sets, lists and texts with more than a few updates. A user's object supplies its own (offered_answers.cpp).
//
// Tested by tests/checker/evidence/first_wrong_test.cpp.

#include "checker/diagnose/right_answers.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include "checker/diagnose/difference.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/predicate_object.hpp"
#include "checker/objects/small.hpp"

namespace clio {
namespace {

constexpr std::size_t kArrangedUpdatesMax = 5;  // all 326 arrangements of so many updates are tried
constexpr std::size_t kCandidateSumsMax = 1024;
constexpr std::size_t kReplayedStatesMax = 32;
constexpr std::size_t kConfirmedOperationsMax = 100'000;  // over all candidates after the first few

/// The candidates for an operation of a built-in object.
class BuiltInCandidates {
 public:
  BuiltInCandidates(const AnswerPrefixes& prefixes, std::size_t count, OpId op)
      : history_(prefixes.history()), model_(prefixes.model()), op_(op), updates_(prefixes.members(count)) {
    std::erase_if(updates_, [&](OpId other) {
      const Kind kind = history_.kind(other);
      return history_.key(other) != history_.key(op) || only_looks(history_, other) || kind == Kind::dequeue || kind == Kind::pop;
    });
    std::ranges::sort(updates_, [&](OpId a, OpId b) { return earlier_in_program(history_, a, b); });
  }

  RightAnswers list() && {
    const Kind kind = history_.kind(op_);
    const Object object = history_.object();
    if (kind == Kind::cas || kind == Kind::contains) {
      add(!history_.success(op_));
    } else if (object == Object::counter) {
      add_sums();
    } else if (object == Object::register_ || object == Object::queue || object == Object::stack) {
      add_single_values();
    } else if (object != Object::mutex) {
      const Value initial = object == Object::text ? history_.value_at(history_.initial(history_.key(op_))) : Value(Value::Array{});
      updates_.size() <= kArrangedUpdatesMax ? add_arrangements(initial, 0) : add_replayed(initial);
    }
    return std::move(answers_);
  }

 private:
  void add(const Value& candidate) {
    if (seen_.insert(candidate).second) answers_.undecided.push_back(candidate);
  }

  /// The values that were put in: the latest before the operation first, but for a queue the oldest that nobody took.
  void add_single_values() {
    const auto later = std::ranges::partition_point(updates_, [&](OpId op) { return earlier_in_program(history_, op, op_); });
    if (history_.object() != Object::queue) std::reverse(updates_.begin(), later);
    std::set<ValueId> taken;
    for (std::size_t i = 0; i < history_.size() && history_.object() != Object::register_; ++i) {
      const OpId op = id_at<OpId>(i);
      if (has_answer(history_, op) && history_.key(op) == history_.key(op_) && earlier_in_program(history_, op, op_)) {
        taken.insert(history_.value(op));
      }
    }
    for (const OpId op : updates_) {
      if (!taken.contains(history_.value(op))) add(history_.value_at(history_.value(op)));
    }
    add(history_.object() == Object::register_ ? history_.value_at(history_.initial(history_.key(op_))) : Value());
    for (const OpId op : updates_) add(history_.value_at(history_.value(op)));
  }

  void add_sums() {
    const auto amount = [&](ValueId id) { return WideSum{*history_.value_at(id).as_int()}; };
    WideSum certain = amount(history_.initial(history_.key(op_)));
    std::set<WideSum> open{0};
    for (const OpId op : updates_) {
      if (must_precede(history_, model_, op, op_) && history_.status(op) == Status::ok) {
        certain += amount(history_.value(op));
      } else if (open.size() > kCandidateSumsMax) {
        answers_.complete = false;
      } else if (!must_precede(history_, model_, op_, op)) {
        for (const WideSum sum : std::vector(open.begin(), open.end())) open.insert(sum + amount(history_.value(op)));
      }
    }
    for (const WideSum sum : open) {
      const WideSum total = certain + sum;
      if (total >= std::numeric_limits<std::int64_t>::min() && total <= std::numeric_limits<std::int64_t>::max()) {
        add(static_cast<std::int64_t>(total));
      }
    }
  }

  /// A set, list or text after an update. A set is a sorted list.
  [[nodiscard]] Value applied(const Value& state, OpId update) const {
    Value given = history_.value_at(history_.value(update));
    const Kind kind = history_.kind(update);
    if (kind == Kind::write) return given;
    if (history_.object() == Object::text) return *state.as_string() + *given.as_string();
    Value::Array elements = *state.as_array();
    if (kind != Kind::append) std::erase(elements, given);
    if (kind == Kind::append) elements.push_back(given);
    if (kind == Kind::add) elements.insert(std::ranges::lower_bound(elements, given), given);
    return elements;
  }

  void add_arrangements(const Value& state, unsigned used) {
    add(state);
    for (std::size_t i = 0; i < updates_.size(); ++i) {
      if ((used >> i & 1U) == 0) add_arrangements(applied(state, updates_[i]), used | 1U << i);
    }
  }

  /// The last states before the operation returned, if the acknowledged updates took effect in the order of their calls.
  void add_replayed(Value state) {
    constexpr std::size_t kReplayedUpdatesMax = 2000;  // each copies the state
    answers_.complete = false;
    std::erase_if(updates_, [&](OpId op) {
      return history_.status(op) != Status::ok || (history_.timed() ? in_real_time_order(history_, op_, op) : op_ < op);
    });
    if (updates_.size() > kReplayedUpdatesMax) return;
    for (std::size_t i = 0; i < updates_.size(); ++i) {
      if (i + kReplayedStatesMax > updates_.size()) add(state);
      state = applied(state, updates_[i]);
    }
    add(state);
  }

  const History& history_;
  const Model& model_;
  OpId op_;
  std::vector<OpId> updates_;
  std::set<Value> seen_;
  RightAnswers answers_{.fitting = {}, .undecided = {}, .complete = true};
};

void sort_nearest_first(std::vector<Value>& candidates, const Value& wrong) {
  std::vector<std::pair<double, Value>> ranked;
  for (Value& candidate : candidates) {
    const std::int64_t *const a = wrong.as_int(), *const b = candidate.as_int();
    const double distance = a != nullptr && b != nullptr ? std::abs(static_cast<double>(*a) - static_cast<double>(*b))
                                                         : static_cast<double>(differences(wrong, candidate).size());
    ranked.emplace_back(distance, std::move(candidate));
  }
  std::ranges::stable_sort(ranked, [](const auto& a, const auto& b) { return a.first < b.first; });
  for (std::size_t i = 0; i < ranked.size(); ++i) candidates[i] = std::move(ranked[i].second);
}

}  // namespace

Value answer_of(const History& history, OpId op) {
  const Kind kind = history.kind(op);
  if (kind == Kind::cas || kind == Kind::contains) return history.success(op);
  Value answer = history.value_at(history.value(op));
  if (history.object() != Object::set || answer.as_array() == nullptr) return answer;
  Value::Array elements = *answer.as_array();
  std::ranges::sort(elements);
  return elements;
}

RightAnswers right_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide, Budget& budget) {
  const History& history = prefixes.history();
  const Kind kind = history.kind(op);
  if (is_predicate(history.header())) return offered_answers(prefixes, count, op, decide, budget);
  if (kind == Kind::call && !history.success(op)) return {.fitting = {}, .undecided = {}, .complete = true};
  RightAnswers answers =
      kind == Kind::call ? offered_answers(prefixes, count, op, decide, budget) : BuiltInCandidates(prefixes, count, op).list();
  std::vector<Value> candidates = std::exchange(answers.undecided, {});
  const Value wrong = answer_of(history, op);
  std::erase(candidates, wrong);
  if (kind == Kind::call || (kind == Kind::read && history.object() != Object::register_)) sort_nearest_first(candidates, wrong);

  std::size_t tried = 0, operations = 0;
  for (Value& candidate : candidates) {
    const bool enough = answers.fitting.size() > kRightAnswersMax || (tried > kRightAnswersMax && operations > kConfirmedOperationsMax);
    Answer answer = Answer::unknown;
    if (!enough && !budget.spent_now()) {
      const SubHistory part = prefixes.prefix(count, bare_header(history), [&](OpId edited, Operation& row, HistoryBuilder& builder) {
        if (edited != op) return;
        if (kind == Kind::cas || kind == Kind::contains) {
          row.success = !row.success;
        } else {
          row.value = builder.value(candidate);
        }
      });
      ++tried;
      operations += part.history.size();
      answer = decide_within(part.history, prefixes.model(), decide, budget).answer;
    }
    if (answer != Answer::violated) (answer == Answer::satisfied ? answers.fitting : answers.undecided).push_back(std::move(candidate));
  }
  if (kind != Kind::call && !answers.complete) answers.undecided.clear();  // they are mere guesses
  return answers;
}

}  // namespace clio
