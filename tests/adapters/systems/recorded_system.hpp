#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "src/simulator/servers/launch.hpp"
#include "tests/adapters/systems/record_system.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {

/// Runs of a store whose servers are started for the test. Skipped where its program or its servers are not installed.
class RecordedSystem : public testing::Test {
 protected:
  enum class When : std::uint8_t { always, at_night };

  /// What must be on the machine: clio-NAME, and the store: `installed` is a shell's command that says whether.
  RecordedSystem(std::string system, const std::string& installed, When when = When::always);

  void SetUp() override;
  /// Everything that was started has ended.
  void TearDown() override;

  /// Runs and reads what was recorded; a run that could not be made fails the test. `settings` are the system's own.
  void run(const std::string& settings, const std::string& reads, const std::string& object = "");
  [[nodiscard]] Answer answer(const Model& model) const { return check(history_, model).answer; }
  [[nodiscard]] std::size_t count(Status status) const;
  /// Whether a fault of this kind, or something else, came over the servers.
  [[nodiscard]] bool happened(const std::string& event) const;

  /// What servers send each other takes about so long where a test wants to see that replicas lag behind.
  static constexpr store::Time kLag = 5 * store::kMillisecond;

  run::Scenario config_;
  RuntimeKind runtime_ = RuntimeKind::tcp;
  ClientRunResult result_;
  History history_;

 private:
  std::string system_, missing_;
  TemporaryFolder folder_;
};

}  // namespace clio::test
