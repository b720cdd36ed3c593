// Regular, bounded-staleness, eventual and least_staleness() against the reference evaluator: all small histories with every choice of
// marks, then random histories of replicated stores. CLIO_EXHAUSTIVE, CLIO_RANDOM and CLIO_SHARE work as in agreement_test.cpp.

#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <sstream>

#include "adapters/formats/native/call_line.hpp"
#include "adapters/formats/native/native.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/asynchronous/asynchronous.hpp"
#include "checker/check.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/measures/least_staleness.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/random_replicas.hpp"
#include "tests/oracle/reference_asynchronous.hpp"
#include "tests/oracle/words.hpp"
#include "tests/support/histories.hpp"

namespace clio::oracle {
namespace {

std::string outcome_of(std::optional<bool> holds) { return !holds ? "not applicable" : *holds ? "satisfied" : "violated"; }

/// What the checker says of one history, against the reference.
class AsynchronousComparison {
 public:
  /// With `closely` it also asks for explanations, for several rows at once and for the least bound.
  AsynchronousComparison(const History& history, std::span<const Model* const> rows, bool closely) : history_(history) {
    const BaseRelations relations(history);
    const CheckOptions options{.explain = closely};
    if (final_reads(history).reads != final_by_definition(history)) complaints_ << "final_reads() differs from the definition\n";
    for (const Model* row : rows) {
      expected_[row->id] = asynchronous_verdict(history, *row);
      compare(check(history, *row, options), "alone", closely);
      if (*row == kLinearizable || !not_applicable(history, *row).empty()) continue;
      compare(asynchronous::decide(relations, *row, options, Path::complete), "on the complete path", closely);
    }
    if (!closely) return;
    std::vector<const Model*> together(rows.begin(), rows.end());
    for (const Verdict& verdict : check(history, together)) compare(verdict, "with the others", true);
    std::ranges::reverse(together);
    for (const Verdict& verdict : check(history, together)) compare(verdict, "with the others, in reverse", true);
    if (expected_.contains(kRegular.id)) compare_least_bound();
  }

  [[nodiscard]] std::string complaints() const { return complaints_.str(); }
  [[nodiscard]] std::optional<bool> expected(const Model& row) const { return expected_.at(row.id); }

 private:
  void compare(const Verdict& verdict, const char* how, bool explained) {
    const Model& row = *verdict.model;
    const auto complain = [&]() -> std::ostream& { return complaints_ << row.id << ' ' << how << " (" << verdict.engine << "): "; };
    const std::string found = verdict.applies ? std::string(name_of(verdict.answer)) : outcome_of(std::nullopt);
    if (found != outcome_of(expected(row))) {
      complain() << found << ", but by definition " << outcome_of(expected(row)) << ". " << verdict.reason << '\n';
      return;
    }
    if (!verdict.applies && (verdict.answer != Answer::unknown || verdict.reason.empty())) complain() << "an answer, or no reason\n";
    if (!verdict.unchecked.empty()) complain() << "unchecked: " << verdict.unchecked << '\n';
    if (verdict.answer != Answer::violated) return;
    if (!verdict.counterexample) {
      complain() << "no counterexample\n";
      return;
    }
    const Counterexample& example = *verdict.counterexample;
    if (std::ranges::adjacent_find(example.operations, std::greater_equal<>()) != example.operations.end()) {
      complain() << "the counterexample is not sorted\n";
    } else if (!part_violates(history_, example.operations, row)) {
      complain() << "the counterexample violates nothing:";
      for (const OpId op : example.operations) complaints_ << ' ' << index(op);
      complaints_ << '\n';
    }
    if (!explained) return;
    if (!example.validated) complain() << "the counterexample is not validated: " << example.degraded << '\n';
    if (example.degraded.contains("bug")) complain() << example.degraded << '\n';
    if (example.explanation.empty()) complain() << "no explanation\n";
  }

  void compare_least_bound() {
    const std::optional<LeastStaleness> found = least_staleness(history_);
    if (found.has_value() != expected(kRegular).has_value()) complaints_ << "least_staleness() is wrong about whether it applies\n";
    if (!found || !expected(kRegular)) return;
    const std::optional<Wide> least = least_bound_by_definition(history_);
    if (!least || *least > kNever) {  // no Time holds a larger bound
      if (found->outcome != LeastStaleness::Outcome::none) complaints_ << "least_staleness() does not say that no bound holds\n";
      return;
    }
    if (found->outcome != LeastStaleness::Outcome::exact || found->at_least != *least || found->at_most != found->at_least) {
      complaints_ << "least_staleness() is not exactly " << static_cast<Time>(*least) << "; at least " << found->at_least << '\n';
    } else if (found->read != kNoOp && !is_read(history_, found->read)) {
      complaints_ << "least_staleness() blames an update\n";
    }
  }

