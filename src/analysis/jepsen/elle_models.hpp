#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Read uncommitted (Adya's PL-1). Clio checks it by applying the definition of read committed (PL-2) to the result of
/// write_orders_alone(), so use it only on such a history.
extern const Model kReadUncommitted;

/// A consistency model as Elle defines it, expressed through at most two of Clio's own models, which this file calls *rows*. Elle's model
/// is satisfied if `holds_with` is satisfied, and violated if `violated_with` is violated. If Clio has exactly this model, both pointers
/// point to it. `violated_with` may be null.
struct ElleModel {
  std::string_view name;
  const Model* holds_with;
  const Model* violated_with;
  /// False if Elle's model ignores session order although the two Clio models require it. They are then checked on the result of
  /// without_sessions().
  bool sessions = true;
};

/// True if Elle forbids lost updates under this model, although `violated_with` allows them.
[[nodiscard]] bool forbids_lost_updates(const ElleModel& model);

/// Returns an entry for each model name that the option --consistency-models accepts. If Elle and Clio use a name for different models,
/// Elle's model comes first.
[[nodiscard]] std::vector<ElleModel> elle_models();
/// Removes the model "read uncommitted" if the list has any other model, because every other model implies it.
[[nodiscard]] std::vector<ElleModel> without_implied_weakest(std::vector<ElleModel> models);

/// Returns the Clio models that must be checked to decide these Elle models, without duplicates.
[[nodiscard]] std::vector<const Model*> rows_of(std::span<const ElleModel> models);
/// True if none of these models implies snapshot isolation.
[[nodiscard]] bool below_snapshots(std::span<const Model* const> rows);
/// Derives the verdict on an Elle model from the verdicts on its `holds_with` and `violated_with`.
[[nodiscard]] Answer answer_by_rows(const ElleModel& model, std::span<const Verdict> verdicts);

}  // namespace clio
