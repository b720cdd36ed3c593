#pragma once

#include <string>

#include "src/testing/record/order.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/search/subject.hpp"
#include "src/testing/subjects/worlds.hpp"

namespace clio::run {

/// Other people's servers with their clients: the user's own or a known system, started for each run or running already. Each run is a
/// `clio record` process.
class ServersSubject final : public Subject {
 public:
  explicit ServersSubject(const TestDescription& test);

  [[nodiscard]] const Worlds& worlds() const { return worlds_; }

  void prepare(const Site& site) const override;
  [[nodiscard]] const SurveyFailure* survey_failure() const override { return worlds_.survey_failure(); }
  [[nodiscard]] Scenario draw(std::uint64_t seed) const override { return worlds_.draw(seed); }
  /// Its files hold no password. The servers' data is removed. If `clio record` gave up, the finding has its message as the remark.
  [[nodiscard]] RunRecord run(const Scenario& scenario, const Site& site) const override;
  [[nodiscard]] std::unique_ptr<KeptSnapshots> snapshots(std::size_t starts) const override;
  [[nodiscard]] bool shares_starts() const override { return worlds_.seeds_per_start() > 1; }
  [[nodiscard]] Result<Scenario, std::string> scenario_in(std::string_view text, std::uint64_t seed) const override;
  [[nodiscard]] Replay replay(const Scenario& scenario, const std::string& file, const std::string& folder) const override;
  [[nodiscard]] Description describe(std::optional<std::uint64_t> seed) const override;
  [[nodiscard]] std::optional<std::string> refusal(const Site& site) const override;
  [[nodiscard]] std::vector<std::vector<std::size_t>> cluster_sizes() const override { return worlds_.cluster_sizes(); }

 private:
  [[nodiscard]] const ServersToRun& servers() const { return worlds_.test().servers(); }
  [[nodiscard]] bool may_stop_at_exit(const Site& site) const;
  /// The history and the trace go to `folder`, and the rest to `data`.
  [[nodiscard]] Order order_of(const Scenario& scenario, const Site& site, const std::filesystem::path& folder,
                               const std::filesystem::path& data) const;
  /// Nothing if the run must be made without a snapshot.
  [[nodiscard]] std::optional<RunRecord> run_from_snapshot(const Scenario& scenario, const Site& site) const;
  [[nodiscard]] RunRecord record_after(const Result<Ending, RunRecord>& end, const std::filesystem::path& data, const Site& site) const;
  [[nodiscard]] ScenarioStory story_of(const Site& site) const;
  void confirm_rejoining(const Scenario& scenario, const Site& site, RunRecord& record) const;
  void keep_output_and_logs(const std::filesystem::path& data, const std::filesystem::path& folder) const;

  Worlds worlds_;
};

}  // namespace clio::run
