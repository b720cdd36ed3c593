// Tested by tests/apps/cli/elle_cli_test.cpp.
#include "src/analysis/jepsen/elle_anomalies.hpp"

#include <algorithm>
#include <array>

#include "src/analysis/jepsen/elle_history.hpp"

namespace clio {
namespace {

ElleModel elle_model(std::string_view name) {
  const std::vector<ElleModel> all = elle_models();
  return *std::ranges::find_if(all, [&](const ElleModel& model) { return model.name == name; });
}

const Counterexample* counterexample_of(const Judgement& judgement, const Model& row) {
  for (const Verdict& verdict : judgement.verdicts) {
    if (*verdict.model == row && verdict.counterexample) return &*verdict.counterexample;
  }
  return nullptr;
}

/// Without predicates, every anti-dependency is on an item, and Elle's names say so.
void add_names(const Counterexample& found, std::set<std::string>& names) {
  const bool is_internal = found.anomaly == Anomaly::own_write_missed || found.anomaly == Anomaly::non_repeatable_read;
  if (is_internal) names.insert("internal");
  // A lost blind write needs an order besides the dependencies. Elle reports it only as a cycle.
  const bool needs_order = found.phenomenon == Phenomenon::g_single_process || found.phenomenon == Phenomenon::g_single_realtime;
  if (found.anomaly == Anomaly::lost_update && !needs_order) names.insert("lost-update");
  if (!found.phenomenon) {
    if (!is_internal) names.emplace(found.anomaly == Anomaly::fractured_read ? "G-single-item" : name_of(found.anomaly));
    return;
  }
  std::string name(name_of(*found.phenomenon));
  for (const std::string_view stem : {"G-single", "G-nonadjacent"}) {
    if (name.starts_with(stem)) name.insert(stem.size(), "-item");
  }
  names.insert(name);
}

/// A read shows the place of this append in its list, so no isolation level was assumed to order it.
bool is_read_somewhere(const History& history, OpId append) {
  const Value element = history.value_at(history.value(append));
  for (std::size_t i = 0; i < history.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    if (history.kind(op) != Kind::read || history.status(op) != Status::ok || history.key(op) != history.key(append)) continue;
    const Value list = history.value_at(history.value(op));
    if (const Value::Array* const elements = list.as_array();
        elements != nullptr && std::count(elements->begin(), elements->end(), element) > 0)
      return true;
  }
  return false;
}

}  // namespace

bool forbids_g_single(const ElleModel& model) {
  // Adya 1999 for PL-2+ and what implies it; Cerone and Gotsman 2016 for parallel snapshot isolation.
  static constexpr std::array<std::string_view, 7> kNames{"consistent-view",     "PL-2+", "forward-consistent-view",    "PL-FCV",
                                                          "update-serializable", "PL-3U", "parallel-snapshot-isolation"};
  return std::ranges::contains(kNames, model.name);
}

std::optional<Judgement> find_g_single(const JudgeElleModel& judge) {
  // A transaction that misses a write on which it depends closes such a cycle under every order of the writes.
  const ElleModel causal = elle_model("causal-cerone");
  Judgement judgement = judge(causal);
  const Counterexample* found = counterexample_of(judgement, *causal.violated_with);
  if (found != nullptr && found->anomaly != Anomaly::own_write_missed) return judgement;
  if (!judgement.judged() || judgement.history().object() != Object::list || appends_twice(judgement.history())) return std::nullopt;

  judgement = judge(elle_model("snapshot-isolation"));
  found = counterexample_of(judgement, kAdyaSnapshotIsolation);
  if (found == nullptr || found->phenomenon != Phenomenon::g_single) return std::nullopt;
  const auto is_certain = [&](const Edge& edge) {
    return edge.relation != Relation::write_order || is_read_somewhere(judgement.history(), edge.from);
  };
  if (!std::ranges::all_of(found->cycle, is_certain)) return std::nullopt;
  return judgement;
}

std::set<std::string> elle_anomaly_types(std::span<const ElleModel> asked, const Judgement& known, const JudgeElleModel& judge) {
  std::vector<ElleModel> levels(asked.begin(), asked.end());
  for (const std::string_view name : {"read-committed", "snapshot-isolation", "serializable", "strong-session-snapshot-isolation",
                                      "strong-session-serializable", "strong-snapshot-isolation"}) {
    const ElleModel level = elle_model(name);
    const auto is_stronger = [&](const ElleModel& model) {
      const Model* const row = model.violated_with;
      return row != nullptr && row != &kReadUncommitted && *row != *level.violated_with && implies(*row, *level.violated_with);
    };
    if (std::ranges::any_of(asked, is_stronger)) levels.push_back(level);
  }

  std::set<std::string> names;
  for (const ElleModel& level : levels) {
    if (level.violated_with == nullptr) continue;
    if (const Counterexample* const found = counterexample_of(known, *level.violated_with)) {
      add_names(*found, names);
      continue;
    }
    // Without times, the judge replaces a row that needs them, so the last verdict is taken whatever its row is.
    const Judgement judgement = judge({level.name, level.violated_with, level.violated_with, level.sessions});
    const Verdict* const verdict = judgement.verdicts.empty() ? nullptr : &judgement.verdicts.back();
    if (verdict != nullptr && verdict->counterexample) add_names(*verdict->counterexample, names);
    if (verdict == nullptr || verdict->answer == Answer::unknown) names.insert("cycle-search-timeout");
  }
  if (std::ranges::any_of(asked, forbids_lost_updates) && has_lost_update(known.history())) names.insert("lost-update");
  if (std::ranges::any_of(asked, forbids_g_single) && find_g_single(judge)) names.insert("G-single-item");
  return names;
}

}  // namespace clio
