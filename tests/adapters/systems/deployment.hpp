#pragma once

#include <string>

#include "src/simulator/runtime/client_process.hpp"
#include "tests/support/temporary_folder.hpp"

// What tests of `--at` need: certificates, a server that belongs to the test, and the output of commands.
//
//     const test::Certificates tls("me");
//     const int port = test::free_port();
//     const test::RunningServer server("redis-server --bind 127.0.0.1 --port 0 --tls-port " + std::to_string(port) + " ...", port);
//     const test::Printed run = test::clio_record("--at rediss://127.0.0.1:" + std::to_string(port) + " --tls-ca " + tls.ca + " -o -");

namespace clio::test {

struct Printed {
  int status = 0;
  std::string text;  ///< standard output and standard error

  [[nodiscard]] bool has(const std::string& part) const { return text.find(part) != std::string::npos; }
};

/// Runs a shell command to its end, with no input.
[[nodiscard]] Printed shell(const std::string& command);
/// Runs `clio record ARGUMENTS`. `environment` is such as "CLIO_PASSWORD=abc".
[[nodiscard]] Printed clio_record(const std::string& arguments, const std::string& environment = "");
/// Whether a program is on the PATH.
[[nodiscard]] bool installed(const std::string& program);

/// PEM files in a temporary folder that only this user can enter. They need the program openssl. Throws std::runtime_error.
struct Certificates {
  explicit Certificates(const std::string& client_name = "clio");

  TemporaryFolder folder;
  std::string ca;
  std::string server_certificate, server_key;  ///< for 127.0.0.1 and localhost; also valid for a client, as replicas need
  std::string client_certificate, client_key;  ///< its CN is `client_name`
  std::string other_ca;                        ///< has signed neither of these
  std::string other_certificate, other_key;    ///< a client certificate with the same CN, signed by other_ca
};

/// A port of 127.0.0.1 on which nobody listens, and which this process has not got before.
[[nodiscard]] int free_port();

/// A shell command that serves on 127.0.0.1. All its processes end with this object, or with the test's process.
class RunningServer {
 public:
  /// Waits until `port` takes connections. Throws std::runtime_error with the server's output if it ends, or after a minute.
  RunningServer(const std::string& command, int port);

  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(port_); }
  /// What it has printed so far.
  [[nodiscard]] std::string log() const;

 private:
  TemporaryFolder folder_;
  ClientProcess process_;
  int port_;
};

}  // namespace clio::test
