// Seeds differ far more than commits, because each seed has its own faults. So a run is compared with the base's run of the same seed.
//
// Tested by tests/testing/gate/compare_test.cpp, false_alarms_test.cpp, maelstrom_compare_test.cpp and anomalous_reads_test.cpp.
#include <algorithm>
#include <cmath>

#include "src/support/text/words.hpp"
#include "src/testing/gate/base/case_comparison.hpp"
#include "src/testing/gate/base/significance.hpp"
#include "src/testing/gate/reports/report_words.hpp"

namespace clio::gate {
namespace {

constexpr double kListingLevel = 0.005;  // for differences that cannot fail the gate
constexpr double kGrossMessages = 0.22;  // a quarter more, relative to the mean of both runs
constexpr const char* kMayBeNoise = "; this may be random variation, so run more seeds to find out";
// The margins of Maelstrom's nodes.
constexpr double kRelativeMargin = 0.25, kLatencyMarginUs = 1000, kMessagesMargin = 0.1;
// Only reads show when a value has spread, so stable latencies are coarse. Gossip that was 3% slower moved one by 26%.
constexpr double kStableRelativeMargin = 0.5, kStableMarginMs = 50;

/// One figure in pairs of runs.
class PairedFigure {
 public:
  enum class Scale : std::uint8_t { absolute, relative };
  explicit PairedFigure(Scale scale = Scale::relative) : scale_(scale) {}

  void add(const CaseResult& one, std::uint64_t seed, double before, double now) {
    before_ += before;
    now_ += now;
    const double unit = scale_ == Scale::relative && before != now ? (before + now) / 2 : 1;
    growths_.push_back({one.start_of(seed), (now - before) / unit});
    seeds_.push_back(seed);
  }
  [[nodiscard]] bool empty() const { return seeds_.empty(); }
  [[nodiscard]] double before() const { return before_ / static_cast<double>(seeds_.size()); }
  [[nodiscard]] double now() const { return now_ / static_cast<double>(seeds_.size()); }
  [[nodiscard]] bool has_grown(const GrowthTest& test) const { return is_significant(growths_, test); }
  [[nodiscard]] bool has_shrunk(const GrowthTest& test) const {
    std::vector<Growth> opposite = growths_;
    for (Growth& growth : opposite) growth.by = -growth.by;
    return is_significant(opposite, test);
  }
  [[nodiscard]] std::uint64_t seed_of_greatest_growth() const {
    return seeds_[static_cast<std::size_t>(std::ranges::max_element(growths_, {}, &Growth::by) - growths_.begin())];
  }

 private:
  Scale scale_;
  double before_ = 0, now_ = 0;
  std::vector<Growth> growths_;
  std::vector<std::uint64_t> seeds_;
};

struct PairedFigures {
  void add(const CaseResult& one, const RunFigures& was, const RunFigures& is) {
    if (was.operations == 0 || is.operations == 0) return;
    const auto pair = [&](PairedFigure& figure, auto before, auto now) {
      figure.add(one, is.seed, static_cast<double>(before), static_cast<double>(now));
    };
    const auto ratio = [](std::uint64_t part, std::uint64_t whole) { return static_cast<double>(part) / static_cast<double>(whole); };
    pair(unanswered, 1 - ratio(was.answered, was.operations), 1 - ratio(is.answered, is.operations));
    pair(messages, ratio(was.messages, was.operations), ratio(is.messages, is.operations));
    for (std::size_t i = 0; i < latency_us.size(); ++i) {
      if (was.latency_us[i] > 0 && is.latency_us[i] > 0) pair(latency_us[i], was.latency_us[i], is.latency_us[i]);
    }
    if (was.staleness_us && is.staleness_us) pair(staleness_us, *was.staleness_us, *is.staleness_us);
    if (was.stable.runs == 0 || is.stable.runs == 0) return;
    pair(median_ms, was.stable.mean(was.stable.median_ms), is.stable.mean(is.stable.median_ms));
    pair(greatest_ms, was.stable.mean(was.stable.greatest_ms), is.stable.mean(is.stable.greatest_ms));
  }

