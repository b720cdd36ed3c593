#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Read uncommitted (Adya's PL-1). Use it only on a history that write_orders_alone() returned: Clio checks this model by running the read
/// committed (PL-2) check on that reduced history.
extern const Model kReadUncommitted;

/// One of Elle's consistency models, which Clio decides by checking a stronger and a weaker model of its own. If the stronger model
/// `holds_with` is satisfied, so is Elle's model. If the weaker model `violated_with` is violated, so is Elle's model. The two pointers are
/// equal if Clio has an exact equivalent. `violated_with` may be null. The names in this file call Clio's models *rows*.
struct ElleModel {
  std::string_view name;
  const Model* holds_with;
  const Model* violated_with;
  /// False if Elle's model ignores session order. In that case, Clio applies without_sessions() to the history before checking it.
  bool sessions = true;
};

/// True if Elle forbids lost updates under this model, although the weaker Clio model `model.violated_with` allows them.
[[nodiscard]] bool forbids_lost_updates(const ElleModel& model);

/// Returns an entry for each name that --consistency-models accepts. If a name has different meanings in Elle and in Clio, the entry with
/// Elle's meaning comes first.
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
