// The names of Elle's models and anomalies, and the rows of Clio's table that mean the same.
//
// Elle's names are Adya's levels: without "strong session" or "strong" in its name, a model does not keep the order of sessions. So Elle's
// `serializable` is the row adya-serializable, not serializable. Elle (elle.consistency-model) also says which model implies which; for
// names without a row, the nearest rows follow from that.
#include "src/cli/elle_cli_names.hpp"

#include <algorithm>
#include <array>

#include "checker/models/aliases.hpp"
#include "checker/support/nearest.hpp"
#include "src/cli/command.hpp"
#include "src/cli/known_words.hpp"
#include "src/text/commas.hpp"
#include "src/text/words.hpp"

namespace clio {

const Model kStrongSnapshotIsolation{
    .id = "strong-snapshot-isolation",
    .title = "Strong snapshot isolation",
    .abbreviation = "Strong SI",
    .cite = "Daudjee and Salem 2006",
    .meaning = "Snapshot isolation in which a snapshot holds every transaction that returned before its own was called.",
    .sees = Visibility::snapshot,
    .extends = Base::causal_and_real_time,
    .agreed_by = Agreement::everyone,
    .scope = Scope::all_keys,
    .unit = Unit::transaction,
    .needs_times = true,
    .judged = Judged::versioned};
const Model kReadUncommitted{.id = "read-uncommitted",
                             .title = "Adya's PL-1",
                             .abbreviation = "PL-1",
                             .cite = "Adya 1999",
                             .meaning = "The orders in which transactions wrote the keys form no cycle.",
                             .sees = Visibility::nothing,
                             .extends = Base::reads_from,
                             .agreed_by = Agreement::everyone,
                             .scope = Scope::all_keys,
                             .unit = Unit::transaction,
                             .needs_times = false,
                             .judged = Judged::versioned};

namespace {

/// What Elle means by names that are rows or lie elsewhere in checker/models/aliases, which has all others.
constexpr ElleModel kMeantByElle[] = {
    {"strict-serializable", &kStrictSerializable, &kStrictSerializable},
    {"PL-SS", &kStrictSerializable, &kStrictSerializable},
    {"serializable", &kAdyaSerializable, &kAdyaSerializable},
    {"conflict-serializable", &kAdyaSerializable, &kAdyaSerializable},
    {"repeatable-read", &kAdyaSerializable, &kAdyaSerializable},
    {"snapshot-isolation", &kAdyaSnapshotIsolation, &kAdyaSnapshotIsolation},
    {"read-committed", &kAdyaReadCommitted, &kAdyaReadCommitted},
    {"strong-snapshot-isolation", &kStrongSnapshotIsolation, &kStrongSnapshotIsolation},
    {"read-uncommitted", &kReadUncommitted, &kReadUncommitted},
    {"PL-1", &kReadUncommitted, &kReadUncommitted},
    {"forward-consistent-view", &kAdyaSnapshotIsolation, &kAdyaReadCommitted},
    {"PL-FCV", &kAdyaSnapshotIsolation, &kAdyaReadCommitted},
};

/// All of them; of two meanings of a name the first is Elle's.
std::vector<ElleModel> elle_models() {
  std::vector<ElleModel> all(std::begin(kMeantByElle), std::end(kMeantByElle));
  for (const Alias& alias : aliases()) all.push_back({alias.name, alias.model, alias.model});
  for (const NoRow& row : models_without_row()) all.push_back({row.name, row.stronger, row.weaker});
  return all;
}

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
typename Table::value_type entry_named(const Table& table, const std::string& name, const std::string& what) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const auto& entry) { return entry.name == name; });
  if (found != table.end()) return *found;
  std::vector<std::string_view> names;
  for (const auto& entry : table) names.push_back(entry.name);
  throw UsageError(what + " \"" + name + "\" is not supported; " + expected_word(name, names));
}

}  // namespace

bool implies_for_elle(const Model& stronger, const Model& weaker) {
  if (stronger == weaker) return true;
  return implies(stronger == kStrongSnapshotIsolation ? kSnapshotIsolation : stronger,
                 weaker == kStrongSnapshotIsolation ? kStrictSerializable : weaker);
}

std::vector<ElleModel> elle_models_named(const std::string& list) {
  if (list.empty()) throw UsageError("--consistency-models needs a model");
  std::vector<ElleModel> models;
  for (const std::string& name : split_at_commas(list)) models.push_back(entry_named(elle_models(), name, "--consistency-models"));
  const auto is_weakest = [](const ElleModel& model) { return model.holds_with == &kReadUncommitted; };
  if (!std::all_of(models.begin(), models.end(), is_weakest)) std::erase_if(models, is_weakest);
  return models;
}

void require_ruled_out(const std::string& anomalies, std::span<const ElleModel> models) {
  if (anomalies.empty()) return;
  for (const std::string& name : split_at_commas(anomalies)) {
    const Model* const row = entry_named(kElleAnomalies, name, "--anomalies").ruled_out_by;
    const auto rules_it_out = [&](const ElleModel& model) {
      return row == nullptr || (model.violated_with != nullptr && implies_for_elle(*model.violated_with, *row));
    };
    if (std::any_of(models.begin(), models.end(), rules_it_out)) continue;
    const std::vector<ElleModel> all = elle_models();
    const auto weakest =
        std::find_if(all.begin(), all.end(), [&](const ElleModel& model) { return model.violated_with == row && model.holds_with == row; });
    throw UsageError("--anomalies " + name + " is not supported with these consistency models, which allow it; " +
                     std::string(weakest->name) + " rules it out");
  }
}

}  // namespace clio