  PairedFigure unanswered{PairedFigure::Scale::absolute}, messages, median_ms, greatest_ms, staleness_us;
  std::array<PairedFigure, 3> latency_us;
};

/// A result without the figures of its runs counts as one run.
PairedFigures paired_figures(const CaseComparison& cases) {
  PairedFigures paired;
  for (const RunFigures& is : cases.now.figures) {
    const auto was = std::ranges::find(cases.before.figures, is.seed, &RunFigures::seed);
    if (was != cases.before.figures.end()) paired.add(cases.now, *was, is);
  }
  const auto totals = [](const CaseResult& one) {
    return RunFigures{0, one.operations, one.answered, one.messages, usual_percentiles(one.latency), one.stable};
  };
  if (paired.messages.empty() && cases.has_same_seeds) paired.add(cases.now, totals(cases.before), totals(cases.now));
  return paired;
}

/// A figure that is worse if it is larger.
struct Cost {
  const PairedFigure& figure;
  std::string name;
  std::string (*text)(double) = nullptr;
  double margin = 0;           ///< a smaller difference is not listed
  double tolerance = 0;        ///< relative; a smaller difference is not listed
  double relative_margin = 0;  ///< a smaller difference is not a regression
  bool counts = true;          ///< it can be a regression
  double gross = GrowthTest().gross;
};

/// `text` is a regression if the figure is worse by more than `margin`, and significantly.
void list_figure(const CaseComparison& cases, const std::string& text, const PairedFigure& figure, double margin, const GrowthTest& test) {
  if (figure.now() - figure.before() <= margin)
    cases.changed(text);
  else if (figure.has_grown(test))
    cases.regressed(text, {figure.seed_of_greatest_growth()});
  else
    cases.changed(text + kMayBeNoise);
}

void compare_cost(const CaseComparison& cases, const Cost& cost, double level) {
  const double was = cost.figure.before(), is = cost.figure.now();
  if (std::abs(is - was) <= std::max(cost.margin, cost.tolerance * was)) return;
  std::string text = cost.name + " averaged " + cost.text(was) + " before, " + cost.text(is) + " now";
  if (was > 0) text += (is > was ? " (+" : " (-") + decimals(100 * std::abs(is - was) / was, 0) + "%)";
  if (!cost.counts) return cases.changed(text);
  list_figure(cases, text, cost.figure, cost.relative_margin * was, {level, cost.gross});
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
  PairedShares(const CaseComparison& cases, const std::string& model) {
    const auto has_reads = [](const RunFigures& run) { return run.anomalous && run.anomalous->reads > 0; };
    const auto is_uncounted = [&](const RunFigures& run) {
      return run.anomalous->at_least.contains(model) && run.anomalous->under(model) == 0;
    };
    for (const RunFigures& now : cases.now.figures) {
      const auto before = std::ranges::lower_bound(cases.before.figures, now.seed, {}, &RunFigures::seed);
      if (before == cases.before.figures.end() || before->seed != now.seed || !has_reads(*before) || !has_reads(now)) continue;
      uncounted.add(cases.now, now.seed, is_uncounted(*before) ? 1 : 0, is_uncounted(now) ? 1 : 0);
      if (is_uncounted(*before) || is_uncounted(now)) {
        ++left_out;
      } else {
        shares.add(cases.now, now.seed, was.add(*before->anomalous, model), is.add(*now.anomalous, model));
      }
    }
  }

  AnomalousShare was, is;
  PairedFigure shares{PairedFigure::Scale::absolute}, uncounted{PairedFigure::Scale::absolute};
  std::uint64_t left_out = 0;
};

/// Describes the change of the share; empty if it is not notable. A share has certainly grown only if the earlier one is exact, and it has
/// certainly shrunk only if the later one is exact.
std::string change_of_share(const PairedShares& paired, double tolerance) {
  const auto& [was, is, shares, uncounted, left_out] = paired;
  if (was.anomalous + is.anomalous == 0) return {};
  const double growth = is.share() - was.share();
  const bool is_significant = growth > 0 ? shares.has_grown({kListingLevel}) : shares.has_shrunk({kListingLevel});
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

void compare_anomalous_share(const CaseComparison& cases, const std::string& model, double tolerance) {
  const PairedShares paired(cases, model);
  if (const std::string change = change_of_share(paired, tolerance); !change.empty())
    cases.changed("the share of anomalous reads under " + model + " " + change);
  const PairedFigure& uncounted = paired.uncounted;
  if (!uncounted.has_grown({kListingLevel}) && !uncounted.has_shrunk({kListingLevel})) return;
  cases.changed("the anomalous reads under " + model + " could not be counted in " + percent(uncounted.before()) +
                " of the runs before, and in " + percent(uncounted.now()) + " now");
}

void compare_anomalous_reads(const CaseComparison& cases, double tolerance) {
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
    cases.changed("anomalous reads are not compared, because " + lacking + " has no counts");
  }
  std::ranges::stable_sort(models, {}, weakness);
  for (const std::string& model : models) compare_anomalous_share(cases, model, tolerance);
}

/// The figures that both gates have measured, except availability.
std::vector<Cost> costs_of(const CaseComparison& cases, const PairedFigures& paired, const Tolerances& tolerances) {
  const bool of_nodes = cases.now.is().validates;
  const double relative = of_nodes ? kRelativeMargin : 0;
  // Real latencies depend on the machine.
  const bool times_count = cases.has_same_load && cases.now.repeatable() && cases.before.simulated_servers == cases.now.simulated_servers;
  std::vector<Cost> costs;
  const auto add = [&](const Cost& cost) {
    if (!cost.figure.empty()) costs.push_back(cost);
  };
  const std::array<const char*, 3> percentiles{"latency p50", "latency p95", "latency p99"};
  for (std::size_t i = 0; i < percentiles.size(); ++i)
    add({paired.latency_us[i], percentiles[i], text_of_latency, of_nodes ? kLatencyMarginUs : 0, tolerances.latency, relative,
         times_count});
  add({paired.median_ms, "median stable latency", text_of_stable_latency, kStableMarginMs, tolerances.latency, kStableRelativeMargin,
       times_count});
  add({paired.greatest_ms, "greatest stable latency", text_of_stable_latency, kStableMarginMs, tolerances.latency, kStableRelativeMargin,
       times_count});
  add({paired.messages, "messages per operation", text_of_messages, of_nodes ? kMessagesMargin : 0, tolerances.messages, relative,
       cases.has_same_load, kGrossMessages});
  if (contains(cases.now.expect.keeps, &kBoundedStaleness))
    add({paired.staleness_us, "least staleness bound", text_of_latency, 0, tolerances.staleness, relative, times_count});
  return costs;
}

}  // namespace

void compare_figures(const CaseComparison& cases, const Tolerances& tolerances) {
  compare_anomalous_reads(cases, tolerances.anomalous_reads);
  const PairedFigures paired = paired_figures(cases);
  if (paired.messages.empty()) {
    if (!cases.has_same_seeds) cases.changed("performance figures are not compared, because none were recorded for a common seed");
    return;
  }
  if (contains(cases.now.expect.keeps, &kBoundedStaleness) && cases.now.staleness && paired.staleness_us.empty() &&
      !cases.now.figures.empty())
    cases.changed(
        "staleness cannot fail the gate, because no seed has an exact bound in both results; if an earlier release wrote the base, run it "
        "again");
  const std::vector<Cost> costs = costs_of(cases, paired, tolerances);
  const double level = cases.levels.figures / static_cast<double>(costs.size() + 1);
  if (const double was = 1 - paired.unanswered.before(), is = 1 - paired.unanswered.now(); std::abs(is - was) > tolerances.availability) {
    const double margin = cases.now.is().validates ? kRelativeMargin * std::min(was, 1 - was) : 0;
    list_figure(cases, "availability averaged " + percent(was) + " before, " + percent(is) + " now", paired.unanswered,
                cases.has_same_load ? margin : 1, {level});
  }
  for (const Cost& cost : costs) compare_cost(cases, cost, level);
}

}  // namespace clio::gate
