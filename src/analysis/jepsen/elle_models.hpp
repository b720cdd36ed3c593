#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Adya's PL-1. It has the columns of PL-2, and means PL-1 only for a history that write_orders_alone() made.
extern const Model kReadUncommitted;

/// A consistency model as Elle means it. Where the table has its row, both models are that row. Other names lie between two rows: a history
/// that satisfies `holds_with` satisfies them, and one that violates `violated_with` (nullptr: there is none) violates them.
struct ElleModel {
  std::string_view name;
  const Model* holds_with;
  const Model* violated_with;
  bool sessions = true;  ///< false: the rows keep session order and this model does not, so they judge without_sessions()
};

/// Whether Elle forbids lost updates under this model, although `violated_with` allows them.
[[nodiscard]] bool forbids_lost_updates(const ElleModel& model);

/// All names. If a name has two meanings, the first is Elle's.
[[nodiscard]] std::vector<ElleModel> elle_models();
/// Leaves out read uncommitted beside any other model, because all imply it.
[[nodiscard]] std::vector<ElleModel> without_implied_weakest(std::vector<ElleModel> models);

/// The rows that decide these models, each once.
[[nodiscard]] std::vector<const Model*> rows_of(std::span<const ElleModel> models);
/// True if no row implies snapshot isolation.
[[nodiscard]] bool below_snapshots(std::span<const Model* const> rows);
/// What the verdicts on its rows say about a model.
[[nodiscard]] Answer answer_by_rows(const ElleModel& model, std::span<const Verdict> verdicts);

}  // namespace clio
