// Which answers of a program's reads does a model allow?
//
// Every decision is made by check(). The work lies in needing few of them:
// - Removing a read keeps a satisfied model satisfied (docs/semantics.md). So if the answers of some reads violate a model, every outcome
//   with these answers does. Each violation is shrunk to such a pattern, which forbids all its outcomes at once and is their reason.
// - Patterns of up to two reads are tried first, so that an outcome gets a simple reason if it has one.
// - An answer for one model settles the models that it implies, or that imply it.
// - A witness or a group of independent reads allows many outcomes at once (shortcuts.cpp).
//
// Eventual may stop applying when a final read is removed. That counts as no violation, and the read stays in the pattern.
//
// Tested by tests/checker/outcomes/outcomes_test.cpp.

#include "checker/outcomes/outcomes.hpp"

#include <algorithm>
#include <numeric>
#include <ranges>
#include <utility>

#include "checker/check.hpp"
#include "checker/outcomes/shortcuts.hpp"
#include "checker/schedule/inference.hpp"

namespace clio {
namespace {

std::size_t answered_reads(const ReadAnswers& pattern) {
  return pattern.size() - static_cast<std::size_t>(std::count(pattern.begin(), pattern.end(), kAnyAnswer));
}

class OutcomeSearch {
 public:
  OutcomeSearch(const OutcomeSpace& space, std::span<const Model* const> models, std::optional<std::chrono::nanoseconds> time)
      : space_(space), relations_(space.history()), budget_(Limits{.time = time, .clock = LimitClock::real}) {
    const Inference inference(relations_);
    for (const Model* model : models) {
      table_.columns.push_back({.model = model,
                                .answers = std::vector<Answer>(space.size(), Answer::unknown),
                                .reasons = std::vector<std::uint32_t>(space.size()),
                                .why_unknown = {}});
    }
    for (ModelOutcomes& column : table_.columns) {
      Row row{.column = &column};
      for (ModelOutcomes& other : table_.columns) {
        // Whether eventual applies depends on the outcome, so it is always decided on its own.
        const bool related = *column.model != kEventual && *other.model != kEventual;
        if (&other == &column || (related && inference.proves(*column.model, *other.model))) row.proves.push_back(&other);
        if (&other == &column || (related && inference.refutes(*column.model, *other.model))) row.refutes.push_back(&other);
      }
      rows_.push_back(std::move(row));
    }
    std::ranges::stable_sort(rows_, [](const Row& a, const Row& b) { return a.refutes.size() > b.refutes.size(); });
  }

  Result<OutcomeTable, std::string> run() && {
    try_small_patterns();
    for (const Row& row : rows_) try_groups(row);
    settle_all();
    if (!not_applying_.empty()) return Unexpected(not_applying_);
    for (ModelOutcomes& column : table_.columns) {
      if (!std::ranges::contains(column.answers, Answer::unknown)) column.why_unknown.clear();
    }
    sort_patterns();
    return std::move(table_);
  }

 private:
  struct Row {
    ModelOutcomes* column;
    std::vector<ModelOutcomes*> proves = {}, refutes = {};  // both with its own column
  };

  Verdict decide(const Row& row, const ReadAnswers& pattern) {
    CheckOptions options{.limits = budget_.limits(), .explain = false};
    options.limits.time = budget_.time_left();
    Verdict verdict;
    if (!budget_.spent_now()) verdict = check(space_.view(pattern), *row.column->model, options);
    if (verdict.answer == Answer::unknown && verdict.applies)
      row.column->why_unknown = budget_.spent_now() ? budget_.reason() : verdict.reason;
    return verdict;
  }

  /// Shrinks answers that violate the row's model, and forbids the outcomes that match what is left.
  void forbid(const Row& row, ReadAnswers pattern) {
    for (std::size_t i = pattern.size(); i-- > 0;) {
      const std::uint32_t answer = std::exchange(pattern[i], kAnyAnswer);
      if (answer != kAnyAnswer && decide(row, pattern).answer != Answer::violated) pattern[i] = answer;
    }
    const auto reason = static_cast<std::uint32_t>(table_.patterns.size());
    space_.all_of(pattern, [&](std::size_t outcome) {
      for (ModelOutcomes* column : row.refutes) {
        if (column->answers[outcome] != Answer::unknown) continue;
        column->answers[outcome] = Answer::violated;
        column->reasons[outcome] = reason;
      }
      return true;
    });
    table_.patterns.push_back({.answers = std::move(pattern), .model = row.column->model});
  }

  static void allow(const Row& row, std::size_t outcome) {
    for (ModelOutcomes* column : row.proves) {
      CLIO_ASSERT(column->answers[outcome] != Answer::violated);
      column->answers[outcome] = Answer::satisfied;
    }
  }

  /// Decides all answers of the group alone, and forbids those that violate the model. Returns false if some stay unknown.
  bool try_group(const Row& row, const ReadGroup& group) {
    ReadAnswers pattern(space_.reads().size(), kAnyAnswer);
    for (const std::size_t read : group) pattern[read] = 0;
    const auto advance = [&](std::size_t read) {
      pattern[read] = static_cast<std::uint32_t>((pattern[read] + 1) % space_.reads()[read].candidates.size());
      return pattern[read] != 0;
    };
    const auto forbidden = [&](std::size_t outcome) { return row.column->answers[outcome] == Answer::violated; };
    do {
      if (space_.all_of(pattern, forbidden)) continue;
      const Answer answer = decide(row, pattern).answer;
      if (answer == Answer::unknown) return false;
      if (answer == Answer::violated) forbid(row, pattern);
    } while (std::ranges::any_of(std::views::reverse(group), advance));
    return true;
  }

