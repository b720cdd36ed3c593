#pragma once

#include <string>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// The combined verdicts of several shards, each of which checked a subset of the keys of one history.
struct MergedVerdicts {
  std::string json;  ///< one line ($defs/merged of docs/schema/check.schema.json)
  std::string text;  ///< the human-readable report
  ExitStatus outcome = ExitStatus::holds;
};

struct MergeOptions {
  bool proof = false;             ///< include the steps of each violation in the text
  bool refuses_untested = false;  ///< report unknown for a model if the history lacks the operations needed to test it
};

/// Merges the results of shards. Each entry of `files` is a path and that file's contents, the output of `clio check --shard`. Returns an
/// error if a shard is missing or duplicated, if a result is not from a shard, or if the shards differ in their history or options.
[[nodiscard]] Result<MergedVerdicts, std::string> merged_verdicts(const std::vector<std::pair<std::string, std::string>>& files,
                                                                  const MergeOptions& options = {});

}  // namespace clio
