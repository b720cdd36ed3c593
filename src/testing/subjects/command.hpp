#pragma once

#include <string>

#include "src/testing/search/subject.hpp"

namespace clio::run {

/// An arbitrary shell command that runs a test and writes a history. The command receives a scenario's seed, but none of its other
/// settings.
class CommandSubject final : public Subject {
 public:
  /// The placeholders {seed} and {out} in `command` are replaced for each run.
  CommandSubject(std::string command, const Reading& reading);

  [[nodiscard]] RunRecord run(const Scenario& scenario, const Site& site) const override;
  [[nodiscard]] Replay replay(const Scenario& scenario, const std::string& file, const std::string& folder) const override;
  [[nodiscard]] Description describe(std::optional<std::uint64_t> seed) const override;

 private:
  [[nodiscard]] std::string filled_in(std::string command, std::uint64_t seed, const std::string& folder) const;

  std::string command_;
};

}  // namespace clio::run
