#pragma once

#include <nlohmann/json_fwd.hpp>

// These formats gained fields while their version stayed 1. Each function adds the fields that an earlier release did not write, and
// leaves a current or malformed value as it is.
namespace clio::migrations {

/// A gate's result.json.
void complete_gate_result(nlohmann::ordered_json& result);
/// The first line of a gate's shard, and the line of one of its runs.
void complete_shard_header(nlohmann::ordered_json& header);
void complete_shard_run(nlohmann::ordered_json& run);
/// The output of `clio check --shard`.
void complete_check_shard(nlohmann::ordered_json& shard);
/// The first line of a checkpoint of `clio watch`.
void complete_checkpoint(nlohmann::json& header);

}  // namespace clio::migrations
