// Any change of a store moves its messages in time, so each figure of each run moves a little. Seeds differ far more, because each has its
// own faults. So a run is compared with the base's run of the same seed, and the mean of these differences must stand out from their
// spread (a paired t-test with a fixed threshold).
//
// Tested by tests/testing/gate/compare_test.cpp, maelstrom_compare_test.cpp and anomalous_reads_test.cpp.
#include "src/testing/gate/base/figures_compare.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

#include "src/support/text/words.hpp"
#include "src/testing/gate/reports/report_words.hpp"

namespace clio::gate {
namespace {

constexpr double kStandardErrors = 3;
constexpr const char* kMayBeNoise = "; this may be random variation, so run more seeds to find out";
// The margins of Maelstrom's nodes.
constexpr double kRelativeMargin = 0.25, kLatencyMarginUs = 1000, kMessagesMargin = 0.1;
// Only reads show when a value has spread, so stable latencies are coarse. Gossip that was 3% slower moved one by 26%.
constexpr double kStableRelativeMargin = 0.5, kStableMarginMs = 50;

double mean_of(const std::vector<double>& values) {
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

/// Of their mean. A single value has none.
double standard_error_of(const std::vector<double>& values) {
  if (values.size() < 2) return 0;
  const double mean = mean_of(values), count = static_cast<double>(values.size());
  double squares = 0;
  for (const double value : values) squares += (value - mean) * (value - mean);
  return std::sqrt(squares / (count - 1) / count);
}

/// One figure in pairs of runs.
class PairedFigure {
 public:
  void add(std::uint64_t start, double before, double now) {
    before_.push_back(before);
    growth_.push_back(now - before);
    growth_by_start_[start].push_back(now - before);
  }
  [[nodiscard]] bool empty() const { return before_.empty(); }
  [[nodiscard]] double before() const { return mean_of(before_); }
  [[nodiscard]] double now() const { return before() + mean_of(growth_); }

  /// Of now() - before(). Runs that share a start may move together, so the starts must agree too.
  [[nodiscard]] double standard_error() const {
    std::vector<double> of_starts;
    for (const auto& [start, growth] : growth_by_start_) of_starts.push_back(mean_of(growth));
    return std::max(standard_error_of(growth_), standard_error_of(of_starts));
  }

 private:
  std::vector<double> before_, growth_;
  std::map<std::uint64_t, std::vector<double>> growth_by_start_;
};

struct PairedFigures {
  void add(std::uint64_t start, const RunFigures& was, const RunFigures& is) {
    if (was.operations == 0 || is.operations == 0) return;
    const auto ratio = [](std::uint64_t part, std::uint64_t whole) { return static_cast<double>(part) / static_cast<double>(whole); };
    availability.add(start, ratio(was.answered, was.operations), ratio(is.answered, is.operations));
    messages.add(start, ratio(was.messages, was.operations), ratio(is.messages, is.operations));
    for (std::size_t i = 0; i < latency_us.size(); ++i) {
      if (was.latency_us[i] > 0 && is.latency_us[i] > 0)
        latency_us[i].add(start, static_cast<double>(was.latency_us[i]), static_cast<double>(is.latency_us[i]));
    }
    if (was.stable.runs == 0 || is.stable.runs == 0) return;
    median_ms.add(start, was.stable.mean(was.stable.median_ms), is.stable.mean(is.stable.median_ms));
    greatest_ms.add(start, was.stable.mean(was.stable.greatest_ms), is.stable.mean(is.stable.greatest_ms));
  }

  PairedFigure availability, messages, median_ms, greatest_ms;
  std::array<PairedFigure, 3> latency_us;
};

/// A result without the figures of its runs counts as one run.
PairedFigures paired_figures(const FigureComparison& cases) {
  PairedFigures paired;
  for (const RunFigures& is : cases.now.figures) {
    const auto was = std::ranges::find(cases.before.figures, is.seed, &RunFigures::seed);
    if (was != cases.before.figures.end()) paired.add(cases.now.start_of(is.seed), *was, is);
  }
  const auto totals = [](const CaseResult& one) {
    return RunFigures{0, one.operations, one.answered, one.messages, usual_percentiles(one.latency), one.stable};
  };
  if (paired.messages.empty() && cases.has_same_seeds) paired.add(0, totals(cases.before), totals(cases.now));
  return paired;
}

struct FigureRule {
  std::string name;
  std::string (*text)(double) = nullptr;
  double margin = 0;           ///< a smaller difference is ignored
  double tolerance = 0;        ///< relative; a smaller difference is not listed
  double relative_margin = 0;  ///< a smaller difference is no weakening
  bool counts = true;          ///< it can be a weakening
};

/// `text` is a weakening if the figure is worse `by` more than `margin` and its spread; else it is a change.
void list_figure(const std::string& text, const PairedFigure& figure, double by, double margin, GateResult& result) {
  if (by <= margin)
    result.changes.push_back(text);
  else if (by <= kStandardErrors * figure.standard_error())
    result.changes.push_back(text + kMayBeNoise);
  else
    result.weakenings.push_back(text);
}

void compare_cost(const std::string& name, const PairedFigure& figure, const FigureRule& rule, GateResult& result) {
  if (figure.empty()) return;
  const double was = figure.before(), is = figure.now();
  if (std::abs(is - was) <= std::max(rule.margin, rule.tolerance * was)) return;
  std::string text = name + ": " + rule.name + " " + rule.text(was) + " before, " + rule.text(is) + " now";
  if (was > 0) text += (is > was ? " (+" : " (-") + decimals(100 * std::abs(is - was) / was, 0) + "%)";
  list_figure(text, figure, rule.counts ? is - was : 0, rule.relative_margin * was, result);
}

std::string text_of_latency(double microseconds) { return duration_text(std::chrono::microseconds(std::llround(microseconds))); }
std::string text_of_stable_latency(double milliseconds) { return decimals(milliseconds, 0) + " ms"; }
std::string text_of_messages(double count) { return decimals(count, 1); }

/// The anomalous reads under one model, summed over runs.
struct AnomalousShare {
  /// Returns the share in this run.
  double add(const AnomalousReads& run, const std::string& model) {
    anomalous += run.under(model);
    reads += run.reads;
    is_exact = is_exact && !run.at_least.contains(model);
    return static_cast<double>(run.under(model)) / static_cast<double>(run.reads);
  }
  [[nodiscard]] double share() const { return static_cast<double>(anomalous) / static_cast<double>(reads); }
  [[nodiscard]] std::string text() const {
    return (is_exact ? "" : "at least ") + std::to_string(anomalous) + " of " + std::to_string(reads) + " (" + percent(share()) + ")";
  }

  std::uint64_t anomalous = 0, reads = 0;
  bool is_exact = true;
};

/// The anomalous reads under one model in pairs of runs. A pair is left out if nothing is known about one of its runs.
struct PairedShares {
  PairedShares(const FigureComparison& cases, const std::string& model) {
    const auto has_reads = [](const RunFigures& run) { return run.anomalous && run.anomalous->reads > 0; };
    const auto is_uncounted = [&](const RunFigures& run) {
      return run.anomalous->at_least.contains(model) && run.anomalous->under(model) == 0;
    };
    for (const RunFigures& now : cases.now.figures) {
      const auto before = std::ranges::lower_bound(cases.before.figures, now.seed, {}, &RunFigures::seed);
      if (before == cases.before.figures.end() || before->seed != now.seed || !has_reads(*before) || !has_reads(now)) continue;
      const std::uint64_t start = cases.now.start_of(now.seed);
      uncounted.add(start, is_uncounted(*before) ? 1 : 0, is_uncounted(now) ? 1 : 0);
      if (is_uncounted(*before) || is_uncounted(now)) {
        ++left_out;
      } else {
        shares.add(start, was.add(*before->anomalous, model), is.add(*now.anomalous, model));
      }
    }
  }

  AnomalousShare was, is;
  PairedFigure shares, uncounted;
  std::uint64_t left_out = 0;
};

/// Describes the change of the share; empty if it is not notable. A share has certainly grown only if the earlier one is exact, and it has
/// certainly shrunk only if the later one is exact.
std::string change_of_share(const PairedShares& paired, double tolerance) {
  const auto& [was, is, shares, uncounted, left_out] = paired;
  if (was.anomalous + is.anomalous == 0) return {};
  const double growth = is.share() - was.share();
  const bool is_significant = std::copysign(1.0, growth) * (shares.now() - shares.before()) > kStandardErrors * shares.standard_error();
  const bool is_notable = std::abs(growth) > (is_significant ? 0 : tolerance * was.share());
  if (!is_notable && was.is_exact == is.is_exact) return {};
  const bool has_grown = growth > 0 && was.is_exact, has_shrunk = growth < 0 && is.is_exact;
  std::string text = "may have changed";
  if (has_grown) text = "has grown";
  if (has_shrunk) text = "has shrunk";
  text += ": " + was.text() + " before, " + is.text() + " now";
  if (left_out > 0) text += ", without " + counted(left_out, "seed") + " that could not be counted";
  return (has_grown || has_shrunk) && !is_significant ? text + kMayBeNoise : text;
}

void compare_anomalous_share(const FigureComparison& cases, const std::string& model, double tolerance, GateResult& result) {
  const PairedShares paired(cases, model);
  if (const std::string change = change_of_share(paired, tolerance); !change.empty())
    result.changes.push_back(cases.now.name + ": the share of anomalous reads under " + model + " " + change);
  const PairedFigure& uncounted = paired.uncounted;
  if (uncounted.empty() || std::abs(uncounted.now() - uncounted.before()) <= kStandardErrors * uncounted.standard_error()) return;
  result.changes.push_back(cases.now.name + ": the anomalous reads under " + model + " could not be counted in " +
                           percent(uncounted.before()) + " of the runs before, and in " + percent(uncounted.now()) + " now");
}

void compare_anomalous_reads(const FigureComparison& cases, double tolerance, GateResult& result) {
  std::vector<std::string> models;  // that both gates have checked
  std::uint64_t violations = 0;
  for (const auto& [model, runs] : cases.now.violated) {
    if (!cases.before.violated.contains(model)) continue;
    models.push_back(model);
    violations += runs + cases.before.violated.at(model);
  }
  const auto has_counts = [](const CaseResult& one) {
    return std::ranges::any_of(one.figures, [](const RunFigures& run) { return run.anomalous.has_value(); });
  };
  if (violations > 0 && has_counts(cases.before) != has_counts(cases.now)) {
    const std::string lacking = has_counts(cases.now) ? "the base" : "this result";
    result.changes.push_back(cases.now.name + ": anomalous reads are not compared, because " + lacking + " has no counts");
  }
  std::ranges::stable_sort(models, {}, weakness);
  for (const std::string& model : models) compare_anomalous_share(cases, model, tolerance, result);
}

}  // namespace

void compare_figures(const FigureComparison& cases, const Tolerances& tolerances, GateResult& result) {
  const CaseResult& now = cases.now;
  compare_anomalous_reads(cases, tolerances.anomalous_reads, result);
  const PairedFigures paired = paired_figures(cases);
  if (paired.messages.empty()) {
    if (!cases.has_same_seeds)
      result.changes.push_back(now.name + ": performance figures are not compared, because none were recorded for a common seed");
    return;
  }
  // Such a base is of an earlier version, in which each seed had another profile.
  const bool has_other_profiles = cases.before.figures.empty() && (now.scale_us != 0 || !now.coverage.values.empty());
  const bool has_same_load = cases.has_same_load && !has_other_profiles;
  const bool of_nodes = now.is().validates;
  const double relative = of_nodes ? kRelativeMargin : 0;
  if (const double was = paired.availability.before(), is = paired.availability.now(); std::abs(is - was) > tolerances.availability) {
    list_figure(now.name + ": availability " + percent(was) + " before, " + percent(is) + " now", paired.availability,
                has_same_load ? was - is : 0, relative * std::min(was, 1 - was), result);
  }

  // Real latencies depend on the machine.
  const bool times_count = has_same_load && now.repeatable() && cases.before.simulated_servers == now.simulated_servers;
  FigureRule latency{"", text_of_latency, of_nodes ? kLatencyMarginUs : 0, tolerances.latency, relative, times_count};
  const std::array<const char*, 3> percentiles{"latency p50", "latency p95", "latency p99"};
  for (std::size_t i = 0; i < percentiles.size(); ++i) {
    latency.name = percentiles[i];
    compare_cost(now.name, paired.latency_us[i], latency, result);
  }
  const auto stable = [&](const std::string& which) {
    return FigureRule{which + " stable latency", text_of_stable_latency, kStableMarginMs,
                      tolerances.latency,        kStableRelativeMargin,  times_count};
  };
  compare_cost(now.name, paired.median_ms, stable("median"), result);
  compare_cost(now.name, paired.greatest_ms, stable("greatest"), result);
  const FigureRule messages{"messages per operation", text_of_messages, of_nodes ? kMessagesMargin : 0,
                            tolerances.messages,      relative,         has_same_load};
  compare_cost(now.name, paired.messages, messages, result);
}

}  // namespace clio::gate
