#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"

namespace clio {

/// Snapshot isolation in which each snapshot holds every transaction that returned before its own was called.
extern const Model kStrongSnapshotIsolation;
/// Adya's PL-1. It has the columns of PL-2, and means PL-1 only for a history that write_orders_alone() made.
extern const Model kReadUncommitted;

/// Like implies(), but it knows kStrongSnapshotIsolation too.
[[nodiscard]] bool implies_for_elle(const Model& stronger, const Model& weaker);

/// A consistency model as Elle means it. Where the table has its row, both models are that row. Other names lie between two rows: a history
/// that satisfies `holds_with` satisfies them, and one that violates `violated_with` (nullptr: there is none) violates them.
struct ElleModel {
  std::string_view name;
  const Model* holds_with;
  const Model* violated_with;
};

/// The models of a comma-separated list, as `--consistency-models` takes it. Read uncommitted is left out beside any other model, because
/// all imply it. Throws UsageError for a name that is unknown or not judged.
[[nodiscard]] std::vector<ElleModel> elle_models_named(const std::string& list);

/// Throws UsageError unless every anomaly of the comma-separated list is ruled out by one of the models: only then does looking for it
/// change nothing.
void require_ruled_out(const std::string& anomalies, std::span<const ElleModel> models);

}  // namespace clio
