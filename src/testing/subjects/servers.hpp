#pragma once

#include <string>

#include "src/testing/record/job.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/search/subject.hpp"
#include "src/testing/subjects/fault_profiles.hpp"

namespace clio::run {

/// External servers and their clients. The servers are the user's own, or belong to a store that Clio supports with --system. Clio either
/// starts them for each run or connects to running ones. Each run executes in a `clio record` process.
class ServersSubject final : public Subject {
 public:
  explicit ServersSubject(const TestDescription& test);

  [[nodiscard]] const FaultProfiles& profiles() const { return profiles_; }

  void prepare(const Site& site) const override;
  [[nodiscard]] const SurveyFailure* survey_failure() const override { return profiles_.survey_failure(); }
  [[nodiscard]] Scenario draw(std::uint64_t seed) const override { return profiles_.draw(seed); }
  /// Executes one run, hides passwords in the run's files, and removes the servers' data. If `clio record` aborted the run, the returned
  /// record has a finding whose `remark` is the error message.
  void wait_longer_in(std::uint64_t seed) const override { profiles_.wait_longer_in(seed); }
  [[nodiscard]] RunRecord run(const Scenario& scenario, const Site& site) const override;
  [[nodiscard]] std::unique_ptr<KeptSnapshots> snapshots(std::size_t starts) const override;
  [[nodiscard]] bool shares_starts() const override { return profiles_.seeds_per_start() > 1; }
  [[nodiscard]] Result<Scenario, std::string> scenario_in(std::string_view text, std::uint64_t seed) const override;
  [[nodiscard]] TestDescription test_of(const Scenario& scenario) const override;
  [[nodiscard]] Description describe(std::optional<std::uint64_t> seed) const override;
  [[nodiscard]] std::optional<std::string> refusal(const Site& site) const override;
  [[nodiscard]] std::vector<std::vector<std::size_t>> cluster_sizes() const override { return profiles_.cluster_sizes(); }

 private:
  [[nodiscard]] const ServersToRun& servers() const { return profiles_.test().servers(); }
  [[nodiscard]] bool may_stop_at_exit(const Site& site) const;
  /// Returns a Job for a run that writes the history and the trace to `folder`, and all other files to `data`.
  [[nodiscard]] Job job_of(const Scenario& scenario, const Site& site, const std::filesystem::path& folder,
                           const std::filesystem::path& data) const;
  /// Like run(), but resumes from a snapshot in `site.snapshots`. Returns `nullopt` if the run cannot use a snapshot.
  [[nodiscard]] std::optional<RunRecord> run_from_snapshot(const Scenario& scenario, const Site& site) const;
  [[nodiscard]] RunRecord record_after(const Result<Ending, RunRecord>& end, const std::filesystem::path& data, const Site& site) const;
  [[nodiscard]] ScenarioStory story_of(const Site& site) const;
  void confirm_rejoining(const Scenario& scenario, const Site& site, RunRecord& record) const;
  void keep_output_and_logs(const std::filesystem::path& data, const std::filesystem::path& folder) const;

  FaultProfiles profiles_;
};

}  // namespace clio::run