  void try_small_patterns() {
    std::vector<ReadGroup> groups(1);
    for (std::size_t i = 0; i < space_.reads().size(); ++i) groups.push_back({i});
    for (std::size_t i = 0; i < space_.reads().size(); ++i) {
      for (std::size_t j = i + 1; j < space_.reads().size(); ++j) groups.push_back({i, j});
    }
    for (const ReadGroup& group : groups) {
      for (const Row& row : rows_) try_group(row, group);
    }
  }

  void try_groups(const Row& row) {
    const std::vector<ReadGroup> groups = independent_groups(space_, relations_, *row.column->model);
    if (groups.empty() || !std::ranges::all_of(groups, [&](const ReadGroup& group) { return try_group(row, group); })) return;
    for (std::size_t outcome = 0; outcome < space_.size(); ++outcome) {
      if (row.column->answers[outcome] == Answer::unknown) allow(row, outcome);
    }
  }

  /// Decides the strongest models first, since they may prove the others. Then the weakest violated ones give their reason to the others.
  void settle(std::size_t outcome) {
    const auto open = [&](const Row& row) { return row.column->answers[outcome] == Answer::unknown; };
    if (std::ranges::none_of(rows_, open)) return;
    const ReadAnswers answers = space_.answers(outcome);
    std::vector<const Row*> violated;
    for (auto row = rows_.rbegin(); row != rows_.rend(); ++row) {
      if (!open(*row)) continue;
      const Model& model = *row->column->model;
      const Verdict verdict = decide(*row, answers);
      if (!verdict.applies) not_applying_ = std::string(model.id) + " does not apply: " + verdict.reason;
      if (verdict.answer == Answer::violated) violated.push_back(&*row);
      if (verdict.answer != Answer::satisfied) continue;
      allow(*row, outcome);
      if (has_serial_witness(space_.history(), model) && verdict.unchecked.empty()) {
        move_reads(space_, relations_, model, verdict.witness, [&](std::size_t other) { allow(*row, other); });
      }
    }
    for (auto row = violated.rbegin(); row != violated.rend(); ++row) {
      if (open(**row)) forbid(**row, answers);
    }
  }

  /// Neighbouring outcomes have similar witnesses, which allow little that is new. So the walk takes long steps, and still meets each once.
  void settle_all() {
    const std::size_t size = space_.size();
    std::size_t step = size * 618 / 1000;
    while (std::gcd(step, size) != 1) ++step;
    for (std::size_t i = 0, outcome = size - 1; i < size && not_applying_.empty(); ++i, outcome = (outcome + step) % size) settle(outcome);
  }

  void sort_patterns() {
    std::vector<std::uint32_t> order(table_.patterns.size()), place(order.size());
    std::iota(order.begin(), order.end(), 0U);  // NOLINT(modernize-use-ranges)
    std::ranges::stable_sort(order, [&](std::uint32_t a, std::uint32_t b) {
      const ReadAnswers &first = table_.patterns[a].answers, &second = table_.patterns[b].answers;
      if (answered_reads(first) != answered_reads(second)) return answered_reads(first) < answered_reads(second);
      return std::ranges::lexicographical_compare(first, second);
    });
    std::vector<ForbiddenPattern> sorted;
    for (const std::uint32_t pattern : order) {
      place[pattern] = static_cast<std::uint32_t>(sorted.size());
      sorted.push_back(std::move(table_.patterns[pattern]));
    }
    table_.patterns = std::move(sorted);
    for (ModelOutcomes& column : table_.columns) {
      for (std::size_t outcome = 0; outcome < space_.size(); ++outcome) {
        if (column.answers[outcome] == Answer::violated) column.reasons[outcome] = place[column.reasons[outcome]];
      }
    }
  }

  const OutcomeSpace& space_;
  BaseRelations relations_;
  Budget budget_;
  OutcomeTable table_;
  std::vector<Row> rows_;  // a model comes before those that imply it
  std::string not_applying_;
};

}  // namespace

Result<OutcomeTable, std::string> decide_outcomes(const OutcomeSpace& space, std::span<const Model* const> models,
                                                  std::optional<std::chrono::nanoseconds> time) {
  CLIO_ASSERT(space.reads().size() <= kOpenReadsMax && space.size() <= kOutcomesMax);
  for (const Model* model : models) {
    const std::string why = not_applicable(space.history(), *model);
    if (!why.empty()) return Unexpected(std::string(model->id) + " does not apply: " + why);
  }
  return OutcomeSearch(space, models, time).run();
}

std::optional<Counterexample> explain_pattern(const OutcomeSpace& space, const ForbiddenPattern& pattern) {
  CheckOptions options;
  options.limits.time = std::chrono::seconds(10);
  return check(space.completed(pattern.answers), *pattern.model, options).counterexample;
}

}  // namespace clio
