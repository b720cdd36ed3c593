#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "src/simulator/api/api.hpp"
#include "src/simulator/servers/servers_to_run.hpp"

// The gate file that `clio try` writes and runs.
namespace clio {

/// The names of its two fault sets.
inline constexpr const char *kWithoutFaults = "no faults", *kWithFaults = "faults";

/// The options of `clio try` that go into the gate, other than the Api. Empty ones keep the gate's default.
struct TriedGate {
  ServersToRun servers;
  std::string nodes, runtime, liveness;
  std::string faults = "swarm";
  std::vector<std::string> keeps;
  std::int64_t seeds = 16;
};

[[nodiscard]] std::string gate_text(const TriedGate& gate, const api::Api& api);

/// Writes the text to `path`, or else to clio-try.json, clio-try-2.json and so on, and returns the name. It never replaces a file, but
/// accepts one that has the same text. Throws UsageError.
[[nodiscard]] std::string save_gate(const std::string& text, const std::string& path);

}  // namespace clio
