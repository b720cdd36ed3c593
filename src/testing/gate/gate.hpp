#pragma once

#include <atomic>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "src/testing/gate/config/config.hpp"
#include "src/testing/gate/results/result.hpp"
#include "src/testing/gate/results/shard.hpp"
#include "src/testing/search/shrink.hpp"

namespace clio::gate {

/// News of the first run of a bug.
struct Sighting {
  std::string name;  ///< of its case
  std::uint64_t seed = 0;
  std::string what;
};

/// What a running gate tells whoever watches.
struct Standing {
  std::uint64_t runs = 0;          ///< judged so far
  std::uint64_t runs_max = 0;      ///< as many as there will be at the most; 0: as many as the budget allows
  std::uint64_t failing = 0;
  std::size_t bugs = 0;            ///< distinct ones among these
  double seconds_max = 0;          ///< the budget; 0: there is none
  std::optional<run::ShrinkStanding> shrinking = {};  ///< once all runs are made, or to match a known failure
  std::optional<Sighting> sighting = {};              ///< if the latest run is one
  enum class Phase : std::uint8_t { calibrating, running, investigating };
  Phase phase = Phase::calibrating;
};

/// How a gate is run.
struct GateOptions {
  std::filesystem::path folder = "clio-gate";  ///< where the folder of this gate's evidence is made
  std::filesystem::path program;               ///< clio itself, which repro.sh calls and processes run
  unsigned jobs = 1;
  bool captures = false;                       ///< whether to save the traffic of each smallest run, which may contain secrets
  const std::atomic<int>* stop = nullptr;      ///< set to a signal's number: runs under way are dropped, what is known is written
  const GateResult* base = nullptr;            ///< an earlier result to set this one against, borrowed
  std::function<void(const Standing&)> watch;  ///< called at the start, after every run and before every try of shrinking, by one thread at a time
};

/// Runs every case under every seed, judges each run, keeps the evidence, makes failing runs small, and says what came of it. With several
/// jobs the answer is the same. Throws UnwritableEvidence.
/// `configuration` is the text that `config` was read from, `path` its path for reports.
[[nodiscard]] GateResult run_gate(const Config& config, std::string_view configuration, const std::string& path, const GateOptions& options);

/// Runs one share of the seeds and writes what is needed to put the shares together; runs are judged, but nothing is made small or explained yet. Answers
/// its folder, and how many runs were made and failed. Throws UnwritableEvidence. Precondition: the configuration's seeds are counted, and it does not stop early.
struct SharePart {
  std::filesystem::path folder;
  std::uint64_t runs = 0, failing = 0;
  std::string interruption;  ///< by what; empty: it is complete
};
[[nodiscard]] SharePart run_shard(const Config& config, std::string_view configuration, const std::string& path, const GateOptions& options, const Shard& shard);

/// What one machine would have found, from the shards in some folders: they may come in any order. The error names what is missing or does not fit.
/// Throws UnwritableEvidence.
[[nodiscard]] Result<GateResult, std::string> merge_shards(const std::vector<std::string>& folders, const GateOptions& options);

/// Names the first case that cannot be run at all, and why. `program` is clio itself.
[[nodiscard]] std::optional<std::string> refusal(const Config& config, const std::string& program);

/// Judges the runs that a gate has kept below `folder` (with a history and meta.json) again, without running anything: the same cases with the
/// kept runs only. Throws UnwritableEvidence where the folder cannot be read; a run that cannot be judged is a failure of its own.
[[nodiscard]] GateResult recheck(const std::filesystem::path& folder, unsigned jobs);

}  // namespace clio::gate
