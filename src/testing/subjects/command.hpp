#pragma once

#include <string>

#include "src/testing/record/description.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// Replaces {seed} and {out} in a HistoryCommand. `history` must be quoted for the shell.
[[nodiscard]] std::string filled_in(std::string command, std::uint64_t seed, const std::string& history);

/// An arbitrary shell command that runs a test and writes a history. The command receives a scenario's seed, but none of its other
/// settings.
class CommandSubject final : public Subject {
 public:
  /// The placeholders {seed} and {out} in `command` are replaced for each run.
  CommandSubject(std::string command, const Reading& reading);

  [[nodiscard]] RunRecord run(const Scenario& scenario, const Site& site) const override;
  [[nodiscard]] TestDescription test_of(const Scenario& scenario) const override;
  [[nodiscard]] Description describe(std::optional<std::uint64_t> seed) const override;

 private:
  std::string command_;
};

}  // namespace clio::run
