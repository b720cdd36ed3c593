// The names of Elle's models, and the rows of Clio's table that mean the same.
//
// Elle's names are Adya's levels: without "strong session" or "strong" in its name, a model does not keep the order of sessions. So Elle's
// `serializable` is the row adya-serializable, not serializable. Elle (elle.consistency-model) also says which model implies which; for
// names without a row, the nearest rows follow from that.
#include "src/analysis/jepsen/elle_models.hpp"

#include <algorithm>

#include "checker/models/aliases.hpp"

namespace clio {

const Model kReadUncommitted{.id = "read-uncommitted",
                             .title = "Adya's PL-1",
                             .abbreviation = "PL-1",
                             .cite = "Adya 1999",
                             .meaning = "There is no cycle of write-write dependencies between transactions.",
                             .sees = Visibility::nothing,
                             .extends = Base::reads_from,
                             .agreed_by = Agreement::everyone,
                             .scope = Scope::all_keys,
                             .unit = Unit::transaction,
                             .needs_times = false,
                             .judged = Judged::versioned};

namespace {

/// For Elle, a read of a list depends only on the last appender that it shows.
const Model kCausalOfElle = [] {
  Model model = kCausalConvergent;
  model.sees_whole_lists = false;
  return model;
}();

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
    // Cerone, Bernardi and Gotsman (2015) have no sessions, and Elle adds none.
    {"read-atomic", &kReadAtomic, &kReadAtomic, false},
    {"causal-cerone", &kCausalOfElle, &kCausalOfElle, false},
    {"prefix", &kPrefix, &kPrefix, false},
    {"update-atomic", &kAdyaSnapshotIsolation, &kReadAtomic, false},
};

/// Cursor stability, update atomicity, and what implies them (direct-proscribed-anomalies in elle.consistency-model).
constexpr std::string_view kWithoutLostUpdates[] = {"cursor-stability",        "PL-CS",
                                                    "consistent-view",         "PL-2+",
                                                    "forward-consistent-view", "PL-FCV",
                                                    "update-serializable",     "PL-3U",
                                                    "update-atomic",           "parallel-snapshot-isolation"};

}  // namespace

bool forbids_lost_updates(const ElleModel& model) { return std::ranges::contains(kWithoutLostUpdates, model.name); }

std::vector<ElleModel> elle_models() {
  std::vector<ElleModel> all(std::begin(kMeantByElle), std::end(kMeantByElle));
  for (const Alias& alias : aliases()) all.push_back({alias.name, alias.model, alias.model});
  for (const NoRow& row : models_without_row()) all.push_back({row.name, row.stronger, row.weaker});
  const auto is_of_courses = [](const Model* row) { return row != nullptr && row->unit == Unit::operation && row->change == Change::none; };
  std::erase_if(all, [&](const ElleModel& model) { return is_of_courses(model.violated_with); });
  return all;
}

std::vector<ElleModel> without_implied_weakest(std::vector<ElleModel> models) {
  const auto is_weakest = [](const ElleModel& model) { return model.holds_with == &kReadUncommitted; };
  if (!std::ranges::all_of(models, is_weakest)) std::erase_if(models, is_weakest);
  return models;
}

std::vector<const Model*> rows_of(std::span<const ElleModel> models) {
  std::vector<const Model*> rows;
  for (const ElleModel& model : models) {
    for (const Model* row : {model.holds_with, model.violated_with}) {
      if (row != nullptr && !std::ranges::contains(rows, row)) rows.push_back(row);
    }
  }
  return rows;
}

bool below_snapshots(std::span<const Model* const> rows) {
  return std::ranges::none_of(rows, [](const Model* row) { return implies(*row, kAdyaSnapshotIsolation); });
}

Answer answer_by_rows(const ElleModel& model, std::span<const Verdict> verdicts) {
  const auto answers = [&](const Model* row, Answer answer) {
    return row != nullptr &&
           std::ranges::any_of(verdicts, [&](const Verdict& verdict) { return *verdict.model == *row && verdict.answer == answer; });
  };
  if (answers(model.violated_with, Answer::violated)) return Answer::violated;
  return answers(model.holds_with, Answer::satisfied) ? Answer::satisfied : Answer::unknown;
}

}  // namespace clio
