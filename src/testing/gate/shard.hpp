#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/support/result.hpp"
#include "src/support/text/shard.hpp"
#include "src/testing/gate/config.hpp"
#include "src/testing/gate/result.hpp"
#include "src/testing/gate/run.hpp"

namespace clio::gate {

/// The shard's share of a gate's seeds, which follow each other; perhaps none.
[[nodiscard]] Seeds seeds_of(const Shard& shard, const Seeds& all);

/// What the gate counts of a run. A shard's file has a line for each; whoever merges shards reads them as if it had made the runs itself.
struct Made {
  std::size_t which = 0;            ///< the case
  bool skipped = false;             ///< its case needs no more runs, or a signal came
  bool twice = false;               ///< it was made again and compared
  std::string folder;               ///< of a real run: where its files are, below the gate's folder
  std::filesystem::path elsewhere;  ///< or below a shard's
  std::vector<Warning> warnings;    ///< of the history that a command wrote, or the remarks of the simulator
  Distribution latency;
  Run run;
};
[[nodiscard]] std::string line_of(const Made& made, const Config& config);
/// Whether the run could not be simulated, or `clio maelstrom test` could not make it. Later seeds would only repeat the message, so its
/// case ends with it.
[[nodiscard]] inline bool ends_its_case(const Case& one, const Made& made) {
  return ((one.simulated_servers() || one.runs->traits().validates) && made.run.grade == Grade::not_run) ||
         std::ranges::count(made.warnings, run::kSurveyUnanswered, &Warning::code) > 0;
}

/// A shard's file (FOLDER/shard.jsonl): a header, a line for each run, and an end.
class ShardFile {
 public:
  /// Where a gate's folder has it.
  static constexpr std::string_view kName = "shard.jsonl";
  /// The first line: what all shards of a gate have in common, and which one it is.
  [[nodiscard]] static std::string header(const Shard& shard, const Config& config, const std::string& path, std::string_view program);
  [[nodiscard]] static std::string end(std::uint64_t elapsed_ms, const std::string& interruption);

  /// Looks at the file in a gate's folder: header and end.
  [[nodiscard]] static Result<ShardFile, std::string> open(const std::filesystem::path& folder);

  [[nodiscard]] const Shard& shard() const { return shard_; }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] std::uint64_t elapsed_ms() const { return elapsed_ms_; }
  /// What the two would have in common if they were of one gate, in the plural; empty: they are.
  [[nodiscard]] std::string difference(const ShardFile& other) const;
  /// The gate's whole configuration, as all shards had it; with its text and its path.
  [[nodiscard]] Result<Config, std::string> config() const;
  [[nodiscard]] const std::string& configuration() const { return configuration_; }
  /// By case; empty in shards of earlier versions.
  [[nodiscard]] const std::vector<Described>& descriptions() const { return descriptions_; }
  [[nodiscard]] const std::string& path() const { return path_; }

  /// Calls `take` with each run in order. Throws UnwritableEvidence where a line is damaged, missing, doubled or out of order.
  void each_run(const Config& config, const std::function<void(Made)>& take) const;

 private:
  std::filesystem::path folder_;
  Shard shard_;
  std::string configuration_, path_, program_;
  std::string objects_;               ///< a hash of the scripts of the subjects' objects; empty in shards of earlier versions
  bool asynchronous_models_ = false;  ///< whether the program that made it knew them
  std::vector<Described> descriptions_;
  Seeds seeds_;
  std::int64_t timeout_ms_ = 0;
  std::size_t memory_mib_ = 0;
  std::uint64_t elapsed_ms_ = 0;
};

/// The shards below some folders, in order; the error names what is missing, there twice, unfinished, or of another gate.
[[nodiscard]] Result<std::vector<ShardFile>, std::string> shards_below(const std::vector<std::string>& folders);

}  // namespace clio::gate
