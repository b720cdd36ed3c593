#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "src/analysis/judgement/advice.hpp"
#include "src/analysis/judgement/judgement.hpp"

namespace clio {

/// What a JSON report may leave out.
struct JsonOptions {
  std::string shard;        ///< "3/8": the verdicts are about that share of the keys; empty: about the history
  std::uint64_t bytes = 0;  ///< of the history's file, where there is a shard
  bool witness = false;  ///< the order that proves a satisfied verdict for linearizable, sequential or a row over transactions, with its snapshots
  std::string content_digest = {}, options_digest = {};  ///< where there is a shard: of that file and of how it was read; empty: not known
  std::string longer_search = {};  ///< the command that goes on with the models that stayed unknown; may be empty
};

/// The version of every JSON object that Clio prints; raised when a member changes its meaning or goes away.
inline constexpr int kJsonSchema = 1;

/// One line, without the newline: the object that docs/schema/check.schema.json describes. Text that is not UTF-8 is printed with
/// replacement characters.
[[nodiscard]] std::string judgement_json(const Judgement& judgement, const JsonOptions& options = {});

/// One line, without the newline: a verdict that is known before all of them are ($defs/event there).
[[nodiscard]] std::string verdict_event_json(const Judgement& judgement, const Verdict& verdict, const JsonOptions& options = {});

/// The model table, the lattice and the closed lists of anomalies and relations, as one line.
[[nodiscard]] std::string catalogue_json();

/// A value as the JSON library holds it.
[[nodiscard]] nlohmann::ordered_json json_of(const Value& value);
/// The member `advice` of a report.
[[nodiscard]] nlohmann::ordered_json json_of(const Advice& advice);
/// The value that a JSON text denotes; nothing where the text is not a JSON value that histories can hold (an object, or broken).
[[nodiscard]] std::optional<Value> value_of_json(const std::string& text);

/// One line without the newline.
[[nodiscard]] std::string json_line(const nlohmann::ordered_json& json);
/// Adds the members `warnings` and `warning_codes`, unless there is no warning.
void add_warnings(nlohmann::ordered_json& json, std::span<const Warning> warnings);

}  // namespace clio
