// Tested by tests/checker/evidence/version_order_test.cpp.
#include "adapters/declared_versions.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "adapters/asked_durations.hpp"
#include "checker/explain/small.hpp"
#include "checker/history/user_object.hpp"
#include "checker/versions/declared.hpp"

namespace clio {
namespace {

bool is_delete(const History& history, OpId op) {
  return history.status(op) != Status::fail && versions::is_update(history, op) && history.value(op) == kNull;
}

bool precedes(const History& history, OpId a, OpId b) { return in_real_time_order(history, a, b) || in_session_order(history, a, b); }

/// A write that has a key's first version, although an operation before a delete had reached that version already. Otherwise kNoOp.
OpId first_restart(const History& history, const std::vector<OpId>& on_key) {
  std::vector<OpId> deletes;
  std::copy_if(on_key.begin(), on_key.end(), std::back_inserter(deletes), [&](OpId op) { return is_delete(history, op); });
  // Timed-out writes may have taken the first versions. A store whose deletes have versions is unlikely to restart them.
  const bool deletes_count = std::any_of(deletes.begin(), deletes.end(), [&](OpId op) { return versions::of_update(history, op); });
  const auto is_timed_out = [&](OpId op) { return history.status(op) == Status::unknown && history.value(op) != kNull; };
  const std::int64_t first = 1 + (deletes_count ? 0 : std::count_if(on_key.begin(), on_key.end(), is_timed_out));
  for (const OpId write : on_key) {
    const std::optional<std::int64_t> version = versions::of_update(history, write);
    if (!version || *version > first || is_delete(history, write)) continue;
    for (const OpId earlier : on_key) {
      if (history.status(earlier) != Status::ok || history.value(earlier) == kNull || history.version(earlier) < version) continue;
      const bool is_twin = earlier != write && versions::of_update(history, earlier) == version && !precedes(history, write, earlier);
      if (!is_twin && !precedes(history, earlier, write)) continue;
      const auto lies_between = [&](OpId op) { return !precedes(history, op, earlier) && !precedes(history, write, op); };
      if (std::any_of(deletes.begin(), deletes.end(), lies_between)) return write;
    }
  }
  return kNoOp;
}

OpId first_restart(const History& history) {
  std::map<KeyId, std::vector<OpId>> deleted;
  for (std::size_t i = 0; i < history.size(); ++i) {
    if (is_delete(history, id_at<OpId>(i))) deleted.try_emplace(history.key(id_at<OpId>(i)));
  }
  for (std::size_t i = 0; i < history.size() && !deleted.empty(); ++i) {
    const OpId op = id_at<OpId>(i);
    const auto found = deleted.find(history.key(op));
    if (found == deleted.end() || history.shares_version(op)) continue;
    std::vector<OpId>& kept = found->second;  // of a transaction, only the last operation on the key counts
    if (!kept.empty() && history.transaction(kept.back()) == history.transaction(op)) kept.pop_back();
    kept.push_back(op);
  }
  for (const auto& [key, operations] : deleted) {
    if (const OpId write = first_restart(history, operations); write != kNoOp) return write;
  }
  return kNoOp;
}

}  // namespace

HistoryOrErrors with_declared_versions(History history, const ReadOptions& options) {
  // A gate's swarm may choose lists, which show the order of their updates by themselves.
  const bool is_asked = options.version_order && !(options.is_for_a_gate && history.object() == Object::list);
  if (!is_asked && !history.header().version_order) return history;
  const auto reject = [&](std::size_t line, const std::string& why) {
    const std::string name = is_asked && !options.is_for_a_gate ? "--version-order" : "\"version_order\"";
    return Unexpected(std::vector<InputError>{{line, name + " cannot be applied: " + why}});
  };
  if (history.has_scans()) return reject(0, "it does not support scans");
  if (history.object() != Object::register_)
    return reject(0, "it supports only registers, and the object is " + std::string(object_name(history.header())));
  if (const OpId write = first_restart(history); write != kNoOp) {
    return reject(history.line(write),
                  "the key's version went back to " + std::to_string(*history.version(write)) +
                      ", possibly after a delete. Either the store restarts versions after a delete, or it reused a version by mistake. "
                      "Record a version that never restarts: mod_revision or header.revision for etcd, mzxid for ZooKeeper");
  }
  history = with_version_order(std::move(history));
  if (!history.columns().version.empty() || history.empty()) return history;
  return with_reader_note(history,
                          {"no-versions", "the version order has no effect on the verdicts, because no operation has a \"version\""});
}

}  // namespace clio
