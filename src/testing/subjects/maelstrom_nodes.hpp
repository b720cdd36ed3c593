#pragma once

#include <mutex>
#include <optional>
#include <string>

#include "src/testing/maelstrom/test.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// Programs that speak Maelstrom's protocol. A run's folder has the files that `clio maelstrom test` stores.
class MaelstromNodes final : public Subject {
 public:
  /// `options` are those of `clio maelstrom test`, without seed and runtime, as words for a shell. Each run is such a process, because a
  /// process can simulate only one run at a time.
  MaelstromNodes(std::string options, RuntimeKind runtime, Reading reading);
  /// Its runs are made in this process, one at a time, and have no history or figures in their records.
  MaelstromNodes(std::string options, const maelstrom::Test& test);

  void prepare(const Site& site) const override;
  [[nodiscard]] Scenario draw(std::uint64_t seed) const override;
  [[nodiscard]] RunRecord run(const Scenario& scenario, const Site& site) const override;
  [[nodiscard]] RunRecord stored(const std::filesystem::path& history, const Reading& reading) const override;
  [[nodiscard]] Result<Scenario, std::string> scenario_in(std::string_view text, std::uint64_t seed) const override;
  [[nodiscard]] Replay replay(const Scenario& scenario, const std::string& file, const std::string& folder) const override;
  [[nodiscard]] Description describe(std::optional<std::uint64_t> seed) const override;
  [[nodiscard]] std::optional<std::string> refusal(const Site& site) const override;

  [[nodiscard]] std::optional<std::size_t> invocation_of(const RunRecord& record, OpId op) const override;
  [[nodiscard]] std::string node_name(const Scenario& /*scenario*/, std::size_t node) const override { return test().nodes.at(node); }
  [[nodiscard]] std::string fault_text(const Scenario& scenario, const Fault& fault) const override;
  /// Another node may lead in a stretch, so it comes with the nodes in several roles.
  [[nodiscard]] std::vector<Scenario> forms_of(const Scenario& stretch) const override;
  void report_smallest(const std::filesystem::path& folder, std::uint64_t seed) const override;

 private:
  /// What the options come to, once a shell has read them. It is the default test if they are wrong; then no run can be made either.
  [[nodiscard]] const maelstrom::Test& test() const;
  [[nodiscard]] std::string command(std::uint64_t seed, const std::string& more, const std::string& options) const;
  [[nodiscard]] RunRecord run_here(const Scenario& scenario, const Site& site) const;
  [[nodiscard]] RunRecord run_apart(const Scenario& scenario, const Site& site) const;

  std::string options_;
  bool here_ = false;
  mutable std::once_flag reading_options_;
  mutable maelstrom::Test test_;
  mutable std::string scale_option_;  ///< saves each run from measuring the scale again
};

}  // namespace clio::run
