// The statistical tests of --base.
//
// Figures. Any change of a store shifts its messages in time, so every figure of every run changes a little. After a harmless change, a run
// is as likely to get better as to get worse. Wilcoxon's signed-rank test (1945) needs only that assumption. This matters because a
// percentile is not normally distributed: it jumps between distant values.
//
// With n runs, that test cannot give a probability below 2^-n, so small gates use a t-test. The t-test is too confident if all runs make
// the same jump. By chance, one run makes that jump with a probability of at most 1/4, so the t-test's result is raised to at least 4^-n.
//
// Frequencies, such as the number of runs that violate a model, are compared with Fisher's exact test.
//
// Shared cluster starts. Runs from the same start may change together, so each start counts as one run. But the usual 24 seeds have only
// three starts, which is too few for any test. In that case, the single runs are tested under one more condition:
// - For a figure, the differences between the starts must be small, compared with those between the runs or with the regression.
// - For a frequency, the base must have fewer such runs than one start has, and every start must have some now.
//
// Tested by tests/testing/gate/false_alarms_test.cpp.
#include "src/testing/gate/base/significance.hpp"

#include <algorithm>
#include <boost/math/distributions/hypergeometric.hpp>
#include <boost/math/distributions/students_t.hpp>
#include <cmath>
#include <map>
#include <numeric>

namespace clio::gate {
namespace {

constexpr std::size_t kStartsMin = 3;

double mean_of(const std::vector<double>& values) {
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

double signed_rank_probability(std::vector<double> values) {
  constexpr std::size_t kExactMax = 100;
  std::erase(values, 0.0);
  std::ranges::stable_sort(values, {}, [](double value) { return std::abs(value); });
  std::size_t negative = 0;  // the sum of their ranks
  for (std::size_t i = 0; i < values.size(); ++i) negative += values[i] < 0 ? i + 1 : 0;
  const auto n = static_cast<double>(values.size());
  if (values.size() > kExactMax)  // the normal distribution has the heavier tail
    return std::erfc((n * (n + 1) / 4 - static_cast<double>(negative) - 0.5) / std::sqrt(n * (n + 1) * (2 * n + 1) / 12)) / 2;
  std::vector<double> ways(negative + 1);  // to choose ranks with each sum
  ways[0] = 1;
  for (std::size_t rank = 1; rank <= values.size(); ++rank) {
    for (std::size_t sum = negative; sum >= rank; --sum) ways[sum] += ways[sum - rank];
  }
  return std::accumulate(ways.begin(), ways.end(), 0.0) / std::exp2(n);
}

/// Of the mean. Precondition: there are two values or more.
double standard_error_of(const std::vector<double>& values) {
  const double mean = mean_of(values), n = static_cast<double>(values.size());
  double squares = 0;
  for (const double value : values) squares += (value - mean) * (value - mean);
  return std::sqrt(squares / (n - 1) / n);
}

double t_test_probability(const std::vector<double>& values) {
  const double mean = mean_of(values), error = standard_error_of(values);
  if (error == 0) return mean > 0 ? 0 : 1;
  return cdf(complement(boost::math::students_t(static_cast<double>(values.size() - 1)), mean / error));
}

double same_jump_probability(std::size_t runs) { return std::exp2(-2 * static_cast<double>(runs)); }

bool have_grown(const std::vector<double>& values, const GrowthTest& test) {
  constexpr double kRoom = 100;  // so that a few runs may get better
  constexpr std::size_t kRunsMin = 4;
  if (values.size() < kRunsMin) return false;
  if (std::exp2(-static_cast<double>(values.size())) * kRoom <= test.level) return signed_rank_probability(values) <= test.level;
  const bool may_be_a_jump = same_jump_probability(values.size()) > test.level && std::ranges::min(values) < test.gross;
  return !may_be_a_jump && t_test_probability(values) <= test.level;
}

}  // namespace

bool is_significant(const std::vector<Growth>& growths, const GrowthTest& test) {
  constexpr double kLevelOfFewStarts = 0.002;
  constexpr double kAlike = 1.8;  // three starts of independent runs differ more in 2 % of all gates
  std::vector<double> of_runs, of_starts;
  std::map<std::uint64_t, std::vector<double>> by_start;
  for (const Growth& growth : growths) {
    of_runs.push_back(growth.by);
    by_start[growth.start].push_back(growth.by);
  }
  for (const auto& [start, values] : by_start) of_starts.push_back(mean_of(values));
  if (same_jump_probability(of_starts.size()) <= test.level) return have_grown(of_starts, test);
  if (of_starts.size() < kStartsMin || !have_grown(of_runs, test)) return false;
  return standard_error_of(of_starts) <= kAlike * standard_error_of(of_runs) || t_test_probability(of_starts) <= kLevelOfFewStarts;
}

bool is_more_frequent(const Frequency& before, const Frequency& now, double level) {
  const auto is_significant_in = [&](std::uint64_t group) {
    const auto groups = [&](std::uint64_t runs) { return static_cast<unsigned>((runs + group - 1) / group); };
    const unsigned was = groups(before.runs), is = groups(now.runs), all = groups(before.of) + groups(now.of);
    if (is == 0 || was >= groups(before.of) || is > groups(now.of)) return false;
    return cdf(complement(boost::math::hypergeometric(was + is, groups(now.of), all), is - 1)) <= level;
  };
  const std::uint64_t shared = std::max(before.seeds_per_start, now.seeds_per_start);
  const bool is_in_every_start = now.of >= kStartsMin * shared && now.of - now.runs < shared;
  return is_significant_in(shared) || (before.runs < shared && is_in_every_start && is_significant_in(1));
}

}  // namespace clio::gate
