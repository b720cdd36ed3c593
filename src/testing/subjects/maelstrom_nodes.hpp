#pragma once

#include <mutex>
#include <optional>
#include <string>

#include "src/testing/maelstrom/test.hpp"
#include "src/testing/record/description.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// Returns the shell command that runs a Maelstrom test under one seed. `more` contains further options, each after a space.
[[nodiscard]] std::string command_for_seed(const TestDescription& test, std::uint64_t seed, const std::string& more);

/// Programs that speak Maelstrom's protocol. A run's directory contains the files that `clio maelstrom test` stores.
class MaelstromNodes final : public Subject {
 public:
  /// `options` are the shell-quoted options of `clio maelstrom test`, without the seed and the runtime. Each run starts that command as a
  /// separate process, because a process can simulate only one run at a time.
  MaelstromNodes(std::string options, RuntimeKind runtime, Reading reading);
  /// With this constructor, runs execute in the current process, one at a time, and their records contain no history or statistics
  /// (RunRecord::figures).
  MaelstromNodes(std::string options, const maelstrom::Test& test);

  void prepare(const Site& site) const override;
  [[nodiscard]] Scenario draw(std::uint64_t seed) const override;
  [[nodiscard]] RunRecord run(const Scenario& scenario, const Site& site) const override;
  [[nodiscard]] RunRecord stored(const std::filesystem::path& history, const Reading& reading) const override;
  [[nodiscard]] Result<Scenario, std::string> scenario_in(std::string_view text, std::uint64_t seed) const override;
  [[nodiscard]] TestDescription test_of(const Scenario& scenario) const override;
  [[nodiscard]] Description describe(std::optional<std::uint64_t> seed) const override;
  [[nodiscard]] std::optional<std::string> refusal(const Site& site) const override;

  [[nodiscard]] std::optional<std::size_t> invocation_of(const RunRecord& record, OpId op) const override;
  [[nodiscard]] std::string node_name(const Scenario& /*scenario*/, std::size_t node) const override { return test().nodes.at(node); }
  [[nodiscard]] std::string fault_text(const Scenario& scenario, const Fault& fault) const override;
  [[nodiscard]] std::optional<std::vector<WordedFault>> worded_faults(const Scenario& scenario, const RunRecord& record) const override;
  [[nodiscard]] std::vector<Scenario> forms_of(const Scenario& stretch) const override;
  void report_smallest(const std::filesystem::path& folder, std::uint64_t seed) const override;

 private:
  /// Returns the test that the options describe after shell expansion. Invalid options yield the default test, and make every run fail.
  [[nodiscard]] const maelstrom::Test& test() const;
  [[nodiscard]] std::string command(std::uint64_t seed, const std::string& more) const;
  [[nodiscard]] RunRecord run_here(const Scenario& scenario, const Site& site) const;
  [[nodiscard]] RunRecord run_apart(const Scenario& scenario, const Site& site) const;

  std::string options_;
  bool here_ = false;
  mutable std::once_flag reading_options_;
  mutable maelstrom::Test test_;
  mutable std::string scale_option_;  ///< " --scale N", which passes the time scale to each run so that runs need not measure it again
};

}  // namespace clio::run
