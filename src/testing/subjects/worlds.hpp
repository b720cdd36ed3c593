#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/record/description_rules.hpp"
#include "src/testing/search/survey.hpp"

namespace clio::run {

/// True if the model is linearizable or sequential. A swarm generates list operations and compare-and-set operations only for these two
/// models.
[[nodiscard]] inline bool judges_cas(const Model* model) { return model == &kLinearizable || model == &kSequential; }

/// Generates a subject's settings for each seed.
class Worlds {
 public:
  explicit Worlds(TestDescription test);

  /// The test as it was configured, before any setting is generated from a seed.
  [[nodiscard]] const TestDescription& test() const { return test_; }
  [[nodiscard]] TestDescription of_seed(std::uint64_t seed) const;
  /// See Subject::draw().
  [[nodiscard]] Scenario draw(std::uint64_t seed) const;
  /// Returns a copy of the test that uses this scenario. The settings that are not part of a scenario are generated from the scenario's
  /// seed.
  [[nodiscard]] TestDescription of(const Scenario& scenario) const;
  /// Records in `coverage` which setting values and operations the test calls for, and which of them this run used. Faults and choices are
  /// not recorded here, because the run counts them itself.
  void account_for(const Scenario& scenario, Coverage& coverage) const;
  /// Returns the reason why a run of servers did not check that every node rejoins the cluster.
  [[nodiscard]] std::string why_no_rejoining(const Scenario& scenario, const RunRecord& record) const;
  /// Returns an error message if the settings that are generated for any seed are invalid.
  [[nodiscard]] std::optional<std::string> objection(const Spelling& spelling) const;
  /// See Subject::cluster_sizes().
  [[nodiscard]] std::vector<std::vector<std::size_t>> cluster_sizes() const;

  /// Calibrates the swarm by running the subject a few times. Only the first call has an effect. `real_time` means that the nodes run
  /// outside the simulator, and therefore cannot have power failures.
  void survey(const Subject& subject, const Site& site, bool real_time) const;
  [[nodiscard]] const SurveyFailure* survey_failure() const { return survey_failure_ ? &*survey_failure_ : nullptr; }
  [[nodiscard]] std::uint64_t seeds_per_start() const { return test_.given.seeds_per_start; }
  /// The time scale, or 0 if there is no swarm.
  [[nodiscard]] Time scale() const { return scale_; }
  /// A Coverage in which only `calibration` is set.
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
  bool is_given_or(const char* name, const std::function<bool()>& measure) const;
  /// Returns false if no calibration run was needed.
  bool survey_failover(Survey& survey, const Scenario& calm, bool real_time) const;
  void survey_servers(Survey& survey, Scenario calm, bool real_time) const;
  void survey_rejoining(Survey& survey, Scenario calm) const;

  const TestDescription test_;
  mutable SettingNames fixed_;  ///< settings that the user specified, or that the subject does not support
  mutable std::once_flag surveyed_;
  mutable Time scale_, scale_min_ = 0;
  mutable Time slowest_ = 0;                  ///< see Swarm::slowest
  mutable std::optional<bool> suits_rounds_;  ///< see Swarm::suits_rounds
  mutable Coverage calibrated_;
  mutable Calibration measured_;
  mutable bool draws_lists_ = false, lacks_cas_ = false;
  mutable std::vector<Warning> remarks_;
  mutable std::optional<SurveyFailure> survey_failure_;
  mutable bool starts_empty_ = false;  ///< true if the subject's registers are initially empty
  /// The smallest cluster size at which calibration saw updates continue while a minority was paused, or 0 if there is no such size. If the
  /// nodes have roles, calibration tests only the first node count of each role, and the result is used for all counts.
  mutable std::size_t rejoins_from_ = 0;
  mutable bool is_rejoining_untested_ = false;
};

}  // namespace clio::run
