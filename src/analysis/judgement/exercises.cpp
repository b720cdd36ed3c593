// Tested by tests/analysis/report/exercises_test.cpp.
#include "src/analysis/judgement/exercises.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>

#include "checker/textbook/textbook.hpp"
#include "checker/wording/describe.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// True if several rows begin in one column, or each right behind its name.
bool rows_start_at_the_left(const History& history) {
  if (!history.header().order_for_times.empty()) return false;
  std::vector<Time> starts(history.process_count(), kNever);
  for (std::size_t i = 0; i < history.size(); ++i) {
    Time& start = starts[index(history.process(id_at<OpId>(i)))];
    start = std::min(start, history.call(id_at<OpId>(i)));
  }
  bool behind_names = true;
  for (std::size_t p = 0; p < starts.size(); ++p) {
    const std::string label = whole_text(history.process_name(id_at<ProcessId>(p))) + ": ";
    behind_names = behind_names && starts[p] == static_cast<Time>(columns(label)) + 1;
  }
  return starts.size() > 1 && (behind_names || std::equal(starts.begin() + 1, starts.end(), starts.begin()));
}

bool has_one_operation_a_line(const History& history) {
  for (std::size_t i = 1; i < history.size(); ++i) {
    if (history.line(id_at<OpId>(i - 1)) == history.line(id_at<OpId>(i))) return false;
  }
  return true;
}

std::optional<Warning> warning_on_layout(const Judgement& judgement) {
  const Verdict* const linearizable = verdict_on(judgement, kLinearizable);
  if (linearizable == nullptr || linearizable->answer == Answer::unknown || !rows_start_at_the_left(judgement.history()))
    return std::nullopt;
  const Verdict* const sequential = verdict_on(judgement, kSequential);
  const bool in_any_layout = linearizable->counterexample && sequential != nullptr && sequential->answer == Answer::violated;
  if (in_any_layout && linearizable->counterexample->anomaly != Anomaly::future_read) return std::nullopt;
  if (has_one_operation_a_line(judgement.history())) {
    const char* const text = "all rows are concurrent; to order them, start the lines with 1., 2., 3.";
    return Warning{"rows-start-together", text, text};
  }
  return Warning{"rows-start-together",
                 "rows with the same indentation start at the same time, because columns represent time. To order the operations, indent "
                 "the later ones. To "
                 "ignore time, write \"# untimed\" above the rows",
                 "all rows start at the same time; indent later operations, or write \"# untimed\""};
}

std::optional<Warning> warning_on_serializable(const Judgement& judgement, Limits limits) {
  const Verdict* const ours = verdict_on(judgement, kSerializable);
  if (ours == nullptr || ours->answer == Answer::unknown) return std::nullopt;
  constexpr std::chrono::nanoseconds kUnaskedMax = std::chrono::seconds(1);
  limits = limits.at_most(kUnaskedMax);
  const auto answer_of = [&](const Model& model) {
    const Verdict* const known = verdict_on(judgement, model);
    return known != nullptr ? known->answer : check(judgement.history(), model, {.limits = limits, .explain = false}).answer;
  };
  const auto warning = [](const char* text) { return Warning{"differs-from-textbook", text, text}; };
  const Answer view = answer_of(kViewSerializable);
  if (ours->answer == Answer::violated) {
    if (view != Answer::satisfied) return std::nullopt;
    return warning("view-serializable holds: unlike serializable, it ignores reads of uncommitted writes");
  }
  if (view == Answer::violated) return warning("serializable, but not view-serializable, which also checks reads-from and final writes");
  if (answer_of(kConflictSerializable) != Answer::violated) return std::nullopt;
  return warning("serializable (by the values read), but not conflict-serializable (by the conflict order)");
}

}  // namespace

std::vector<const Model*> models_of_an_exercise(const History& history) {
  if (textbook::is_schedule(history)) return {&kConflictSerializable, &kViewSerializable};
  if (history.header().typed.as != Typed::As::diagram || history.transactional()) return {};
  return {&kLinearizable, &kSequential, &kCausal};
}

std::vector<Warning> warnings_on_an_exercise(const Judgement& judgement, const Limits& limits) {
  std::optional<Warning> warning;
  if (judgement.history().header().typed.as == Typed::As::diagram) warning = warning_on_layout(judgement);
  if (textbook::is_schedule(judgement.history())) warning = warning_on_serializable(judgement, limits);
  return warning ? std::vector{*warning} : std::vector<Warning>();
}

}  // namespace clio
