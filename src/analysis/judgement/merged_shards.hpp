#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "checker/support/result.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// The combined verdicts of several shards, each of which checked a subset of the keys of one history.
struct MergedShards {
  struct Verdict {
    Answer answer;
    std::string shard;            ///< the shard that decides a model that is not satisfied
    nlohmann::ordered_json json;  ///< as in the results of docs/schema/check.schema.json
  };
  std::string history;
  std::size_t shards = 0;
  std::uint64_t operations = 0, pending = 0;
  std::vector<Verdict> verdicts = {};
  std::vector<Warning> warnings = {};
  ExitStatus outcome = ExitStatus::holds;
};

/// Whether a model is unknown if the history lacks the operations that are needed to test it.
enum class UntestedShards : std::uint8_t { allowed, refused };

/// Each entry of `files` is a path and that file's contents, the output of `clio check --shard`. Returns an error if a shard is missing or
/// duplicated, if a result is not from a shard, or if the shards differ in their history or options. Throws JSON's exceptions if a shard
/// is malformed.
[[nodiscard]] Result<MergedShards, std::string> merged_shards(const std::vector<std::pair<std::string, std::string>>& files,
                                                              UntestedShards untested);

}  // namespace clio
