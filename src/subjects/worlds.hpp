#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "src/record/description_rules.hpp"
#include "src/search/subject.hpp"

namespace clio::run {

/// The settings of a subject under each seed.
class Worlds {
 public:
  explicit Worlds(TestDescription test);

  /// Before anything is drawn.
  [[nodiscard]] const TestDescription& test() const { return test_; }
  [[nodiscard]] TestDescription of_seed(std::uint64_t seed) const;
  /// The scenario, with the other settings of its seed.
  [[nodiscard]] TestDescription of(const Scenario& scenario) const;
  /// Why some seed can make no run.
  [[nodiscard]] std::optional<std::string> objection(const Spelling& spelling) const;
  /// As Subject::cluster_sizes().
  [[nodiscard]] std::vector<std::vector<std::size_t>> cluster_sizes() const;

  /// Finds out what a swarm must know of the subject, by a few runs of it. Only the first call counts. `real_time`: its nodes cannot
  /// lose power.
  void survey(const Subject& subject, const Site& site, bool real_time) const;
  [[nodiscard]] std::uint64_t seeds_per_start() const { return test_.given.seeds_per_start; }
  /// 0 without a swarm.
  [[nodiscard]] Time scale() const { return scale_; }
  /// As in Subject::Description.
  [[nodiscard]] std::vector<Warning> remarks() const;

 private:
  void survey_servers(const Subject& subject, const Site& site, Scenario calm, bool real_time) const;

  const TestDescription test_;
  mutable SettingNames fixed_;  ///< what is given, and what the subject cannot do
  mutable std::once_flag surveyed_;
  mutable Time scale_;
  mutable Time slowest_ = 0;  ///< as in Swarm
  mutable bool draws_lists_ = false, lacks_appends_ = false;
  mutable bool starts_empty_ = false;  ///< its registers
};

}  // namespace clio::run
