// Distributions in bounded memory, and how a gate's result counts.
//
// A distribution has a bucket for each value below 16 and, from there on, sixteen for each power of two: a bucket's width is at most a
// sixteenth of its values, which is finer than any tolerance that one would compare percentiles with; at most 960 buckets, however many
// values. (The idea is that of Tene's HdrHistogram.)
//
// Tested by tests/testing/gate/result_test.cpp.

#include "src/testing/gate/results/result.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "src/testing/gate/results/checks.hpp"
#include "src/testing/record/test_secrets.hpp"

namespace clio::gate {
namespace {

constexpr std::uint64_t kSteps = 16;  // for each power of two
constexpr std::size_t kStepBits = 4;

std::size_t bucket_of(std::int64_t value) {
  const auto magnitude = static_cast<std::uint64_t>(std::max<std::int64_t>(value, 0));
  if (magnitude < kSteps) return static_cast<std::size_t>(magnitude);
  const auto power = static_cast<std::size_t>(std::bit_width(magnitude)) - 1 - kStepBits;  // magnitude >> power is from 16 to 31
  return kSteps * power + static_cast<std::size_t>(magnitude >> power);
}

/// The greatest value of a bucket.
std::int64_t upper_end(std::size_t bucket) {
  if (bucket < 2 * kSteps) return static_cast<std::int64_t>(bucket);
  const std::size_t power = bucket / kSteps - 1;
  const std::uint64_t step = bucket - kSteps * power;
  return static_cast<std::int64_t>(((step + 1) << power) - 1);
}

void count_bug(CaseResult& known, const std::string& identity, std::uint64_t seed) {
  const auto alike = std::ranges::find(known.bugs, identity, &Bug::reason);
  if (alike != known.bugs.end()) {
    ++alike->runs;
    if (known.start_of(std::exchange(alike->last_seed, seed)) != known.start_of(seed)) ++alike->starts;
  } else if (!identity.empty() && known.bugs.size() < kBugsMax) {
    known.bugs.push_back({.reason = identity, .runs = 1, .first_seed = seed, .starts = 1, .last_seed = seed});
  }
}

void count_known(CaseResult& known, const std::string& name, const Run& run) {
  constexpr std::size_t kExcusedMax = 100;
  const auto found = std::ranges::find(known.known, name, &KnownRuns::name);
  KnownRuns& seen = found != known.known.end() ? *found : known.known.emplace_back(KnownRuns{name, 0, run.seed});
  ++seen.runs;
  bool has_more = false;
  for (const std::string& identity : run.excused.contains(name) ? run.excused.at(name) : std::set<std::string>()) {
    if (seen.excused.size() < kExcusedMax || seen.excused.contains(identity)) ++seen.excused[identity];
    else has_more = true;
  }
  if (has_more) ++seen.excused["further failures, which are not told apart"];
}

}  // namespace

void Distribution::add(std::int64_t value, std::uint64_t times) {
  if (times == 0) return;
  const std::size_t bucket = bucket_of(value);
  if (buckets_.size() <= bucket) buckets_.resize(bucket + 1);
  buckets_[bucket] += times;
  count_ += times;
}

void Distribution::add(const Distribution& other) {
  if (buckets_.size() < other.buckets_.size()) buckets_.resize(other.buckets_.size());
  for (std::size_t i = 0; i < other.buckets_.size(); ++i) buckets_[i] += other.buckets_[i];
  count_ += other.count_;
}

std::int64_t Distribution::percentile(double share) const {
  if (count_ == 0) return 0;
  constexpr double kExact = 1 - 1e-12;  // 0.07 * 100 is a little more than 7 and means 7
  const double wanted = std::ceil(std::clamp(share, 0.0, 1.0) * static_cast<double>(count_) * kExact);
  std::uint64_t seen = 0;
  for (std::size_t i = 0; i < buckets_.size(); ++i) {
    seen += buckets_[i];
    if (buckets_[i] > 0 && static_cast<double>(seen) >= wanted) return upper_end(i);
  }
  return upper_end(buckets_.size() - 1);
}

std::vector<std::pair<std::int64_t, std::uint64_t>> Distribution::buckets() const {
  std::vector<std::pair<std::int64_t, std::uint64_t>> all;
  for (std::size_t i = 0; i < buckets_.size(); ++i) {
    if (buckets_[i] > 0) all.emplace_back(upper_end(i), buckets_[i]);
  }
  return all;
}

std::array<std::uint64_t, 3> usual_percentiles(const Distribution& values) {
  const auto at = [&](double share) { return static_cast<std::uint64_t>(values.percentile(share)); };
  return {at(0.50), at(0.95), at(0.99)};
}

// Its rate is known only roughly, most of all after one find. By Laplace's rule, the next start is clean with the chance
// (clean starts + 1) / (starts + 2). The product of these chances is that of a clean series.
std::uint64_t Bug::clean_starts(std::uint64_t all) const {
  std::uint64_t more = 0;
  for (double chance = 1; chance > 0.01 && starts > 0 && starts <= all; ++more) chance *= static_cast<double>(all - starts + more + 1) / static_cast<double>(all + more + 2);
  return more;
}

ExitStatus exit_status_of(const GateResult& result) {
  if (result.cases.empty()) return ExitStatus::unusable;
  ExitStatus outcome = result.interrupted || !result.untested.empty() ? ExitStatus::undecided : ExitStatus::holds;
  if (!result.weakenings.empty()) outcome = worse(outcome, ExitStatus::violated);
  for (const CaseResult& one : result.cases) outcome = worse(outcome, exit_status_of(one));
  return outcome;
}

CaseResult blank_result(const Case& one) {
  run::Subject::Description described = one.runs->describe(std::nullopt);
  if (!one.simulated() && one.has_script_invariant() && one.expect.invariants)
    described.remarks.push_back({"invariant-not-called", R"(only the simulator calls the script's invariant(); set "runtime" to "sim", or "invariants" to false)"});
  return {.name = one.name(), .subject = one.subject, .workload = one.workload, .faults = one.faults, .source = one.source(), .canary = one.canary, .line = one.line,
          .options = described.command + described.options, .expect = without_passwords(one).expect, .simulated_servers = one.simulated_servers(), .remarks = described.remarks,
          .scale_us = static_cast<std::uint64_t>(described.scale), .seeds_per_start = one.given.seeds_per_start,
          .survey_failure = one.runs->survey_failure() != nullptr ? one.runs->survey_failure()->what : "", .description = described_test(one), .calibration = described.calibration};
}

std::string strength_of(const Run& run) { return std::string(!run.strength_known ? (run.grade == Grade::known ? kKnownStrength : "undecided") : run.strongest == nullptr ? "none" : run.strongest->id); }

void count_run(CaseResult& known, const Run& run) {
  if (known.runs == 0 || known.start_of(run.seed) != known.start_of(run.seed - 1)) ++known.starts;
  ++known.runs, ++known.grades[run.grade], ++known.strongest[strength_of(run)];
  if (run.broken && known.broken++ == 0) known.first_broken = run.seed;
  if (run.has_mechanism && !known.mechanism_seed) known.mechanism_seed = run.seed;
  known.operations += run.operations, known.answered += run.ok, known.messages += run.messages, known.bytes += run.bytes;
  known.availability_least = std::min(known.availability_least, run.availability());
  for (const Model* model : run.judged) known.violated[std::string(model->id)];
  for (const Model* model : run.violated) {
    if (known.violated[std::string(model->id)]++ == 0) known.first_violated[std::string(model->id)] = run.seed;
  }
  for (const Model* model : run.undecided) {
    if (!run.is_quiet()) ++known.undecided[std::string(model->id)];
  }
  known.coverage.add(run.coverage);
  std::set<std::string> counted_once{run.bug};
  count_bug(known, run.bug, run.seed);
  for (const Symptom& symptom : run.symptoms) {
    if (counted_once.insert(symptom.identity).second) count_bug(known, symptom.identity, run.seed);
  }
  for (const std::string& name : run.known) count_known(known, name, run);
  known.ended_early += run.ended_early ? 1 : 0;
  known.stable.runs += run.stable.runs, known.stable.median_ms += run.stable.median_ms, known.stable.greatest_ms += run.stable.greatest_ms;
  if (run.staleness) add_run(known.staleness, *run.staleness);
  if (run.lost_writes > 0 && known.losing++ == 0) known.first_losing = run.seed;
}

bool excuse_quiet_runs(CaseResult& known) {
  const auto idle = known.grades.find(Grade::nothing_done);
  const bool has_served = known.grades.contains(Grade::passed) || (known.grades.contains(Grade::known) && known.grades.at(Grade::known) > known.ended_early);
  if (idle == known.grades.end() || idle->second != known.coverage.quiet_runs || !has_served) return false;
  known.grades[Grade::passed] += idle->second;
  known.grades.erase(idle);
  return true;
}

}  // namespace clio::gate
