// Any change of a node moves its messages in time, so each figure of each run moves a little. Seeds differ far more, because each has its
// own faults. So a run is compared with the base's run of the same seed, and the mean of these differences must stand out from their
// spread (a paired t-test with a fixed threshold).
//
// Tested by tests/gate/maelstrom_compare_test.cpp.
#include "src/gate/maelstrom_compare.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "src/gate/maelstrom_options.hpp"
#include "src/gate/report_words.hpp"
#include "src/jepsen/elle_models.hpp"
#include "src/maelstrom/test.hpp"
#include "src/text/commas.hpp"
#include "src/text/joined.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

constexpr double kRelativeMargin = 0.25, kStandardErrors = 3;
constexpr double kLatencyMarginMs = 1, kMessagesMargin = 0.1;
// Only reads show when a value has spread, so stable latencies are coarse. Gossip that was 3% slower moved one by 26%.
constexpr double kStableRelativeMargin = 0.5, kStableMarginMs = 50;

/// Empty if a name is unknown, such as a variable of the shell.
std::vector<ElleModel> elle_models_listed(const std::string& list) {
  const std::vector<ElleModel> all = elle_models();
  std::vector<ElleModel> models;
  for (const std::string& name : split_at_commas(list)) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const ElleModel& model) { return model.name == name; });
    if (found == all.end()) return {};
    models.push_back(*found);
  }
  return models;
}

bool asks_as_much(const ElleModel& now, const ElleModel& before) {
  if (before.holds_with == &kReadUncommitted) return true;
  if (now.holds_with == &kReadUncommitted) return false;  // implies() takes it for read committed
  const auto covers = [](const Model* is, const Model* was) { return was == nullptr || (is != nullptr && implies_for_elle(*is, *was)); };
  return covers(now.holds_with, before.holds_with) && covers(now.violated_with, before.violated_with);
}

bool asks_fewer_models(const std::string& before, const std::string& now) {
  const std::vector<ElleModel> were = elle_models_listed(before), are = elle_models_listed(now);
  return !are.empty() && std::any_of(were.begin(), were.end(), [&](const ElleModel& was) {
    return std::none_of(are.begin(), are.end(), [&](const ElleModel& is) { return asks_as_much(is, was); });
  });
}

/// Nothing if it is no number, such as a variable of the shell.
std::optional<double> asked_availability(const std::optional<std::string>& word) {
  if (!word || word == "total") return word ? 1.0 : 0.0;
  char* end = nullptr;
  const double share = std::strtod(word->c_str(), &end);
  return *end == '\0' ? std::optional(share) : std::nullopt;
}

/// One figure in pairs of runs.
class PairedFigure {
 public:
  void add(double before, double now) { pairs_.emplace_back(before, now); }
  [[nodiscard]] bool empty() const { return pairs_.empty(); }
  [[nodiscard]] double before() const { return mean(&Pair::first); }
  [[nodiscard]] double now() const { return mean(&Pair::second); }

  /// The standard error of now() - before(). A single pair has none.
  [[nodiscard]] double standard_error() const {
    if (pairs_.size() < 2) return 0;
    const double growth = now() - before(), count = static_cast<double>(pairs_.size());
    double squares = 0;
    for (const auto& [was, is] : pairs_) squares += (is - was - growth) * (is - was - growth);
    return std::sqrt(squares / (count - 1) / count);
  }

 private:
  using Pair = std::pair<double, double>;
  [[nodiscard]] double mean(double Pair::*side) const {
    double sum = 0;
    for (const Pair& pair : pairs_) sum += pair.*side;
    return sum / static_cast<double>(pairs_.size());
  }
  std::vector<Pair> pairs_;
};

struct PairedFigures {
  void add(const RunFigures& was, const RunFigures& is) {
    if (was.operations == 0 || is.operations == 0) return;
    const auto ratio = [](std::uint64_t part, std::uint64_t whole) { return static_cast<double>(part) / static_cast<double>(whole); };
    availability.add(ratio(was.answered, was.operations), ratio(is.answered, is.operations));
    messages.add(ratio(was.messages, was.operations), ratio(is.messages, is.operations));
    for (std::size_t i = 0; i < latency_ms.size(); ++i) {
      if (was.latency_us[i] > 0 && is.latency_us[i] > 0) latency_ms[i].add(ratio(was.latency_us[i], 1000), ratio(is.latency_us[i], 1000));
    }
    if (was.stable.runs == 0 || is.stable.runs == 0) return;
    median_ms.add(was.stable.mean(was.stable.median_ms), is.stable.mean(is.stable.median_ms));
    greatest_ms.add(was.stable.mean(was.stable.greatest_ms), is.stable.mean(is.stable.greatest_ms));
  }

