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

/// A swarm draws lists and compare-and-set only for these models.
[[nodiscard]] inline bool judges_cas(const Model* model) { return model == &kLinearizable || model == &kSequential; }

/// The settings of a subject under each seed.
class Worlds {
 public:
  explicit Worlds(TestDescription test);

  /// Before anything is drawn.
  [[nodiscard]] const TestDescription& test() const { return test_; }
  [[nodiscard]] TestDescription of_seed(std::uint64_t seed) const;
  /// As Subject::draw().
  [[nodiscard]] Scenario draw(std::uint64_t seed) const;
  /// The scenario, with the other settings of its seed.
  [[nodiscard]] TestDescription of(const Scenario& scenario) const;
  /// Notes what the test asks for, and which part of that this run had. Faults and choices are counted where the run is made.
  void account_for(const Scenario& scenario, Coverage& coverage) const;
  /// Why a run of servers has not checked that every node comes back.
  [[nodiscard]] std::string why_no_rejoining(const Scenario& scenario, const RunRecord& record) const;
  /// Why some seed can make no run.
  [[nodiscard]] std::optional<std::string> objection(const Spelling& spelling) const;
  /// As Subject::cluster_sizes().
  [[nodiscard]] std::vector<std::vector<std::size_t>> cluster_sizes() const;

  /// Finds out what a swarm must know of the subject, by a few runs of it. Only the first call counts. `real_time`: its nodes cannot
  /// lose power.
  void survey(const Subject& subject, const Site& site, bool real_time) const;
  [[nodiscard]] const SurveyFailure* survey_failure() const { return survey_failure_ ? &*survey_failure_ : nullptr; }
  [[nodiscard]] std::uint64_t seeds_per_start() const { return test_.given.seeds_per_start; }
  /// 0 without a swarm.
  [[nodiscard]] Time scale() const { return scale_; }
  /// Only its member `calibration`.
  [[nodiscard]] const Coverage& calibrated() const { return calibrated_; }
  /// As in Subject::Description.
  [[nodiscard]] const Calibration& measured() const { return measured_; }
  [[nodiscard]] const std::vector<Warning>& remarks() const { return remarks_; }

 private:
  [[nodiscard]] std::uint64_t start_of(std::uint64_t seed) const;
  /// Which of a list's values the seed gets.
  [[nodiscard]] const std::string& value_of(const std::string& setting, const std::vector<std::string>& values, std::uint64_t seed) const;
  /// The value that the test gives for this name, or else what `measure` returns.
  std::int64_t given_or(const char* name, const std::function<std::int64_t()>& measure) const;
  bool is_given_or(const char* name, const std::function<bool()>& measure) const;
  /// False if it needs no run.
  bool survey_failover(Survey& survey, const Scenario& calm, bool real_time) const;
  void survey_servers(Survey& survey, Scenario calm, bool real_time) const;
  void survey_rejoining(Survey& survey, Scenario calm) const;

  const TestDescription test_;
  mutable SettingNames fixed_;  ///< what is given, and what the subject cannot do
  mutable std::once_flag surveyed_;
  mutable Time scale_, scale_min_ = 0;
  mutable Time slowest_ = 0;                  ///< as in Swarm
  mutable std::optional<bool> suits_rounds_;  ///< likewise
  mutable Coverage calibrated_;
  mutable Calibration measured_;
  mutable bool draws_lists_ = false, lacks_cas_ = false;
  mutable std::vector<Warning> remarks_;
  mutable std::optional<SurveyFailure> survey_failure_;
  mutable bool starts_empty_ = false;  ///< its registers
  /// The fewest nodes with which a paused minority has not stopped the updates; 0: none. With roles, the first counts stand for all.
  mutable std::size_t rejoins_from_ = 0;
  mutable bool is_rejoining_untested_ = false;
};

}  // namespace clio::run
