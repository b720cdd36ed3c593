#pragma once

#include <string>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// What shards have found of one history, each judging its share of the keys, as one.
struct MergedVerdicts {
  std::string json;  ///< one line ($defs/merged of docs/schema/check.schema.json)
  std::string text;  ///< for people
  ExitStatus outcome = ExitStatus::holds;
};

struct MergeOptions {
  bool proof = false;             ///< the text has the steps of each violation
  bool refuses_untested = false;  ///< as in Question
};

/// `files` are paths and what stands there: lines as `clio check --shard` prints them. The error names what is missing, there twice, no
/// shard's, or of another history or question.
[[nodiscard]] Result<MergedVerdicts, std::string> merged_verdicts(const std::vector<std::pair<std::string, std::string>>& files,
                                                                  const MergeOptions& options = {});

}  // namespace clio