  PairedFigure availability, messages, median_ms, greatest_ms;
  std::array<PairedFigure, 3> latency_ms;
};

/// A result without the figures of its runs counts as one run.
PairedFigures paired_figures(const CaseResult& before, const CaseResult& now) {
  PairedFigures paired;
  for (const RunFigures& is : now.figures) {
    const auto was = std::find_if(before.figures.begin(), before.figures.end(), [&](const RunFigures& one) { return one.seed == is.seed; });
    if (was != before.figures.end()) paired.add(*was, is);
  }
  const auto totals = [](const CaseResult& one) {
    return RunFigures{0, one.operations, one.answered, one.messages, usual_percentiles(one.latency), one.stable};
  };
  if (paired.messages.empty()) paired.add(totals(before), totals(now));
  return paired;
}

struct FigureRule {
  std::string name, unit;
  int decimals = 0;
  double margin = 0;     ///< a smaller difference is ignored
  double tolerance = 0;  ///< relative; a smaller difference is not listed
  bool counts = true;    ///< it can be a weakening
  double relative_margin = kRelativeMargin;
};

/// `text` is a weakening if the figure is worse `by` more than `margin` and its spread; else it is a change.
void list_figure(const std::string& text, const PairedFigure& figure, double by, double margin, GateResult& result) {
  if (by <= margin)
    result.changes.push_back(text);
  else if (by <= kStandardErrors * figure.standard_error())
    result.changes.push_back(text + "; this may be luck, and more seeds would tell");
  else
    result.weakenings.push_back(text);
}

void compare_cost(const std::string& name, const PairedFigure& figure, const FigureRule& rule, GateResult& result) {
  if (figure.empty()) return;
  const double was = figure.before(), is = figure.now();
  if (std::abs(is - was) <= std::max(rule.margin, rule.tolerance * was)) return;
  std::string text = name + ": " + rule.name + " " + decimals(was, rule.decimals) + rule.unit + " before, " + decimals(is, rule.decimals) +
                     rule.unit + " now";
  if (was > 0) text += (is > was ? " (+" : " (-") + decimals(100 * std::abs(is - was) / was, 0) + "%)";
  list_figure(text, figure, rule.counts ? is - was : 0, rule.relative_margin * was, result);
}

}  // namespace

void compare_maelstrom_promises(const CaseResult& before, const CaseResult& now, GateResult& result) {
  const MaelstromOptions was{before.options, ""}, is{now.options, ""};
  const auto weakened = [&](const std::string& option, const std::string& from, const std::string& to) {
    result.weakenings.push_back(now.name + ": " + option + " asks less: " + from + " before, " + to + " now");
  };
  const std::string usual = joined(maelstrom::Test().consistency_models, ",");
  const std::string were = was.value("--consistency-models").value_or(usual), are = is.value("--consistency-models").value_or(usual);
  if (is.value("--workload").value_or("").starts_with("txn-") && asks_fewer_models(were, are)) weakened("--consistency-models", were, are);

  const std::optional<std::string> from = was.value("--availability"), to = is.value("--availability");
  if (asked_availability(to).value_or(1) < asked_availability(from).value_or(0))
    weakened("--availability", from.value_or("none"), to.value_or("none"));
}

void compare_maelstrom_figures(const CaseResult& before, const CaseResult& now, const Tolerances& tolerances, GateResult& result) {
  const PairedFigures paired = paired_figures(before, now);
  if (paired.messages.empty()) return;
  if (const double was = paired.availability.before(), is = paired.availability.now(); std::abs(is - was) > tolerances.availability) {
    list_figure(now.name + ": availability " + percent(was) + " before, " + percent(is) + " now", paired.availability, was - is,
                kRelativeMargin * std::min(was, 1 - was), result);
  }
  const bool simulated = before.repeatable() && now.repeatable();  // real latencies depend on the machine
  const std::array<const char*, 3> latencies{"latency p50", "latency p95", "latency p99"};
  for (std::size_t i = 0; i < latencies.size(); ++i)
    compare_cost(now.name, paired.latency_ms[i], {latencies[i], " ms", 1, kLatencyMarginMs, tolerances.latency, simulated}, result);
  const auto stable = [&](const std::string& which) {
    return FigureRule{which + " stable latency", " ms", 0, kStableMarginMs, tolerances.latency, simulated, kStableRelativeMargin};
  };
  compare_cost(now.name, paired.median_ms, stable("median"), result);
  compare_cost(now.name, paired.greatest_ms, stable("greatest"), result);
  compare_cost(now.name, paired.messages, {"messages an operation", "", 1, kMessagesMargin, tolerances.messages}, result);
}

}  // namespace clio::gate