  const History& history_;
  std::map<std::string_view, std::optional<bool>> expected_;
  std::ostringstream complaints_;
};

/// Compares many histories and counts their verdicts. The first disagreements are shrunk and shown.
class AsynchronousComparisons {
 public:
  void compare(const History& history, const std::vector<const Model*>& rows, bool closely) {
    if (disagreements_ >= 3) return;
    ++compared_;
    const AsynchronousComparison comparison(history, rows, closely);
    for (const Model* row : rows) ++counts_[{row->id, comparison.expected(*row)}];
    const auto holds = [&](const Model& row) { return std::count(rows.begin(), rows.end(), &row) > 0 && comparison.expected(row) == true; };
    only_regular_ += holds(kRegular) && !holds(kLinearizable) ? 1 : 0;
    if (comparison.complaints().empty()) return;
    ++disagreements_;
    std::vector<OpId> kept;
    for (std::size_t i = 0; i < history.size(); ++i) kept.push_back(id_at<OpId>(i));
    const auto complaints_of = [&](const std::vector<OpId>& part) {
      return AsynchronousComparison(sub_history(history, part).history, rows, closely).complaints();
    };
    for (std::size_t i = kept.size(); i-- > 0;) {
      std::vector<OpId> fewer = kept;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
      if (!complaints_of(fewer).empty()) i = (kept = fewer).size();
    }
    std::ostringstream lines;
    static_cast<void>(write_native(sub_history(history, kept).history, lines));
    ADD_FAILURE() << comparison.complaints() << "Shrunk from " << history.size() << " operations:\n" << complaints_of(kept) << lines.str();
  }

  /// Expects each of the two verdicts on at least 3% of the histories.
  void expect_neither_rare(const Model& row) {
    const std::uint64_t satisfied = counts_[{row.id, true}], violated = counts_[{row.id, false}];
    std::cout << "  " << row.id << ": " << satisfied << " satisfied, " << violated << " violated\n";
    if (compared_ >= 200) {
      EXPECT_GE(std::min(satisfied, violated) * 100, compared_ * 3) << row.id;
    }
  }

  [[nodiscard]] std::uint64_t compared() const { return compared_; }
  [[nodiscard]] std::uint64_t only_regular() const { return only_regular_; }

 private:
  std::uint64_t compared_ = 0, disagreements_ = 0;
  std::uint64_t only_regular_ = 0;  // histories that are regular, but not linearizable
  std::map<std::pair<std::string_view, std::optional<bool>>, std::uint64_t> counts_;
};

std::vector<Bound> asynchronous_bounds() {
  std::vector<Bound> bounds;
  for (const Object object : {Object::register_, Object::counter, Object::set, Object::list, Object::text, Object::queue}) {
    for (const Timing timing : {Timing::tight, Timing::none}) {
      const bool timed = timing == Timing::tight;
      bounds.push_back({.name = std::string(name_of(object)) + (timed ? ", touching intervals" : ", no times"),
                        .object = object,
                        .timing = timing,
                        .steps = 4,
                        .processes = timed ? 4u : 2u,
                        .one_each = timed,
                        .values_alike = object != Object::counter && object != Object::text,
                        .contents = contents_of(object)});
    }
  }
  return bounds;
}

/// Compares a plan under each bound that makes a difference, and with each set of its reads marked.
void compare_with_marks_and_bounds(const Plan& plan, AsynchronousComparisons& comparisons) {
  const auto compare = [&](const History& history, const std::vector<const Model*>& rows) {
    comparisons.compare(history, rows, comparisons.compared() % 7 == 0);
  };
  for (Time bound = 1; plan.timed && bound <= plan.steps.back().call; ++bound) {
    compare(with_staleness(history_of(plan), bound), {&kBoundedStaleness});
  }
  if (plan.timed) compare(with_staleness(history_of(plan), 0), {&kLinearizable, &kRegular, &kBoundedStaleness});
  for (std::size_t marks = 1; marks < std::size_t{1} << plan.steps.size(); ++marks) {
    std::vector<OpId> marked;
    for (std::size_t i = 0; i < plan.steps.size(); ++i) {
      if ((marks >> i & 1u) != 0) marked.push_back(id_at<OpId>(i));
    }
    const auto can_be_marked = [&](OpId op) {
      const Kind kind = plan.steps[index(op)].kind;
      return kind == Kind::read || kind == Kind::contains || kind == Kind::dequeue;
    };
    if (std::ranges::all_of(marked, can_be_marked)) compare(with_final_marks(history_of(plan), marked), {&kEventual});
  }
}

class AllAsynchronousHistories : public testing::TestWithParam<Bound> {};

TEST_P(AllAsynchronousHistories, AreJudgedAsDefined) {
  AsynchronousComparisons comparisons;
  const Share part = share();
  const bool full = effort() == Effort::full;
  Bound bound = GetParam();
  for (bound.steps = 1; bound.steps <= (full ? GetParam().steps : 3); ++bound.steps) {
    const bool longest = bound.steps == (full ? GetParam().steps : 3);
    const std::uint64_t every = !longest ? 1 : bound.object == Object::register_ ? 23 : 5;
    std::uint64_t number = 0;
    enumerate(bound, [&](const Plan& plan) {
      if (number++ % (part.of * every) == part.mine) compare_with_marks_and_bounds(plan, comparisons);
    });
  }
  std::cout << comparisons.compared() << " histories with marks or bounds: " << bound << '\n';
}

INSTANTIATE_TEST_SUITE_P(Oracle, AllAsynchronousHistories, testing::ValuesIn(asynchronous_bounds()),
                         [](const auto& tested) { return in_one_word(tested.param.name); });

TEST(AsynchronousCounterexamples, AreThoseOfTheRowAlsoWhereOtherReadsDisagree) {
  // The last read shows an append that is called later. The first two reads violate linearizable only.
  const History list = test::history_of(
      "# object: list\n"
      "P1: R(l)[4,3] R(l)[3,4] R(l)[3,4,5]\n"
      "P2: A(l)3--------------------------- A(l)5 A(l)4\n"
      "P3: A(l)4--------------------------");
  AsynchronousComparisons comparisons;
  comparisons.compare(list, {&kLinearizable, &kRegular}, true);
  comparisons.compare(native::as_calls(list, object_named_or_built_in("list")).value(), {&kLinearizable, &kRegular}, true);
}

TEST(AsynchronousRareHistories, AreJudgedAsDefined) {
  AsynchronousComparisons comparisons;
  for (const char* text : {
           "# object: set\nP1: A(s)1? R(s)[1]:final\nP2: A(s)2? R(s)[2]:final",  // each read fits alone, and they have one size
           "# object: counter\nP1: R(c)5:final A(c)5?",                          // the read shows an addition that is called later
       }) {
    comparisons.compare(test::history_of(text), {&kRegular, &kEventual}, true);
  }
}

struct ReplicatedKind {
  const char* name;
  ReplicaWorkload workload;
  std::uint64_t usual;  ///< histories; CLIO_EXHAUSTIVE takes 30 times as many

