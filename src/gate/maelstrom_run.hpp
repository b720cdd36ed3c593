#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "src/gate/result.hpp"
#include "src/gate/server_run.hpp"

// Runs of programs that speak Maelstrom's protocol. The gate's folder of a run has the files that `clio maelstrom test` stores.
namespace clio::gate {

/// "maelstrom test --seed 7 ...": the arguments of clio for a run. `more` are further options. All are words for a shell.
[[nodiscard]] std::string maelstrom_arguments(const Case& one, std::uint64_t seed, const std::string& more);

/// Has `clio maelstrom test` check the options of every such case. Names the first case that it refuses, and why.
[[nodiscard]] std::optional<std::string> maelstrom_refusal(const Config& config, const std::string& program);

/// Makes a run and leaves its files in `folder`, without passwords and the nodes' data. A failing run is shrunk for up to `shrink_limit`.
[[nodiscard]] ShellEnd store_maelstrom_run(const ServerRuns& runs, const std::filesystem::path& folder,
                                           std::chrono::milliseconds shrink_limit = {});

/// Makes a run in `folder` and judges it. A simulated run that is made `twice` must be the same.
[[nodiscard]] Run maelstrom_run(const ServerRuns& runs, const std::filesystem::path& folder, bool twice);

/// Judges the run in `folder`. Its validity is that of results.json; the gate decides the models itself.
[[nodiscard]] Run judged_maelstrom_folder(const Case& one, std::uint64_t seed, const std::filesystem::path& folder, const Config& config);

/// Reads a history.edn with the case's staleness bound. Unlike `clio check`, it knows the unit of the times of a very short run.
[[nodiscard]] Result<History, std::string> maelstrom_history(const Case& one, const std::filesystem::path& file);

/// What the simulator has refused, and the mistakes that did not make the run invalid. The words do not depend on the seed.
[[nodiscard]] std::vector<std::string> maelstrom_remarks(const std::filesystem::path& folder);

/// What results.json says.
struct MaelstromResults {
  bool valid = false, invalid = false;  ///< neither: unknown
  std::uint64_t seed = 0;
  bool simulated = false;
  StableLatencies stable;
  std::string kind, text, stricter;  ///< of the most telling finding
};
/// Nothing if the folder has no such file, or a damaged one.
[[nodiscard]] std::optional<MaelstromResults> maelstrom_results(const std::filesystem::path& folder);

}  // namespace clio::gate
