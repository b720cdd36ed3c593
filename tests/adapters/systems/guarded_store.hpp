#pragma once

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "tests/adapters/systems/deployment.hpp"

namespace clio::test {

/// Runs of `clio record --at` against a server that the test starts at `port_`. All passwords begin with "hunter", and no output may
/// hold that word. Skipped where a program is missing.
class GuardedStore : public testing::Test {
 protected:
  /// `installed` is a shell command that succeeds if the server is there. `client_name` is the CN of the client's certificate.
  GuardedStore(std::string system, std::string installed, std::string client_name = "clio");
  void SetUp() override;

  /// Records a short run. `environment` is such as "CLIO_PASSWORD=hunter2".
  [[nodiscard]] Printed record(const std::string& arguments, const std::string& environment = "") const;
  /// The file of the last run.
  [[nodiscard]] Printed history() const;
  /// Records a run in which every operation succeeds, and checks it.
  void expect_linearizable(const std::string& arguments, const std::string& environment = "") const;
  /// The run ends with these words, and not because time ran out.
  void expect_denied(const std::string& arguments, const std::string& environment, const std::string& words) const;
  /// Gives these requests to one client.
  [[nodiscard]] Printed ask(const std::string& arguments, const std::vector<std::string>& requests) const;
  /// The shell command of one client.
  [[nodiscard]] std::string client(const std::string& arguments) const;

  static constexpr const char* kRead = R"({"id":1,"op":"read","key":"clio-k0"})";
  static constexpr const char* kWrite = R"({"id":2,"op":"write","key":"clio-k0","value":1})";

  const int port_ = free_port();
  const std::string address_ = "127.0.0.1:" + std::to_string(port_);
  std::optional<Certificates> tls_;
  TemporaryFolder folder_;

 private:
  [[nodiscard]] std::string file() const;
  std::string system_, installed_, client_name_;
};

}  // namespace clio::test
