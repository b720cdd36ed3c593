#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/api/api.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/record/fields.hpp"

// The gate file (the configuration of `clio gate`) that `clio try` writes and runs.
namespace clio {

/// The names of the gate's two fault sets.
inline constexpr const char *kWithoutFaults = "no faults", *kWithFaults = "faults";

/// The settings that `clio try` writes to the gate file, apart from the store's API (api::Api). Empty settings keep their defaults.
struct TriedGate : FieldValues {
  std::string nodes, runtime, liveness;
  std::string faults = "swarm";
  std::vector<std::string> keeps;
  std::int64_t seeds = 16;
  std::optional<std::size_t> operations;  ///< of each run; if it is set, the calibration is shorter too
  std::chrono::seconds warm_up{0};
};

[[nodiscard]] std::string gate_text(const TriedGate& gate, const api::Api& api);

/// Replaces the test's secrets by {env.NAME}, and sets these variables in this process. Returns the texts that now contain them.
/// `secrets` are those of the options, which other texts may repeat.
[[nodiscard]] std::vector<std::string> move_secrets_to_environment(TriedGate& gate, api::Api& api, const Secrets& secrets);

/// Writes `text` to `path`, and returns the file's name. If `path` is empty, tries clio-try.json, clio-try-2.json and so on. An existing
/// file is never overwritten, but is reused if it has the same content. Throws UsageError.
[[nodiscard]] std::string save_gate(const std::string& text, const std::string& path);

}  // namespace clio
