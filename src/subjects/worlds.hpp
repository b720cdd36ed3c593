#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "src/record/settings.hpp"
#include "src/run/world.hpp"
#include "src/search/subject.hpp"

namespace clio::run {

/// What the user has said of a subject's settings.
struct GivenSettings {
  SettingNames fixed = {};                                                   ///< a swarm does not draw these
  std::vector<std::pair<std::string, std::vector<std::string>>> lists = {};  ///< each seed takes one of the values; all are valid
  bool fills_duration = false;                                               ///< the number of operations follows from the duration
  std::uint64_t seeds_per_start = 1;  ///< of servers: seeds 1 to this have the start of seed 1, and so on
};

/// The settings of a subject under each seed.
class Worlds {
 public:
  Worlds(store::RunConfig config, GivenSettings given);

  /// Before anything is drawn.
  [[nodiscard]] const store::RunConfig& config() const { return config_; }
  [[nodiscard]] store::RunConfig of_seed(std::uint64_t seed) const;
  /// The scenario, with the other settings of its seed.
  [[nodiscard]] store::RunConfig of(const Scenario& scenario) const;
  /// The numbers of nodes that seeds have, in ascending order.
  [[nodiscard]] std::vector<std::size_t> cluster_sizes() const;

  /// Finds out what a swarm must know of the subject, by a few runs of it. Only the first call counts. `real_time`: its nodes cannot
  /// lose power.
  void survey(const Subject& subject, const Site& site, bool real_time) const;
  [[nodiscard]] std::uint64_t seeds_per_start() const { return given_.seeds_per_start; }
  /// 0 without a swarm.
  [[nodiscard]] Time scale() const { return scale_; }

 private:
  store::RunConfig config_;
  mutable GivenSettings given_;
  mutable std::once_flag surveyed_;
  mutable Time scale_;
};

}  // namespace clio::run
