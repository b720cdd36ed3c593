#include "src/apps/cli/check/elle_cli_names.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "checker/support/nearest.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/words.hpp"

namespace clio {

namespace {

/// An anomaly and the weakest row without it; nullptr: every model of the table above rules it out.
struct ElleAnomaly {
  std::string_view name;
  const Model* ruled_out_by;
};

constexpr std::array kElleAnomalies{
    ElleAnomaly{"G0", nullptr},
    ElleAnomaly{"G1", &kAdyaReadCommitted},
    ElleAnomaly{"G1a", &kAdyaReadCommitted},
    ElleAnomaly{"G1b", &kAdyaReadCommitted},
    ElleAnomaly{"G1c", &kAdyaReadCommitted},
    ElleAnomaly{"dirty-update", &kAdyaReadCommitted},
    ElleAnomaly{"incompatible-order", &kAdyaReadCommitted},
    ElleAnomaly{"internal", &kAdyaSnapshotIsolation},
    ElleAnomaly{"lost-update", &kAdyaSnapshotIsolation},
    ElleAnomaly{"G-single", &kAdyaSnapshotIsolation},
    ElleAnomaly{"G-single-item", &kAdyaSnapshotIsolation},
    ElleAnomaly{"G-nonadjacent", &kAdyaSnapshotIsolation},
    ElleAnomaly{"G-nonadjacent-item", &kAdyaSnapshotIsolation},
    ElleAnomaly{"GSIa", &kAdyaSnapshotIsolation},
    ElleAnomaly{"GSIb", &kAdyaSnapshotIsolation},
    ElleAnomaly{"write-skew", &kAdyaSerializable},
    ElleAnomaly{"G2", &kAdyaSerializable},
    ElleAnomaly{"G2-item", &kAdyaSerializable},
    ElleAnomaly{"G0-process", &kSnapshotIsolation},
    ElleAnomaly{"G1c-process", &kSnapshotIsolation},
    ElleAnomaly{"G-single-process", &kSnapshotIsolation},
    ElleAnomaly{"G-single-item-process", &kSnapshotIsolation},
    ElleAnomaly{"G-nonadjacent-process", &kSnapshotIsolation},
    ElleAnomaly{"G-nonadjacent-item-process", &kSnapshotIsolation},
    ElleAnomaly{"G2-process", &kSerializable},
    ElleAnomaly{"G2-item-process", &kSerializable},
    ElleAnomaly{"G0-realtime", &kStrongSnapshotIsolation},
    ElleAnomaly{"G1c-realtime", &kStrongSnapshotIsolation},
    ElleAnomaly{"G-single-realtime", &kStrongSnapshotIsolation},
    ElleAnomaly{"G-single-item-realtime", &kStrongSnapshotIsolation},
    ElleAnomaly{"G-nonadjacent-realtime", &kStrongSnapshotIsolation},
    ElleAnomaly{"G-nonadjacent-item-realtime", &kStrongSnapshotIsolation},
    ElleAnomaly{"G2-realtime", &kStrictSerializable},
    ElleAnomaly{"G2-item-realtime", &kStrictSerializable},
};

/// The entry of that name. Throws UsageError with what was probably meant.
template <class Table>
Table::value_type entry_named(const Table& table, const std::string& name, const std::string& what) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const auto& entry) { return entry.name == name; });
  if (found != table.end()) return *found;
  std::vector<std::string_view> names;
  for (const auto& entry : table) names.push_back(entry.name);
  throw UsageError(what + " \"" + name + "\" is not supported; " + expected_word(name, names));
}

}  // namespace

std::vector<ElleModel> elle_models_named(const std::string& list) {
  if (list.empty()) throw UsageError("--consistency-models needs a model");
  std::vector<ElleModel> models;
  for (const std::string& name : split_at_commas(list)) models.push_back(entry_named(elle_models(), name, "--consistency-models"));
  return without_implied_weakest(std::move(models));
}

void require_ruled_out(const std::string& anomalies, std::span<const ElleModel> models) {
  if (anomalies.empty()) return;
  for (const std::string& name : split_at_commas(anomalies)) {
    const Model* const row = entry_named(kElleAnomalies, name, "--anomalies").ruled_out_by;
    const auto rules_it_out = [&](const ElleModel& model) {
      if (name == "lost-update" && forbids_lost_updates(model)) return true;
      return row == nullptr || (model.violated_with != nullptr && implies(*model.violated_with, *row));
    };
    if (std::ranges::any_of(models, rules_it_out)) continue;
    const std::vector<ElleModel> all = elle_models();
    const auto weakest =
        std::ranges::find_if(all, [&](const ElleModel& model) { return model.violated_with == row && model.holds_with == row; });
    throw UsageError("--anomalies " + name + " is not supported, because the selected consistency models allow this anomaly; add " +
                     std::string(weakest->name) + " to --consistency-models to forbid it");
  }
}

}  // namespace clio