  friend std::ostream& operator<<(std::ostream& out, const ReplicatedKind& kind) { return out << kind.name; }
};

const ReplicatedKind kReplicatedKinds[] = {
    {"registers", {}, 2'000},
    {"counters", {.object = Object::counter}, 1'500},
    {"sets", {.object = Object::set}, 1'000},
    {"growing sets", {.object = Object::set, .growing = true}, 1'500},
    {"lists", {.object = Object::list}, 1'000},
    {"texts", {.object = Object::text}, 500},
    {"queues", {.object = Object::queue}, 1'000},
    {"script of a register", {.script = "register", .steps_max = 7}, 200},
    {"script of a set", {.object = Object::set, .script = "set", .steps_max = 7}, 200},
    {"script of a list", {.object = Object::list, .script = "list", .steps_max = 7}, 200},
    {"script of a text", {.object = Object::text, .script = "text", .steps_max = 6}, 200},
    {"tally", {.object = Object::counter, .script = "tally", .steps_max = 7}, 200},
};

class RandomAsynchronousHistories : public testing::TestWithParam<ReplicatedKind> {};

TEST_P(RandomAsynchronousHistories, AreJudgedAsDefined) {
  const ReplicatedKind& kind = GetParam();
  const std::vector<const Model*> rows{&kLinearizable, &kRegular, &kBoundedStaleness, &kEventual};
  AsynchronousComparisons comparisons;
  Dice dice(seed_of_share(0xA5C));
  for (std::uint64_t left = random_count(kind.usual, kind.usual * 30); left > 0; --left) {
    comparisons.compare(random_replicated_history(dice, kind.workload), rows, left % 3 == 0);
  }
  std::cout << comparisons.compared() << " random histories: " << kind << '\n';
  for (const Model* row : rows) {
    if (kind.workload.object != Object::queue || *row == kLinearizable || *row == kEventual) comparisons.expect_neither_rare(*row);
  }
  if (kind.workload.object != Object::queue && comparisons.compared() >= 1'000) {
    EXPECT_GE(comparisons.only_regular() * 200, comparisons.compared());
  }
}

INSTANTIATE_TEST_SUITE_P(Oracle, RandomAsynchronousHistories, testing::ValuesIn(kReplicatedKinds),
                         [](const auto& tested) { return in_one_word(tested.param.name); });

}  // namespace
}  // namespace clio::oracle
