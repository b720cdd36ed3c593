#pragma once

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {

/// A fixture that runs two nodes of tests/testing/gate/telling_store.py, which notify each other of every write over HTTP.
class GateOfTellingStore : public GateOfServers {
 protected:
  static std::string server(const std::string& flaw = "") {
    return "exec /usr/bin/python3 -S " + shell_quoted(clio::test::source_dir() + "/tests/testing/gate/telling_store.py") +
           " {id} {ports} " + flaw;
  }
  static constexpr const char* kClient = "exec /usr/bin/python3 -S tiny_store.py client {port}";

  /// Runs `clio record` with one client that sends ten writes. The recording goes to run.jsonl.
  [[nodiscard]] int record(const std::string& options, const std::string& flaw = "") const {
    return shell("\"$clio\" record -o run.jsonl --clients 1 --ops 10 --read-ratio 0 --cas-ratio 0 --think 200ms --nodes 2 --server " +
                 shell_quoted(server(flaw)) + " --client " + shell_quoted(kClient) + " " + options);
  }
};

}  // namespace clio::gate
