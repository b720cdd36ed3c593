#pragma once

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "tests/adapters/systems/deployment.hpp"

namespace clio::test {

/// A fixture that runs `clio record --at` against a server that the test starts at `port_`. All test passwords begin with "hunter", so
/// output that contains that word has leaked a password and fails the test. Tests are skipped if a required program is missing.
class GuardedStore : public testing::Test {
 protected:
  /// `installed` is a shell command that succeeds if the server is installed. `client_name` is the CN of the client's certificate.
  GuardedStore(std::string system, std::string installed, std::string client_name = "clio");
  void SetUp() override;

  /// Records a short run. `environment` sets environment variables, for example "CLIO_PASSWORD=hunter2".
  [[nodiscard]] Printed record(const std::string& arguments, const std::string& environment = "") const;
  /// Returns the contents of the file that the last run recorded.
  [[nodiscard]] Printed history() const;
  /// Records a run, and expects that every operation succeeds and that the history is linearizable.
  void expect_linearizable(const std::string& arguments, const std::string& environment = "") const;
  /// Expects the run to stop with an error that contains `words`. The error must be a direct rejection, not a timeout.
  void expect_denied(const std::string& arguments, const std::string& environment, const std::string& words) const;
  /// Sends these requests to one client process and returns its output.
  [[nodiscard]] Printed ask(const std::string& arguments, const std::vector<std::string>& requests) const;
  /// Returns the shell command that starts one client.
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
