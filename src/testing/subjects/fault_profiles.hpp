#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "src/testing/record/description_rules.hpp"
#include "src/testing/search/survey.hpp"

namespace clio::run {

/// True if a swarm may include compare-and-sets and list operations in runs that are checked against this model.
[[nodiscard]] inline bool judges_cas(const Model* model) { return model == &kLinearizable || model == &kSequential; }

/// The models that a store usually guarantees only to clients that stay at one node, and those that are about clients that move.
inline constexpr std::array kModelsOfStickyClients{&kSequential, &kCache, &kPram, &kCausalConvergent, &kCausal, &kWeakCausal};
inline constexpr std::array kSessionGuarantees{&kReadYourWrites, &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads};

/// Generates a subject's settings for each seed.
class FaultProfiles {
 public:
  explicit FaultProfiles(TestDescription test);

  /// The test as it was configured, before any setting is generated from a seed.
  [[nodiscard]] const TestDescription& test() const { return test_; }
  [[nodiscard]] TestDescription of_seed(std::uint64_t seed) const;
  /// Generates the scenario for a seed; see Subject::draw().
  [[nodiscard]] Scenario draw(std::uint64_t seed) const;
  /// See Subject::wait_longer_in().
  void wait_longer_in(std::uint64_t seed) const;
  /// Returns a copy of the test that uses this scenario. The settings that are not part of a scenario are generated from the scenario's
  /// seed.
  [[nodiscard]] TestDescription of(const Scenario& scenario) const;
  /// Adds to `coverage` what the test is meant to exercise: the operation types, and the values of each setting that varies by seed. Also
  /// counts the values that this run used. The run itself counts its faults and the `choices` of the server file.
  void account_for(const Scenario& scenario, Coverage& coverage) const;
  /// Explains why the rejoin check (every node must rejoin the cluster) was not performed in this run of servers.
  [[nodiscard]] std::string why_no_rejoining(const Scenario& scenario, const RunRecord& record) const;
  /// Generates the settings for a sample of seeds, and returns an error message if some seed gets invalid settings.
  [[nodiscard]] std::optional<std::string> objection(const Spelling& spelling) const;
  /// Returns the possible numbers of nodes for each role; see Subject::cluster_sizes().
  [[nodiscard]] std::vector<std::vector<std::size_t>> cluster_sizes() const;

  /// Calibrates the swarm by running the subject a few times. Only the first call has an effect. Pass true for `real_time` if the nodes run
  /// outside the simulator, where they cannot have power failures.
  void survey(const Subject& subject, const Site& site, bool real_time) const;
  [[nodiscard]] const SurveyFailure* survey_failure() const { return survey_failure_ ? &*survey_failure_ : nullptr; }
  [[nodiscard]] std::uint64_t seeds_per_start() const { return test_.given.seeds_per_start; }
  /// The time scale, or 0 if there is no swarm.
  [[nodiscard]] Time scale() const { return scale_; }
  /// Returns the kind of system that calibration detected, as a Coverage in which only `calibration` is set.
  [[nodiscard]] const Coverage& calibrated() const { return calibrated_; }
  /// measured() returns the values that calibration measured, and remarks() returns its notes for the user.
  [[nodiscard]] const Calibration& measured() const { return measured_; }
  [[nodiscard]] const std::vector<Warning>& remarks() const { return remarks_; }

 private:
  [[nodiscard]] std::uint64_t start_of(std::uint64_t seed) const;
  /// Returns the element of `values` that this seed uses.
  [[nodiscard]] const std::string& value_of(const std::string& setting, const std::vector<std::string>& values, std::uint64_t seed) const;
  /// Returns the value of `name` from the calibration results that the user supplied. If the user supplied no such value, returns the
  /// result of `measure`.
  std::int64_t given_or(const char* name, const std::function<std::int64_t()>& measure) const;
  /// Like given_or(), but prefers the value of Site::earlier_calibration to a similar measurement.
  Time time_given_or(const char* name, const std::function<Time()>& measure) const;
  bool is_given_or(const char* name, const std::function<bool()>& measure) const;
  /// Determines the time scale and the kind of system. Returns true if this required a calibration run.
  bool survey_failover(Survey& survey, const Scenario& calm, bool real_time) const;
  void survey_servers(Survey& survey, Scenario calm, bool real_time) const;
  void survey_spread(Survey& survey, Scenario calm) const;
  void survey_rejoining(Survey& survey, Scenario calm) const;

  const TestDescription test_;
  mutable SettingNames fixed_;  ///< settings that the swarm must not vary: the user set them, or the subject does not support them
  mutable std::once_flag surveyed_;
  mutable std::mutex slow_seeds_mutex_;
  mutable std::set<std::uint64_t> slow_seeds_;
  mutable Time scale_, scale_min_ = 0;
  mutable Time slowest_ = 0;  ///< the longest time that a disk sync may take; 0 if not measured
  mutable Time spread_ = 0;   ///< see Swarm::spread
  std::optional<Swarm::Episodes> episodes_;
  mutable std::optional<bool> suits_rounds_;  ///< whether rounds are a good way to test the subject, if known
  mutable bool is_leaderless_ = false;
  mutable Coverage calibrated_;
  mutable Calibration measured_, earlier_;
  mutable bool draws_lists_ = false, lacks_cas_ = false;
  mutable std::vector<Warning> remarks_;
  mutable std::optional<SurveyFailure> survey_failure_;
  mutable bool starts_empty_ = false;  ///< true if the subject's registers are initially empty
  /// The smallest cluster size at which Clio checks that nodes rejoin; 0 disables the check. The check pauses a minority of the nodes, so
  /// it needs a size at which calibration saw updates survive such a pause. If the cluster has roles, calibration tests only one size, and
  /// any nonzero value enables the check for all sizes.
  mutable std::size_t rejoins_from_ = 0;
  mutable bool is_rejoining_untested_ = false;
};

}  // namespace clio::run
