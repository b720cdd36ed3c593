#pragma once

#include <string>

#include "src/simulator/runtime/client_process.hpp"
#include "tests/support/temporary_folder.hpp"

// Helpers for tests of `clio record --at`. They create TLS certificates, start a local server, and capture the output of commands.
//
//     const test::Certificates tls("me");
//     const int port = test::free_port();
//     const test::RunningServer server("redis-server --bind 127.0.0.1 --port 0 --tls-port " + std::to_string(port) + " ...", port);
//     const test::Printed run = test::clio_record("--at rediss://127.0.0.1:" + std::to_string(port) + " --tls-ca " + tls.ca + " -o -");

namespace clio::test {

struct Printed {
  int status = 0;
  std::string text;  ///< standard output and standard error

  [[nodiscard]] bool has(const std::string& part) const { return text.contains(part); }
};

/// Runs a shell command with no input and waits for it to exit.
[[nodiscard]] Printed shell(const std::string& command);
/// Runs `clio record ARGUMENTS`. `environment` sets environment variables, for example "CLIO_PASSWORD=abc".
[[nodiscard]] Printed clio_record(const std::string& arguments, const std::string& environment = "");
/// True if the program is on the PATH.
[[nodiscard]] bool installed(const std::string& program);

/// PEM files in a temporary directory that only this user can access. Requires the openssl program. Throws std::runtime_error.
struct Certificates {
  explicit Certificates(const std::string& client_name = "clio");

  TemporaryFolder folder;
  std::string ca;
  std::string server_certificate, server_key;  ///< valid for 127.0.0.1 and localhost, and also as a replica's client certificate
  std::string client_certificate, client_key;  ///< the certificate's common name (CN) is `client_name`
  std::string other_ca;                        ///< a CA that has signed neither of the certificates above
  std::string other_certificate, other_key;    ///< a client certificate with the same CN, signed by other_ca
};

/// Returns a free port on 127.0.0.1. Never returns the same port twice in one process.
[[nodiscard]] int free_port();

/// A server on 127.0.0.1, started by a shell command. All its processes are stopped when this object is destroyed or the test exits.
class RunningServer {
 public:
  /// Waits until `port` accepts connections. Throws std::runtime_error with the server's output if the server exits or a minute passes.
  RunningServer(const std::string& command, int port);

  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(port_); }
  [[nodiscard]] std::string log() const;

 private:
  TemporaryFolder folder_;
  ClientProcess process_;
  int port_;
};

}  // namespace clio::test
